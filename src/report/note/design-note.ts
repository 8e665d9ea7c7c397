import type { Gate, Plan } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { qualifyTitle } from '../answer/after-fix.ts';
import { answerOf, type FullAnswer } from '../answer/index.ts';
import { type LabelledLine, listParagraphs, type Part, type StepList } from '../answer/parts.ts';
import { writeValues } from '../../profile/input-names.ts';
import { describeInapplicable } from '../sections/inapplicable.ts';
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
import { omitUndefined, toItem } from '../template.ts';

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
  const flags = new FlagCollector(answer.plan);
  const subjects = listSubjects(plan);
  const blocks = [
    `## ${markdownText(answer.name ?? 'Deduplication plan')}`,
    ...omitUndefined([plan.profile.description, ['Workload: ', answer.workload, '.'].flat()]).map(markdownText),
    ...answer.parts.filter(({ topic }) => topic !== 'ignored').flatMap((part) => renderPart(part, flags.reword)),
    ...listSupplements(plan, answer).map((section) => markdownSection(flags.rewordSection(section))),
    ...renderSection(qualifyTitle('Message flow', plan, subjects[0]?.plan ?? plan), renderDiagram(subjects)),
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
    ...parts.filter(({ topic }) => topic === 'ignored').flatMap((part) => renderPart(part, (text) => text)),
    ...(items.length === 0 ? [] : ['Flags that change this plan:', markdownBlock({ kind: 'list', items })]),
  ];
}

const renderDetails = (plan: Plan, answer: FullAnswer, gate: Gate | undefined): string =>
  listDetails(plan, answer, gate)
    .map((section) => markdownSection({ ...section, reference: true }))
    .join('\n');

const levelLabels: Readonly<Partial<Record<Tone, string>>> = { failure: '**Failure:**', warning: '**Warning:**' };

type Reword = FlagCollector['reword'];

function renderLine(line: LabelledLine, reword: Reword): readonly string[] {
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
  if (topic === 'safe-if') return list('- [ ]', sentences);
  const isProse = sentences.length < 2 || topic === 'duplicates' || topic === 'size';
  return isProse ? [markdownText(joinSentences([head, ...sentences]))] : list('-', sentences);
}

const renderChecklist = ({ steps }: StepList, print: (text: Text) => string): readonly string[] =>
  renderSection('Code review checklist', [
    steps.map(({ owner, text }) => `- [ ] **${sentenceCase(owner)}:** ${print(text)}`).join('\n'),
  ]);

function renderPart(part: Part, reword: Reword): readonly string[] {
  const print = (text: Text): string => markdownText(reword(text));
  if (part.kind === 'table') return [markdownBlock(part.table), ...(part.notes ?? []).map(print)];
  if (part.kind === 'line') return renderLine(part, reword);
  if (part.kind === 'steps') return renderChecklist(part, print);
  const mark = levelLabels[part.tone ?? 'good'] ?? part.mark;
  return listParagraphs(part).map((text, at) => `${at > 0 || mark === undefined ? '' : `${mark} `}${print(text)}`);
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
