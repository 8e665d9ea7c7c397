import { derivedInputs, type Plan, type SheetFigure, sheetFor } from '../../model/index.ts';
import { applies, type InputDeclaration, type ResolvedInput } from '../../model/inputs.ts';
import type { Block } from '../content.ts';
import { inputText, labelColumns, originText, sentenceCase, tableOf } from '../template.ts';
import { type Layout, wrap } from '../text/wrap.ts';
import { whyAbsent } from './origins.ts';

/** An input: its value, what it means, as what it was written and where. */
export function inputLines(
  plan: Plan,
  path: string,
  { label, note }: InputDeclaration,
  { width, color }: Layout,
): string[] {
  const input = plan.profile.inputs.get(path);
  const given = input !== undefined && applies(plan.profile, path) ? input : undefined;
  const value = given === undefined ? 'n/a' : inputText(given);
  return [
    ...wrap(`${path} = ${value}`, width, 0).map((line) => color.bold(line)),
    ...wrap(`${sentenceCase(label)}. ${note}`, width, 0),
    ...wrap(given === undefined ? `${sentenceCase(whyAbsent(plan, path))}.` : provenance(given), width, 0),
  ];
}

function provenance({ written, origin }: ResolvedInput): string {
  switch (origin.kind) {
    case 'default':
      return `Not set. The default is ${written}.`;
    case 'system':
      return `Not set. The default for ${origin.system} is ${written} (${origin.fact}; ${origin.source}).`;
    default:
      return `Set to ${written} by ${originText(origin)}.`;
  }
}

/** The figures that read an input, itself or through what is derived from it. */
export function readersOf(plan: Plan, path: string): readonly SheetFigure[] {
  const derived = Object.entries(derivedInputs).flatMap(([name, { from }]) =>
    from.some((key) => key === path) ? [name] : [],
  );
  const names = new Set([path, ...derived]);
  return sheetFor(plan.profile).figures.filter(({ reads }) => reads.some((name) => names.has(name)));
}

/** The same as a table. */
export function readerBlocks(plan: Plan, path: string): Block[] {
  const rows = readersOf(plan, path).map(({ id, label }) => [{ code: id }, label]);
  const table = tableOf(labelColumns, rows);
  return table === undefined
    ? [{ kind: 'paragraph', text: 'No formula uses this input. It affects only the recommendation and findings.' }]
    : [{ kind: 'heading', text: 'Used by' }, table];
}
