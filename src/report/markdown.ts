import type { Condition, Gate, Plan } from '../model/index.ts';
import { type Answer, answerOf, fittingAnswer, limitLines } from './answer/index.ts';
import {
  type Block,
  type FindingBlock,
  type ListItem,
  type Piece,
  piecesOf,
  printTable,
  type Section,
  type Table,
  type Text,
} from './content.ts';
import { listDifferences } from './diagram/differences.ts';
import { traceFlow } from './diagram/flow.ts';
import { renderMermaid } from './diagram/mermaid.ts';
import { listSubjects } from './diagram/subjects.ts';
import { review } from './review.ts';
import { formulasSection } from './sections/figures.ts';
import { utilizationTitle } from './sections/load.ts';
import { present, templateText } from './template.ts';

/**
 * A text as Markdown: names as code, emphasis in bold, and everything else as it is, on one line, with nothing in it that
 * GitHub takes for markup, a link, a mention, a cell border, an element or an entity, nor at its start for a heading, a
 * quotation, a list or a rule.
 */
export const markdownText = (text: Text): string => piecesMarkdown(piecesOf(text));

/** The same of pieces that were printed with others. */
function piecesMarkdown(pieces: readonly Piece[]): string {
  const inline = pieces.map(({ kind, text }) => {
    if (kind === 'code') return codeSpan(text);
    // Emphasis cannot begin or end with a space.
    return kind === 'strong' ? escapeInline(text).replace(/\S(?:.*\S)?/, '**$&**') : escapeInline(text);
  });
  return inline
    .join('')
    .trim()
    .replace(/^(\d+)(?=[.)]\s)/, '$1\\')
    .replace(/^(?=#+\s|>|[+-]\s|[-=]+$)/, '\\');
}

/** A name of the tool as code; a cell border ends a table cell even inside code. */
export function codeSpan(code: string): string {
  return `\`${code.replaceAll('|', String.raw`\|`)}\``;
}

/** What becomes a mention of a person, a reference to an issue or a link, however it is escaped. */
const linked = /@(?=[\w-])|[#!](?=\d)|:(?=\/\/)|\bwww(?=\.)|\bGH-(?=\d)/gi;

const escapeInline = (text: string): string =>
  text
    .replaceAll(/[\p{Control}\s]+/gu, ' ')
    .replaceAll(/[\\`*_[\]|~$]/g, String.raw`\$&`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    // A space of no width keeps it words.
    .replaceAll(linked, '$&&#8203;');

/** One block of a section as GitHub-flavoured Markdown. */
export function markdownBlock(block: Block): string {
  switch (block.kind) {
    case 'table':
      return markdownTable(block);
    case 'paragraph':
      return markdownText(block.text);
    case 'heading':
      return `**${markdownText(block.text)}**`;
    case 'list':
      return block.items.map(listItem).join('\n');
    default:
      return finding(block);
  }
}

function markdownTable(table: Table): string {
  const { heads, rows } = printTable(table);
  const rule = table.columns.map(({ align }) => (align === 'right' ? '---:' : '---'));
  const cells = rows.map((row) => row.map(piecesMarkdown));
  return [heads.map(markdownText), rule, ...cells].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

function listItem({ mark, about, text }: ListItem): string {
  const start = mark === '•' ? '- ' : `- ${mark} `;
  return `${start}${about === undefined ? '' : `**${markdownText(about)}:** `}${markdownText(text)}`;
}

function finding({ level, rule, message, advice }: FindingBlock): string {
  const advised = advice === '' ? '' : `<br>→ ${markdownText(advice)}`;
  return `- **${level}** ${codeSpan(rule)}: ${markdownText(message)}${advised}`;
}

/** A section as GitHub-flavoured Markdown; reference matter is folded away. */
function markdownSection({ title, blocks, reference }: Section): string {
  const body = blocks.map(markdownBlock).join('\n\n');
  // GitHub reads Markdown inside an element only after an empty line.
  if (reference) return `<details>\n<summary>${markdownText(title)}</summary>\n\n${body}\n\n</details>`;
  return `### ${markdownText(title)}\n\n${body}`;
}

/** A whole text of a title and sections; ends with a line break. */
export function markdownSections(title: string, sections: readonly Section[]): string {
  return `${[`## ${markdownText(title)}`, ...sections.map(markdownSection)].join('\n\n')}\n`;
}

/** The length of the summary, without the diagram and the checklist. */
const mostLines = 60;

/**
 * A plan as GitHub-flavoured Markdown for a pull request: the decision, the diagram, the summary, the utilization and the
 * checklist, then the full report in folded sections. Ends with a line break.
 */
export function renderMarkdown(plan: Plan, gate?: Gate): string {
  const diagram = renderDiagram(plan);
  const diagramLines = diagram
    .filter((part) => part.startsWith('```'))
    .flatMap((part) => `${part}\n`.split('\n')).length;
  const answer = fittingAnswer(limitLines(plan, mostLines) + diagramLines, (extent) =>
    renderSummary(answerOf(plan, extent, gate), diagram).split('\n'),
  );
  const { sections } = review(plan, gate);
  const open = sections.filter(({ title }) => title === utilizationTitle);
  const folded = present([...sections, formulasSection(plan, { withConstants: false })])
    .filter((section) => !open.includes(section))
    .map((section) => markdownSection({ ...section, reference: true }));
  const parts = [answer.join('\n'), ...open.map(markdownSection), ...renderChecklist(plan), folded.join('\n')];
  return `${parts.join('\n\n')}\n`;
}

const isReview = ({ title }: Section): boolean => title === 'Your design';

function renderSummary({ title, workload, problem, design, sections }: Answer, diagram: readonly string[]): string {
  const [name = '', ...reasons] = design;
  return [
    `## ${markdownText(title)}`,
    workload.map(markdownText).join(', '),
    ...problem.map(({ label, text }) => `**${label}:** ${markdownText(text)}`),
    [`**Recommended:** ${markdownText(name)}`, ...reasons.map(markdownText)].join('<br>\n'),
    ...sections.filter(isReview).map(renderSummarySection),
    ...diagram,
    ...sections.filter((section) => !isReview(section)).map(renderSummarySection),
  ].join('\n\n');
}

function renderSummarySection({ title, blocks }: Section): string {
  return blocks.map((block, index) => (index === 0 ? renderTitled(title, block) : markdownBlock(block))).join('\n\n');
}

/** A title starts a paragraph, heads the first column of a table, and precedes any other block. */
function renderTitled(title: string, block: Block): string {
  if (block.kind === 'paragraph') return `**${markdownText(title)}:** ${markdownBlock(block)}`;
  if (block.kind !== 'table') return `**${markdownText(title)}**\n\n${markdownBlock(block)}`;
  const [first, ...others] = block.columns;
  return markdownBlock({ ...block, columns: [{ align: 'left', ...first, head: title }, ...others] });
}

/** Names the design below it, where the report discusses more than one. */
const renderCaption = (plan: Plan, title: string): readonly string[] =>
  plan.review?.rejection === undefined ? [] : [markdownText({ strong: title })];

/** The diagram of the first design, and how another one differs from it. */
function renderDiagram(plan: Plan): readonly string[] {
  const [first, other] = listSubjects(plan);
  if (first === undefined) return [];
  const flow = traceFlow(plan, first.verdict);
  const diagram = [...renderCaption(plan, first.title), renderMermaid(flow)];
  if (other === undefined) return diagram;
  const items = listDifferences(flow, traceFlow(plan, other.verdict));
  const differences = items.length === 0 ? 'The diagram is the same.' : markdownBlock({ kind: 'list', items });
  return [...diagram, ...renderCaption(plan, other.title), differences];
}

/** Conditions that the designs share are listed once, before those of each design. */
function renderChecklist(plan: Plan): readonly string[] {
  const lists = listSubjects(plan).map(({ title, verdict }) => ({
    title,
    tasks: verdict.conditions.map((condition) => renderTask(plan, condition)),
  }));
  const isShared = (task: string): boolean => lists.every(({ tasks }) => tasks.includes(task));
  const groups = [
    {
      title: lists.length > 1 ? 'Both designs' : (lists[0]?.title ?? ''),
      tasks: lists[0]?.tasks.filter(isShared) ?? [],
    },
    ...lists.map(({ title, tasks }) => ({ title, tasks: tasks.filter((task) => !isShared(task)) })),
  ].flatMap(({ title, tasks }) => (tasks.length === 0 ? [] : [...renderCaption(plan, title), tasks.join('\n')]));
  const legend = 'Checked items follow from the profile and its defaults. Verify the others in the code.';
  return groups.length === 0 ? [] : ['### Code review checklist', legend, ...groups];
}

function renderTask(plan: Plan, { holds, text }: Condition): string {
  const mark = holds === false ? '**Not met:** ' : '';
  return `- [${holds === true ? 'x' : ' '}] ${mark}${markdownText(templateText(text, plan))}`;
}
