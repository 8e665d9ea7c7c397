import type { Gate, Plan } from '../model/index.ts';
import { type Answer, answerOf, fittingAnswer, limitLines } from './answer/index.ts';
import { type Block, joinedByCommas, piecesOf, type Section, type Text } from './content.ts';
import { levelMarks } from './sections/findings.ts';
import type { ProblemLine } from './sections/problem.ts';
import { renderBlocks } from './text/blocks.ts';
import { renderTable } from './text/table.ts';
import { displayWidth, type Layout, onOneLine, wordsOf, wrapHanging } from './text/wrap.ts';

/** The height of one screen. A summary exceeds it rather than cut a sentence. */
const screenLines = 45;
const widestProse = 100;
const indent = 2;

const hint = 'More: --full (details), explain METRIC (formula), --output plan.html (report).';

/** The summary of a plan, recommendation first; ends with a line break. */
export function renderText(plan: Plan, layout: Layout, gate?: Gate): string {
  // Shorter summaries are tried until one fits. Most sections, including the tables, are the same in all of them.
  const rendered = new Map<string, readonly string[]>();
  const renderOnce = (section: Section): readonly string[] => {
    const key = JSON.stringify(section);
    const lines = rendered.get(key) ?? renderSection(section, layout);
    rendered.set(key, lines);
    return lines;
  };
  const lines = fittingAnswer(limitLines(plan, screenLines), (extent) =>
    renderAnswer(answerOf(plan, extent, gate), layout, renderOnce),
  );
  return `${lines.join('\n')}\n`;
}

const renderProse = (texts: readonly Text[], { width, color }: Layout, first = 0, rest = indent): string[] =>
  wrapHanging(wordsOf(piecesOf(texts.flat()), color), Math.min(width, widestProse), first, rest);

const isInline = (section: Section | undefined): boolean =>
  section?.blocks.length === 1 && section.blocks[0]?.kind === 'paragraph';

function renderAnswer(
  { title, workload, problem, design: [name = '', ...details], sections }: Answer,
  layout: Layout,
  render: (section: Section) => readonly string[],
): string[] {
  return [
    ...renderTitle(title, workload, layout),
    '',
    ...problem.flatMap((line) => renderProblem(line, layout)),
    ...(problem.length > 0 ? [''] : []),
    ...renderProse([{ strong: 'Recommended: ' }, name], layout),
    ...details.flatMap((detail) => renderProse([detail], layout, indent)),
    ...sections.flatMap((section, index) => [
      ...(isInline(section) && isInline(sections[index - 1]) ? [] : ['']),
      ...render(section),
    ]),
    '',
    ...renderProse([hint], layout).map((line) => layout.color.dim(line)),
  ];
}

function renderProblem({ label, text }: ProblemLine, layout: Layout): string[] {
  if (label === 'Fix' || label === 'Result') return renderProse([{ strong: `${label}: ` }, text], layout, indent);
  const tone = label === 'Failure' ? 'failure' : 'warning';
  return renderProse([{ strong: `${levelMarks[tone]} `, tone }, text], layout);
}

/** Breaks between clauses if the title line is too long. */
function renderTitle(title: string, clauses: readonly Text[], layout: Layout): string[] {
  for (let count = clauses.length; ; count--) {
    const rest = clauses.slice(count);
    const end = rest.length === 0 ? '' : ',';
    const lines = renderProse(
      [{ strong: onOneLine(title) }, ': ', joinedByCommas(clauses.slice(0, count)), end],
      layout,
    );
    if (lines.length > 1 && count > 1) continue;
    return rest.length === 0 ? lines : [...lines, ...renderProse([joinedByCommas(rest)], layout, indent)];
  }
}

/** To save a line, the title leads a paragraph, or heads the label column of a narrow table. */
function renderSection({ title, blocks }: Section, layout: Layout): string[] {
  const [first, ...others] = blocks;
  const rest = others.flatMap((block) => renderCompact(block, layout));
  if (first === undefined) return [];
  if (first.kind === 'paragraph') return [...renderProse([{ strong: `${title}: ` }, first.text], layout), ...rest];
  const below = [...renderProse([{ strong: title }], layout), ...renderCompact(first, layout)];
  if (first.kind !== 'table' || displayWidth(title) > layout.width / 2) return [...below, ...rest];
  const beside = renderTable(first, layout, 0, title);
  return [...(beside.length < below.length ? beside : below), ...rest];
}

function renderCompact(block: Block, layout: Layout): string[] {
  if (block.kind !== 'list') return renderBlocks([block], layout);
  return block.items.flatMap(({ mark, tone, about, text }) => {
    const lead = [
      tone === undefined ? mark : { strong: mark, tone },
      ' ',
      ...(about === undefined ? [] : [about, ': ']),
    ];
    return renderProse([...lead, text], layout, indent, 2 * indent);
  });
}
