import type { Gate, Plan } from '../../model/index.ts';
import { listAlternatives } from '../answer/alternatives.ts';
import { answerOf, type FullAnswer } from '../answer/index.ts';
import { describeRest, type Part, selectParts } from '../answer/parts.ts';
import { findRequirements, listUnmet } from '../answer/safe-if.ts';
import type { Text, Tone } from '../content.ts';
import { listDifferences } from '../diagram/differences.ts';
import { traceFlow } from '../diagram/flow.ts';
import { renderMermaid } from '../diagram/mermaid.ts';
import { listSubjects, type Subject } from '../diagram/subjects.ts';
import { markdownBlock, markdownSection, markdownText } from '../markdown/blocks.ts';
import { listDetails } from './review.ts';
import { templateText } from '../template.ts';

export interface MarkdownOptions {
  /** Adds the whole report in folded sections. */
  readonly full?: boolean;
}

/** The limit of a note. The margin is for the comment that the CLI adds to a file. */
const mostCharacters = 8000 - 50;
const mostAssumptions = 6;

/** A plan as a design note in GitHub-flavoured Markdown. Ends with a line break. */
export function renderMarkdown(plan: Plan, gate?: Gate, { full = false }: MarkdownOptions = {}): string {
  const answer = answerOf(plan, gate);
  // These have sections of their own.
  const parts = answer.parts.filter(({ topic }) => topic !== 'assumed');
  const subjects = listSubjects(plan);
  const assumed = answer.assumptions.map(({ text }) => text);
  const hidden = full ? 0 : assumed.splice(mostAssumptions).length;
  const sections = [
    ...renderSection('Message flow', renderDiagram(subjects)),
    ...renderSection('Alternatives', renderAlternatives(answer.plan)),
    ...renderSection(
      'Assumptions',
      renderList(hidden === 0 ? assumed : [...assumed, [`${hidden} more with `, { code: '--full' }, '.']]),
    ),
    ...renderSection('Code review checklist', renderChecklist(subjects)),
  ];
  const render = (selected: readonly Part[], end: readonly string[]): string =>
    `${[...renderAnswer(answer, selected), ...sections, ...end].join('\n\n')}\n`;
  if (full) return render(parts, renderSection('Details', [renderDetails(plan, answer, gate)]));
  const renderNote = (selected: readonly Part[]): string =>
    render(selected, [`\`dedup-planner plan --full\` has ${describeRest(parts, selected)}.`]);
  return renderNote(selectParts(parts, (selected) => renderNote(selected).length <= mostCharacters));
}

const renderSection = (title: string, blocks: readonly string[]): readonly string[] =>
  blocks.length === 0 ? [] : [`### ${title}`, ...blocks];

const renderList = (texts: readonly Text[]): readonly string[] =>
  texts.length === 0 ? [] : [texts.map((text) => `- ${markdownText(text)}`).join('\n')];

const renderDetails = (plan: Plan, answer: FullAnswer, gate: Gate | undefined): string =>
  listDetails(plan, answer, gate)
    .map((section) => markdownSection({ ...section, reference: true }))
    .join('\n');

const levelLabels: Readonly<Partial<Record<Tone, string>>> = { failure: '**Failure:**', warning: '**Warning:**' };

function renderPart(part: Part): string {
  if (part.kind === 'table') return [markdownBlock(part.table), ...(part.notes ?? []).map(markdownText)].join('\n\n');
  const sentences = part.sentences.map(markdownText);
  if (part.kind === 'line') return `**${part.label}:** ${sentences.join(' ')}`;
  const mark = levelLabels[part.tone ?? 'good'] ?? part.mark;
  return `${mark === undefined ? '' : `${mark} `}${sentences.join('<br>\n')}`;
}

/** Consecutive labelled lines form a list. */
function renderAnswer({ name, workload }: FullAnswer, parts: readonly Part[]): readonly string[] {
  const body = parts.map((part, at) => {
    const [follows, precedes] = [-1, 1].map((step) => part.kind === 'line' && parts[at + step]?.kind === 'line');
    return `${at === 0 ? '' : follows ? '\n' : '\n\n'}${follows || precedes ? '- ' : ''}${renderPart(part)}`;
  });
  return [`## ${markdownText(name ?? 'Deduplication plan')}`, markdownText(workload), body.join('')];
}

function renderAlternatives(plan: Plan): readonly string[] {
  const items = listAlternatives(plan);
  return items.length === 0 ? [] : [markdownBlock({ kind: 'list', items })];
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

/** The other open requirements are under "Safe if", because no code review settles them. */
function listTasks(plan: Plan, key: string): readonly string[] {
  const others = findRequirements(plan, key).filter(({ kind, state }) => kind === 'condition' && state !== 'broken');
  return [
    ...listUnmet(plan, key).map((text) => `- [ ] **Not met:** ${markdownText(text)}`),
    ...others.map(({ state, text }) => `- [${state === 'met' ? 'x' : ' '}] ${markdownText(templateText(text, plan))}`),
  ];
}
