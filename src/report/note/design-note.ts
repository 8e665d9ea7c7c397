import { findRequirements, type Gate, type Plan } from '../../model/index.ts';
import { answerOf, type FullAnswer } from '../answer/index.ts';
import type { LabelledLine, Part } from '../answer/parts.ts';
import { writeValues } from '../../profile/input-names.ts';
import { describeInapplicable } from '../sections/inapplicable.ts';
import { listUnmet } from '../sections/limits.ts';
import { joinSentences, type Text, type Tone } from '../content.ts';
import { listDifferences } from '../diagram/differences.ts';
import { traceFlow } from '../diagram/flow.ts';
import { renderMermaid } from '../diagram/mermaid.ts';
import { listSubjects, type Subject } from '../diagram/subjects.ts';
import { markdownBlock, markdownSection, markdownText } from '../markdown/blocks.ts';
import { FlagCollector } from './flags.ts';
import { renderInputs } from './inputs.ts';
import { listSupplements } from './supplements.ts';
import { listDetails } from '../plan/review.ts';
import { omitUndefined, templateText, toItem } from '../template.ts';

export interface MarkdownOptions {
  /** Adds the whole report in folded sections. */
  readonly full?: boolean;
}

/**
 * Renders a plan as a design note in GitHub-flavoured Markdown: the summary, and then the sections that the summary
 * omits. Ends with a line break.
 */
export const renderMarkdown = (plan: Plan, gate?: Gate, options?: MarkdownOptions): string =>
  renderNote(plan, answerOf(plan, gate), gate, options);

/** Like `renderMarkdown`, for a caller that already has the summary. */
export function renderNote(
  plan: Plan,
  answer: FullAnswer,
  gate?: Gate,
  { full = false }: MarkdownOptions = {},
): string {
  const subjects = listSubjects(plan);
  const flags = new FlagCollector(answer.plan);
  const blocks = [
    `## ${markdownText(answer.name ?? 'Deduplication plan')}`,
    ...omitUndefined([plan.profile.description, ['Workload: ', answer.workload, '.'].flat()]).map(markdownText),
    ...answer.parts
      .filter(({ topic }) => topic !== 'ignored')
      .flatMap((part) => renderPart(part, answer, flags.reword)),
    ...listSupplements(plan, answer).map((section) => markdownSection(flags.rewordSection(section))),
    ...renderSection('Message flow', renderDiagram(subjects)),
    ...renderSection('Code review checklist', renderChecklist(plan, subjects, answer, flags.reword)),
    ...renderSection('Appendix', renderAppendix(plan, answer, flags.list())),
    ...renderSection('Details', full ? [renderDetails(plan, answer, gate)] : []),
  ];
  return `${blocks.join('\n\n')}\n`;
}

const renderSection = (title: string, blocks: readonly string[]): readonly string[] =>
  blocks.length === 0 ? [] : [`### ${title}`, ...blocks];

/** What only a reader who runs the planner needs. */
function renderAppendix(stated: Plan, answer: FullAnswer, flags: readonly Text[]): readonly string[] {
  const { plan, parts } = answer;
  const questions = parts.flatMap((part) => (part.kind === 'line' && part.offer ? [part.offer.values] : []));
  const answers = questions.map((values): Text => ['The suggested answer: ', { code: writeValues(values) }]);
  const items = [...answers, ...flags].map(toItem);
  return [
    ...describeInapplicable(plan).map(markdownBlock),
    ...renderInputs(stated),
    ...parts.filter(({ topic }) => topic === 'ignored').flatMap((part) => renderPart(part, answer, (text) => text)),
    ...(items.length === 0 ? [] : ['Flags that change this plan:', markdownBlock({ kind: 'list', items })]),
  ];
}

const renderDetails = (plan: Plan, answer: FullAnswer, gate: Gate | undefined): string =>
  listDetails(plan, answer, gate)
    .map((section) => markdownSection({ ...section, reference: true }))
    .join('\n');

const levelLabels: Readonly<Partial<Record<Tone, string>>> = { failure: '**Failure:**', warning: '**Warning:**' };

type Reword = FlagCollector['reword'];

function renderLine(line: LabelledLine, { conditions }: FullAnswer, reword: Reword): readonly string[] {
  const { topic, label, offer } = line;
  const head = { strong: `${label}:` };
  // These parts quote what the user wrote, which stays as it is.
  const isQuoted = topic === 'accepted' || topic === 'budgets';
  const sentences = (offer ? [offer.text] : line.sentences).map((text) => (isQuoted ? text : reword(text)));
  const list = (mark: string, items: readonly Text[]): readonly string[] => [
    markdownText(head),
    items.map((item) => `${mark} ${markdownText(item)}`).join('\n'),
  ];
  // Only the reader can confirm a "Safe if" condition, so each gets a checkbox.
  if (topic === 'safe-if') return list('- [ ]', conditions.map(reword));
  const isProse = sentences.length < 2 || topic === 'duplicates' || topic === 'size';
  return isProse ? [markdownText(joinSentences([head, ...sentences]))] : list('-', sentences);
}

