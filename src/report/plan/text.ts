import type { Gate, Plan } from '../../model/index.ts';
import { answerOf } from '../answer/index.ts';
import { describeNextStep } from '../answer/next.ts';
import {
  type Answer,
  describeRest,
  type LabelledLine,
  type Part,
  selectParts,
  type Statement,
} from '../answer/parts.ts';
import { type Piece, piecesOf, type Table, type Text } from '../content.ts';
import { renderTable } from '../text/table.ts';
import { type Layout, onOneLine, wordsOf, wrapHanging } from '../text/wrap.ts';

/** The most lines of a summary at the usual width, not counting its failures. */
const mostLines = { plain: 28, priced: 34 };
const usualWidth = 80;
const widestProse = 100;
const indent = 2;
/** The longest label and two spaces. */
const labelWidth = 13;
/** In fewer columns, a label has no column of its own. */
const narrowestLabelled = 60;

const renderProse = (text: Text, { width, color }: Layout, first: number, rest: number): string[] =>
  wrapHanging(wordsOf(piecesOf(text), color), Math.min(width, widestProse), first, rest);

/** A line break would end a pasted command, so one that fits on a line stays whole, as a number and its unit do. */
export function renderNext(text: Text, { width, color }: Layout): string[] {
  const most = Math.min(width, widestProse);
  const pieces = piecesOf(text).map((piece): Piece =>
    piece.kind === 'code' && indent + piece.text.length < most ? { ...piece, kind: 'number' } : piece,
  );
  return wrapHanging(wordsOf(pieces, color), most, 0, indent);
}

function renderStatement({ mark, tone, sentences }: Statement, layout: Layout): string[] {
  return sentences.flatMap((sentence, index) =>
    index === 0 && mark !== undefined
      ? renderProse([{ strong: `${mark} `, ...(tone && { tone }) }, sentence].flat(), layout, 0, indent)
      : renderProse(sentence, layout, indent, indent),
  );
}

function renderLine({ label, sentences }: LabelledLine, layout: Layout): string[] {
  const margin = layout.width < narrowestLabelled ? indent : labelWidth;
  const [first = '', ...rest] = sentences.flatMap((sentence) => renderProse(sentence, layout, margin, margin));
  const head = layout.color.bold(label);
  return margin === indent ? [head, first, ...rest] : [head + first.slice(label.length), ...rest];
}

/** The head of the first column, if there is one, is the title of the table. */
function renderComparison(table: Table, layout: Layout): string[] {
  const title = table.columns[0]?.head ?? '';
  return title === '' ? renderTable(table, layout, indent) : renderTable(table, layout, 0, title);
}

function renderPart(part: Part, layout: Layout): string[] {
  if (part.kind === 'table')
    return [
      ...renderComparison(part.table, layout),
      ...(part.notes ?? []).flatMap((note) => renderProse(note, layout, indent, indent)),
    ];
  return part.kind === 'line' ? renderLine(part, layout) : renderStatement(part, layout);
}

const isAboutDesign = ({ topic }: Part): boolean => ['design', 'simpler-design', 'reason'].includes(topic);

/** Problems, the recommendation, each table and the labelled lines are set apart. */
function continues(part: Part, before: Part | undefined): boolean {
  if (before === undefined) return false;
  if (part.kind === 'table') return before.topic === 'key' && part.topic === 'duplicates';
  return part.kind === before.kind && isAboutDesign(part) === isAboutDesign(before);
}

/** Returns the lines of an answer with some of its parts. Each part is rendered once. */
export function prepareAnswer(answer: Answer, layout: Layout): (selected: readonly Part[]) => string[] {
  const { name, workload } = answer;
  const title = [name === undefined ? [] : [{ strong: onOneLine(name) }, ': '], workload].flat();
  const heading = renderProse(title, layout, 0, indent);
  const rendered = new Map<Part, string[]>();
  const renderOnce = (part: Part): string[] => {
    const lines = rendered.get(part) ?? renderPart(part, layout);
    rendered.set(part, lines);
    return lines;
  };
  return (selected) => [
    ...heading,
    ...selected.flatMap((part, at) => [...(continues(part, selected[at - 1]) ? [] : ['']), ...renderOnce(part)]),
  ];
}

const isFailure = (part: Part): boolean => part.topic === 'failure' || ('tone' in part && part.tone === 'failure');

/** The summary of a plan; ends with a line break. It has the same content at every width. */
export function renderText(plan: Plan, layout: Layout, gate?: Gate, ownFlags: readonly string[] = []): string {
  const answer = answerOf(plan, gate);
  const prepare = (flags: readonly string[], paper: Layout): ((selected: readonly Part[]) => string[]) => {
    const [renderParts, next] = [prepareAnswer(answer, paper), describeNextStep(plan, flags)];
    return (parts) => [
      ...renderParts(parts),
      '',
      ...renderNext([...next, `--full has ${describeRest(answer.parts, parts)}.`], paper),
    ];
  };
  // A flag such as --width must not change which parts fit.
  const measure = prepare([], { ...layout, width: usualWidth });
  // The blank line that sets failures apart still counts.
  const most = (plan.cost === undefined ? mostLines.plain : mostLines.priced) - Number(answer.parts.some(isFailure));
  const selected = selectParts(
    answer.parts,
    (parts) => measure(parts.filter((part) => !isFailure(part))).length <= most,
  );
  const render = layout.width === usualWidth && ownFlags.length === 0 ? measure : prepare(ownFlags, layout);
  return `${render(selected).join('\n')}\n`;
}
