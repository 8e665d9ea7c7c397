import { findRequirements, type Gate, omitOutbox, type Plan } from '../../model/index.ts';
import { qualifyTitle } from '../answer/after-fix.ts';
import { printAssumptions } from '../answer/assumptions.ts';
import { answerOf, type FullAnswer } from '../answer/index.ts';
import type { Topic } from '../answer/form.ts';
import type { Part } from '../answer/parts.ts';
import { listUnmet } from '../sections/limits.ts';
import { joinSentences, type Text, type Tone } from '../content.ts';
import { listDifferences } from '../diagram/differences.ts';
import { traceFlow } from '../diagram/flow.ts';
import { renderMermaid } from '../diagram/mermaid.ts';
import { listSubjects, type Subject } from '../diagram/subjects.ts';
import { markdownBlock, markdownSection, markdownText } from '../markdown/blocks.ts';
import { calculateDuplicates, calculateSizes } from './arithmetic.ts';
import { renderInputs } from './inputs.ts';
import { listThresholds } from './thresholds.ts';
import { listAlternatives } from '../sections/recommendation.ts';
import { listDetails } from '../plan/review.ts';
import { present, templateText } from '../template.ts';

export interface MarkdownOptions {
  /** Adds the whole report in folded sections. */
  readonly full?: boolean;
}

/** The parts with a section of their own. */
const sectionTopics: ReadonlySet<Topic> = new Set(['duplicates', 'size', 'why', 'decide', 'safe-if', 'assumed']);

/** A plan as a design note in GitHub-flavoured Markdown. Ends with a line break. */
export function renderMarkdown(plan: Plan, gate?: Gate, { full = false }: MarkdownOptions = {}): string {
  const answer = answerOf(plan, gate, full ? 'full' : 'note');
  const select = (...topics: readonly Topic[]): readonly Part[] =>
    answer.parts.filter(({ topic }) => topics.includes(topic));
  const render = (topic: Topic): readonly string[] => select(topic).flatMap(renderPart);
  const subjects = listSubjects(plan);
  const blocks = [
    `## ${markdownText(answer.name ?? 'Deduplication plan')}`,
    ...present([plan.profile.description, ['Workload: ', answer.workload, '.'].flat()]).map(markdownText),
    ...renderSection('Problems', render('problem')),
    ...renderSection('Design', render('design')),
    ...renderSection('Duplicates', [...render('duplicates'), ...renderList(calculateDuplicates(plan))]),
    ...renderSection(select('size')[0]?.kind === 'table' ? 'Comparison' : 'Size', [
      ...render('size'),
      ...renderList(select('size').length === 0 ? [] : calculateSizes(answer)),
    ]),
    ...renderSection('Alternatives', [...render('why'), ...renderAlternatives(answer)]),
    ...renderSection('Open question', render('decide')),
    ...renderSection(qualifyTitle('Thresholds', plan, answer.plan), renderList(listThresholds(answer.plan))),
    ...renderSection(
      'Implementation',
      renderList(answer.parts.filter(({ topic }) => !sectionTopics.has(topic)).flatMap(labelItem)),
    ),
    ...renderSection('Assumptions', renderAssumptions(answer, full)),
    ...renderSection('Message flow', renderDiagram(subjects)),
    ...renderSection('Code review checklist', renderChecklist(subjects)),
    ...renderSection('Inputs', renderInputs(plan)),
    ...renderSection('Details', full ? [renderDetails(plan, { ...answer, assumptions: [] }, gate)] : []),
  ];
  return `${blocks.join('\n\n')}\n`;
}

const renderSection = (title: string, blocks: readonly string[]): readonly string[] =>
  blocks.length === 0 ? [] : [`### ${title}`, ...blocks];

const renderList = (texts: readonly Text[]): readonly string[] =>
  texts.length === 0 ? [] : [texts.map((text) => `- ${markdownText(text)}`).join('\n')];

const renderDetails = (plan: Plan, answer: FullAnswer, gate: Gate | undefined): string =>
  listDetails(plan, answer, gate)
    .map((section) => markdownSection({ ...section, reference: true }))
    .join('\n');

/** The designs other than the two that "Why" compares. */
function renderAlternatives({ plan, key, rivalKey, comparison }: FullAnswer): readonly string[] {
  const weighed = plan.designs
    .filter((design) => design.key === key || design.key === rivalKey)
    .map((design) => omitOutbox(plan, design));
  const others = { ...plan, designs: plan.designs.filter((design) => !weighed.includes(omitOutbox(plan, design))) };
  return renderList(listAlternatives(others, comparison, true).map(({ text }) => text));
}

const levelLabels: Readonly<Partial<Record<Tone, string>>> = { failure: '**Failure:**', warning: '**Warning:**' };

/** The heading of its section stands in for the label of a line. */
function renderPart(part: Part): readonly string[] {
  if (part.kind === 'table') return [markdownBlock(part.table), ...(part.notes ?? []).map(markdownText)];
  if (part.kind === 'line') return [markdownText(joinSentences(part.sentences))];
  const mark = levelLabels[part.tone ?? 'good'] ?? part.mark;
  const paragraphs = part.sentences.map(
    (sentence, at) => `${at > 0 || mark === undefined ? '' : `${mark} `}${markdownText(sentence)}`,
  );
  const list = part.steps?.map((step, at) => `${at + 1}. ${markdownText(step)}`).join('\n');
  return list === undefined ? paragraphs : paragraphs.toSpliced(1, 0, list);
}

const labelItem = (part: Part): readonly Text[] =>
  part.kind === 'line' ? [joinSentences([{ strong: `${part.label}:` }, ...part.sentences])] : [];

/** The conditions of "Safe if", and then what the figures assume. */
function renderAssumptions(answer: FullAnswer, isFull: boolean): readonly string[] {
  const conditions = answer.parts.flatMap((part) =>
    part.kind === 'line' && part.topic === 'safe-if' ? part.sentences : [],
  );
  const assumed = printAssumptions(isFull ? answer.assumptions : answer.mainAssumptions, isFull);
  return renderList([...conditions, ...assumed]);
}

/** Names the design below it, where the report discusses more than one. */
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
function renderChecklist(subjects: readonly Subject[]): readonly string[] {
  const lists = subjects.map(({ title, verdict, plan }) => ({
    title,
    tasks: listTasks(plan, verdict.key),
  }));
  const isShared = (task: string): boolean => lists.every(({ tasks }) => tasks.includes(task));
  const groups = [
    {
      title: lists.length > 1 ? 'Both designs' : (lists[0]?.title ?? ''),
      tasks: lists[0]?.tasks.filter(isShared) ?? [],
    },
    ...lists.map(({ title, tasks }) => ({ title, tasks: tasks.filter((task) => !isShared(task)) })),
  ].flatMap(({ title, tasks }) => (tasks.length === 0 ? [] : [...renderCaption(subjects, title), tasks.join('\n')]));
  const legend = 'Checked items follow from the profile and its defaults. Verify the others in the code.';
  return groups.length === 0 ? [] : [legend, ...groups];
}

/** The other open requirements are among the assumptions, because no code review settles them. */
function listTasks(plan: Plan, key: string): readonly string[] {
  const others = findRequirements(plan, key).filter(({ kind, state }) => kind === 'condition' && state !== 'broken');
  return [
    ...listUnmet(plan, key).map((text) => `- [ ] **Not met:** ${markdownText(text)}`),
    ...others.map(({ state, text }) => `- [${state === 'met' ? 'x' : ' '}] ${markdownText(templateText(text, plan))}`),
  ];
}