function renderPart(part: Part, answer: FullAnswer, reword: Reword): readonly string[] {
  const print = (text: Text): string => markdownText(reword(text));
  if (part.kind === 'table') return [markdownBlock(part.table), ...(part.notes ?? []).map(print)];
  if (part.kind === 'line') return renderLine(part, answer, reword);
  const mark = levelLabels[part.tone ?? 'good'] ?? part.mark;
  const paragraphs = part.sentences.map(
    (sentence, at) => `${at > 0 || mark === undefined ? '' : `${mark} `}${print(sentence)}`,
  );
  const list = part.steps?.map((step, at) => `${at + 1}. ${print(step)}`).join('\n');
  return list === undefined ? paragraphs : paragraphs.toSpliced(1, 0, list);
}

/** A caption with the name of a design. Omitted if the note describes only one design. */
const renderCaption = (subjects: readonly Subject[], title: string): readonly string[] =>
  subjects.length < 2 ? [] : [markdownText({ strong: title })];

/** The diagram of the first design, and how another one differs from it. */
function renderDiagram(subjects: readonly Subject[]): readonly string[] {
  const [first, other] = subjects;
  if (first === undefined) return [];
  const flow = traceFlow(first.plan, first.verdict);
  const diagram = [...renderCaption(subjects, first.title), renderMermaid(flow)];
  if (other === undefined) return diagram;
  const items = listDifferences(flow, traceFlow(other.plan, other.verdict));
  const differences = items.length === 0 ? 'The diagram is the same.' : markdownBlock({ kind: 'list', items });
  return [...diagram, ...renderCaption(subjects, other.title), differences];
}

/** Conditions that the designs share are listed once, before those of each design. */
function renderChecklist(
  stated: Plan,
  subjects: readonly Subject[],
  answer: FullAnswer,
  reword: Reword,
): readonly string[] {
  const lists = subjects.map((subject) => ({
    title: subject.title,
    tasks: listTasks(subject, subject.plan === stated, answer.statedLimits, reword),
  }));
  const isShared = (task: string): boolean => lists.every(({ tasks }) => tasks.includes(task));
  const groups = [
    {
      title: lists.length > 1 ? 'Both designs' : (lists[0]?.title ?? ''),
      tasks: lists[0]?.tasks.filter(isShared) ?? [],
    },
    ...lists.map(({ title, tasks }) => ({ title, tasks: tasks.filter((task) => !isShared(task)) })),
  ].flatMap(({ title, tasks }) => (tasks.length === 0 ? [] : [...renderCaption(subjects, title), tasks.join('\n')]));
  const also = answer.conditions.length === 0 ? '' : ', along with the steps and "Safe if"';
  const legend = `Checked items follow from the inputs and their defaults. Verify the others in the code${also}.`;
  return groups.length === 0 ? [] : [legend, ...groups];
}

/**
 * The checklist items for the requirements of a design, without those that the summary already states.
 * @param isStated whether this is the plan as stated, whose failures are listed at the top of the note
 * @param limits the ids of the requirements that the summary states
 */
function listTasks(
  { plan, verdict }: Subject,
  isStated: boolean,
  limits: readonly string[],
  reword: Reword,
): readonly string[] {
  const requirements = findRequirements(plan, verdict.key).filter(({ kind }) => kind === 'condition');
  // Skip unverified conditions that compare a window with a delay, because "Safe if" already gives that delay.
  const windows = verdict.conditions.filter(({ compares }) => compares).map(({ id }) => id);
  const others = requirements.filter(
    ({ id, state }) => state === 'met' || (state === 'open' && !limits.includes(id) && !windows.includes(id)),
  );
  const problems = isStated ? plan.findings.filter(({ level }) => level === 'failure') : [];
  const reported = requirements.filter(
    ({ state, rule }) => state === 'broken' && problems.some((each) => each.rule === rule),
  );
  const unmet = [
    ...(reported.length === 0 ? [] : ['See the failures at the top of this note.']),
    ...listUnmet(plan, verdict.key, reported),
  ];
  return [
    ...unmet.map((text) => `- [ ] **Not met:** ${markdownText(reword(text))}`),
    ...others.map(
      ({ state, text }) => `- [${state === 'met' ? 'x' : ' '}] ${markdownText(reword(templateText(text, plan)))}`,
    ),
  ];
}
