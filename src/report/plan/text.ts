import type { Gate, Plan } from '../../model/index.ts';
import { form, formWidth, labelWidth, mostLines, weakestFirst } from '../answer/form.ts';
import { answerOf } from '../answer/index.ts';
import { describeNextStep, type Invocation, type NextStep } from '../answer/next.ts';
import type { Answer, LabelledLine, Part, Statement } from '../answer/parts.ts';
import { piecesOf, type Text } from '../content.ts';
import { renderTable } from '../text/table.ts';
import { keepCodeUnbroken, type Layout, toSingleLine, wordsOf, wrapHanging } from '../text/wrap.ts';

const widestProse = 100;
const indent = 2;
/** In fewer columns, a label has no column of its own. */
const narrowestLabelled = 60;

function renderProse(text: Text, { width, color }: Layout, first: number, rest: number): string[] {
  const most = Math.min(width, widestProse);
  return wrapHanging(wordsOf(keepCodeUnbroken(piecesOf(text), most - rest), color), most, first, rest);
}

export const renderNext = ({ command, text }: NextStep, layout: Layout): string[] =>
  command === undefined
    ? renderProse(text, layout, 0, indent)
    : [`Next: ${toSingleLine(command)}`, ...renderProse(text, layout, indent, indent)];

function renderStatement({ mark, tone, sentences, steps = [] }: Statement, layout: Layout): string[] {
  const [first = [], ...rest] = sentences.map((sentence, index) =>
    index === 0 && mark !== undefined
      ? renderProse([{ strong: `${mark} `, ...(tone && { tone }) }, sentence].flat(), layout, 0, indent)
      : renderProse(sentence, layout, indent, indent),
  );
  const list = steps.map((step, at) =>
    renderProse([`${at + 1}. `, step].flat(), layout, indent, indent + '1. '.length),
  );
  return [first, ...list, ...rest].flat();
}

function renderLine({ label, sentences }: LabelledLine, layout: Layout): string[] {
  const margin = layout.width < narrowestLabelled ? indent : labelWidth;
  const [first = '', ...rest] = sentences.flatMap((sentence) => renderProse(sentence, layout, margin, margin));
  const head = layout.color.bold(label);
  return margin === indent ? [head, first, ...rest] : [head + first.slice(label.length), ...rest];
}

function renderPart(part: Part, layout: Layout): string[] {
  if (part.kind === 'table')
    return [
      ...renderTable(part.fit?.() ?? part.table, layout, 0, part.table.columns[0]?.head),
      ...(part.notes ?? []).flatMap((note) => renderProse(note, layout, indent, indent)),
    ];
  return part.kind === 'line' ? renderLine(part, layout) : renderStatement(part, layout);
}

/** Problems, the recommendation, each table and the labelled lines are set apart. */
const continues = ({ kind, topic }: Part, before: Part | undefined): boolean =>
  kind === before?.kind && (kind === 'line' || topic === before.topic);

type PartRenderer = (part: Part) => readonly string[];

export function renderAnswer(
  { name, workload, parts }: Answer,
  layout: Layout,
  render: PartRenderer = (part) => renderPart(part, layout),
): string[] {
  const title = [name === undefined ? [] : [{ strong: toSingleLine(name) }, ': '], workload].flat();
  return [
    ...renderProse(title, layout, 0, indent),
    ...parts.flatMap((part, at) => [...(continues(part, parts[at - 1]) ? [] : ['']), ...render(part)]),
  ];
}

const topics = Object.keys(form);

const isCounted = ({ topic }: Part): boolean =>
  topic !== 'problem' && topic !== 'saving' && topics.indexOf(topic) <= topics.indexOf('assumed');

/** Renders each part only once. */
function createRenderer(layout: Layout): PartRenderer {
  const rendered = new Map<Part, readonly string[]>();
  return (part) => {
    const lines = rendered.get(part) ?? renderPart(part, layout);
    rendered.set(part, lines);
    return lines;
  };
}

/** Shortens the weakest parts until the summary fits its form. */
function fitLines({ name, workload, parts }: Answer, layout: Layout, render: PartRenderer): Answer {
  let fitted = parts;
  for (const topic of weakestFirst) {
    const lines = renderAnswer({ name, workload, parts: fitted.filter(isCounted) }, layout, render);
    if (lines.length <= mostLines - 1 - form.next.lines) break;
    const shorten = (part: Part): Part | undefined =>
      part.topic === topic && part.kind !== 'statement' && part.shorten ? part.shorten() : part;
    fitted = fitted.flatMap((part) => shorten(part) ?? []);
  }
  return { name, workload, parts: fitted };
}

/** The summary of a plan; ends with a line break. It has the same content at every width. */
export function renderText(plan: Plan, layout: Layout, gate?: Gate, invocation?: Invocation): string {
  const next = renderNext(describeNextStep(plan, invocation), layout);
  const ofForm = { ...layout, width: formWidth };
  const renderInForm = createRenderer(ofForm);
  const answer = fitLines(answerOf(plan, gate), ofForm, renderInForm);
  const lines = renderAnswer(answer, layout, layout.width === formWidth ? renderInForm : undefined);
  return `${[...lines, '', ...next].join('\n')}\n`;
}
