import { derivedInputs, type Plan, type SheetFigure, sheetFor, withUsedDefaults } from '../../model/index.ts';
import { applies, type InputDeclaration, type ResolvedInput } from '../../model/inputs.ts';
import type { Block } from '../content.ts';
import { fillRounded, inputText, labelColumns, originText, sentenceCase, tableOf } from '../template.ts';
import { type Layout, wrap } from '../text/wrap.ts';
import { whyAbsent } from './origins.ts';

/** An input: its value, what it means, as what it was written and where. */
export function inputLines(
  plan: Plan,
  path: string,
  { label, note }: InputDeclaration,
  { width, color }: Layout,
): string[] {
  const input = withUsedDefaults(plan).inputs.get(path);
  const given = input !== undefined && applies(plan.profile, path) ? input : undefined;
  const decision = plan.decisions.find((each) => each.input === path);
  const known = decision ?? given;
  const value = known === undefined ? 'n/a' : inputText({ path, value: known.value });
  const isModelled = given === undefined && plan.profile.inputs.has(path) && applies(plan.profile, path);
  const absence = isModelled ? "not set, so the store's size model applies" : whyAbsent(plan, path);
  const source = given === undefined ? `${sentenceCase(absence)}.` : provenance(given);
  const unused = plan.unused.find((each) => each.input === path);
  return [
    ...wrap(`${path} = ${value}`, width, 0).map((line) => color.bold(line)),
    ...wrap(`${sentenceCase(label)}. ${note}`, width, 0),
    ...wrap(
      decision === undefined
        ? source
        : `Not set, and ${decision.kind} by the planner. ${fillRounded(decision.reason, plan)}`,
      width,
      0,
    ),
    ...(unused === undefined || given === undefined ? [] : wrap(`Ignored: ${unused.reason}.`, width, 0)),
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
