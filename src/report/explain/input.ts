import {
  derivedInputs,
  designOf,
  findUnselectedTable,
  type Plan,
  readHeadline,
  type SheetFigure,
  sheetFor,
  usesWindow,
  withUsedDefaults,
} from '../../model/index.ts';
import { applies, inputAt, type ResolvedInput, sentenceCase, printChoice } from '../../model/inputs.ts';
import { amountText, type Block } from '../content.ts';
import { fillRounded, inputText, labelColumns, originText, omitUndefined, tableOf } from '../template.ts';
import { explainMissingInput } from './origins.ts';
import type { Whiteboard } from './whiteboard.ts';

/**
 * Explains an input: its value, its meaning, where it was set and which metrics use it. An input has no calculation
 * steps. Returns undefined if `path` is not an input.
 */
export function explainInput(plan: Plan, path: string): Whiteboard | undefined {
  const declaration = inputAt(path);
  if (declaration === undefined) return undefined;
  const input = withUsedDefaults(plan).inputs.get(path);
  const usedInput = input !== undefined && applies(plan.profile, path) ? input : undefined;
  const decision = plan.decisions.find((each) => each.input === path);
  const effective = decision ?? usedInput;
  const value = effective === undefined ? 'n/a' : inputText({ path, value: effective.value });
  // The profile has a default for this input, but the plan does not use it.
  const isModelled = usedInput === undefined && plan.profile.inputs.has(path) && applies(plan.profile, path);
  const absence = isModelled ? "not set, so the store's size model applies" : explainMissingInput(plan, path);
  const source = usedInput === undefined ? `${sentenceCase(absence)}.` : describeOrigin(usedInput);
  const unused = plan.unused.find((each) => each.input === path);
  const notes = omitUndefined([
    declaration.note,
    decision === undefined
      ? source
      : `Not set, and ${decision.kind} by the planner. ${fillRounded(decision.reason, plan)}`,
    usedInput && unused && `Ignored: ${unused.reason}.`,
    path === 'inbox.window' ? describeOtherWindow(plan) : undefined,
  ]);
  return {
    label: sentenceCase(declaration.label),
    value,
    subject: path,
    notes,
    calculate: (count) => ({ steps: [], blocks: readerBlocks(plan, path, count) }),
  };
}

/** A note for `inbox.window` if the selected design does not use that input. */
function describeOtherWindow(plan: Plan): string | undefined {
  if (usesWindow(designOf(plan.selected))) return undefined;
  const { window } = readHeadline(plan);
  return `This design uses ${window ? `another window: ${amountText(window)} (explain window)` : 'no window'}.`;
}

function describeOrigin({ path, written: text, origin }: ResolvedInput): string {
  const written = printChoice(path, text);
  switch (origin.kind) {
    case 'default':
      return `Not set. The default is ${written}.`;
    case 'system':
      return `Not set. The default for ${origin.system} is ${written} (${origin.fact}; ${origin.source}).`;
    default:
      return `Set to ${written} by ${originText(origin)}.`;
  }
}

/** The metrics whose formulas use an input, either directly or through a value that is derived from it. */
export function listMetricsUsing(plan: Plan, path: string): readonly SheetFigure[] {
  const derived = [...derivedInputs].flatMap(([name, { from }]) => (from.some((key) => key === path) ? [name] : []));
  const names = new Set([path, ...derived]);
  return sheetFor(plan.profile).figures.filter(({ reads, isStep }) => !isStep && reads.some((name) => names.has(name)));
}

/**
 * A table of at most `maxRows` metrics that use an input. If it must be shortened, it prefers metrics that use the
 * input directly, and then those that apply to the selected design.
 */
function readerBlocks(plan: Plan, path: string, maxRows: number): Block[] {
  const readers = listMetricsUsing(plan, path);
  const rank = ({ id, reads }: SheetFigure): number =>
    2 * Number(!reads.includes(path)) + Number(!plan.figures.has(id) || findUnselectedTable(plan, id) !== undefined);
  const directCount = readers.filter(({ reads }) => reads.includes(path)).length;
  const isTruncated = readers.length > maxRows;
  const shown = isTruncated
    ? readers.toSorted((a, b) => rank(a) - rank(b)).slice(0, Math.min(maxRows, directCount || maxRows))
    : readers;
  const rows = shown.map(({ id, label }) => [{ code: id }, label]);
  const table = tableOf(labelColumns, rows);
  return table === undefined
    ? [{ kind: 'paragraph', text: 'No formula uses this input. It affects only the recommendation and findings.' }]
    : [{ kind: 'heading', text: isTruncated ? `Used by ${readers.length} metrics, including` : 'Used by' }, table];
}
