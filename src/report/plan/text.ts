import type { Gate, Plan } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { answerOf } from '../answer/index.ts';
import { describeNextStep, type Invocation, type NextStep } from '../answer/next.ts';
import { type Answer, type LabelledLine, type Part, type Statement, type StepList } from '../answer/parts.ts';
import { piecesOf, type Text } from '../content.ts';
import { groupSteps, stepsTitle } from '../steps/step.ts';
import { renderTable } from '../text/table.ts';
import { keepCodeUnbroken, type Layout, toSingleLine, wordsOf, wrapHanging } from '../text/wrap.ts';

const widestProse = 100;
const indent = 2;
const labelWidth = 12;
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

function renderStatement({ mark, tone, title, sentences }: Statement, layout: Layout): string[] {
  return [...(title === undefined ? [] : [title]), ...sentences].flatMap((sentence, index) =>
    index === 0 && mark !== undefined
      ? renderProse([{ strong: `${mark} `, ...(tone && { tone }) }, sentence].flat(), layout, 0, indent)
      : renderProse(sentence, layout, indent, indent),
  );
}

function renderLine({ label, sentences }: Pick<LabelledLine, 'label' | 'sentences'>, layout: Layout): string[] {
  const margin =
    layout.width < narrowestLabelled ? label.search(/\S/) + indent : Math.max(labelWidth, label.length + 1);
  const [first = '', ...rest] = sentences.flatMap((sentence) => renderProse(sentence, layout, margin, margin));
  const head = layout.color.bold(label);
  return margin < labelWidth ? [head, first, ...rest] : [head + first.slice(label.length), ...rest];
}

const renderSteps = ({ steps }: StepList, layout: Layout): string[] => [
  layout.color.bold(stepsTitle),
  ...groupSteps(steps).flatMap(({ owner, text }) =>
    renderLine({ label: ' '.repeat(indent) + sentenceCase(owner), sentences: [text] }, layout),
  ),
];

function renderPart(part: Part, layout: Layout): string[] {
  if (part.kind === 'table')
    return [
      ...renderTable(part.table, layout, 0, part.table.columns[0]?.head),
      ...(part.notes ?? []).flatMap((note) => renderProse(note, layout, indent, indent)),
    ];
  if (part.kind === 'steps') return renderSteps(part, layout);
  return part.kind === 'line' ? renderLine(part, layout) : renderStatement(part, layout);
}

/** Problems, the recommendation, an urgent question, each table and the labelled lines are set apart. */
const continues = ({ kind, topic }: Part, before: Part | undefined): boolean =>
  kind === before?.kind && before.topic !== 'decide-first' && (kind === 'line' || topic === before.topic);

export function renderAnswer({ name, workload, parts }: Answer, layout: Layout): string[] {
  const title = [name === undefined ? [] : [{ strong: toSingleLine(name) }, ': '], workload].flat();
  return [
    ...renderProse(title, layout, 0, indent),
    ...parts.flatMap((part, at) => [...(continues(part, parts[at - 1]) ? [] : ['']), ...renderPart(part, layout)]),
  ];
}

/** The summary of a plan; ends with a line break. It has the same content at every width. */
export function renderText(plan: Plan, layout: Layout, gate?: Gate, invocation?: Invocation): string {
  const next = renderNext(describeNextStep(plan, invocation), layout);
  return `${[...renderAnswer(answerOf(plan, gate), layout), '', ...next].join('\n')}\n`;
}
