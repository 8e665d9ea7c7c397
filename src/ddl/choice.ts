// The flags that state a design with its window and partition interval, so that the planner no longer chooses them.
import {
  designOf,
  hasDedupTable,
  intervalInput,
  nameChoice,
  partitionedTable,
  type Plan,
  storeOf,
  isOutbox,
} from '../model/index.ts';
import { isUserEntered, type Profile } from '../model/inputs.ts';
import { printArgument, writeValues } from '../profile/input-names.ts';
import { dedupTableWindowPath, sharesWindow } from '../profile/short-values.ts';
import { listSides, listSpecs } from './design.ts';
import { readKeys } from './keys.ts';
import type { DdlOptions } from './schema.ts';
import { layOutTable } from './table.ts';
import { nameWindowInput, statesWindow } from './upgrade-window.ts';

/** Values by input path, in base units. */
export type Choices = Readonly<Record<string, string | number>>;

/**
 * Writes the flags to add to those of the profile. Once stored offsets are stated, `--window` also sets the window of
 * the dedup table. If `choices` must leave that window open, the user has to state the other one by its path.
 */
export function writeChoices({ inputs }: Profile, choices: Choices): string {
  const window = inputs.get('inbox.window');
  const startsSharing = sharesWindow(choices['design']) && !sharesWindow(inputs.get('design')?.value);
  const isOpen = !(dedupTableWindowPath in choices) && inputs.get(dedupTableWindowPath)?.outranksWindow !== true;
  return startsSharing && isOpen && isUserEntered(window) && choices['design'] !== 'stored-offsets-only'
    ? `${writeValues(choices)}, and replace --window with --set inbox.window=${printArgument('inbox.window', window?.value)}`
    : writeValues(choices);
}

function listTableChoices(plan: Plan, { upgrade }: DdlOptions): Choices {
  const { profile, selected, figures } = plan;
  const spec = listSpecs(plan, 'consumer').find(({ role }) => role !== 'offsets' && !isOutbox(role));
  if (spec === undefined) {
    // Broker transactions keep their dedup keys in a state store, which is not a table of the script.
    const seconds = hasDedupTable(designOf(selected)) ? figures.get('narrowCheck.window')?.value : undefined;
    return seconds === undefined ? {} : { [dedupTableWindowPath]: Math.ceil(seconds) };
  }
  const keys = readKeys(plan, layOutTable(profile, spec, storeOf(profile)));
  // A stated window would merge two dedup tables into one, and in an upgrade it would replace the installed window.
  const isOpen = keys.otherSeconds !== undefined || (upgrade === true && !statesWindow(keys));
  return {
    ...(!isOpen && { [nameWindowInput(keys)]: keys.windowSeconds }),
    ...(spec === partitionedTable && { [intervalInput]: keys.context.partitionLength }),
  };
}

/** The note on a design that the planner chose. The flags have their own paragraph, so that they stay on one line. */
export function describeChoice(plan: Plan, options: DdlOptions): readonly string[] {
  const { profile, selected } = plan;
  const design = designOf(selected);
  const hasOnlyOffsets = design.id === 'stored-position' && !hasDedupTable(design);
  const name = nameChoice(design, hasOnlyOffsets ? 'stored-offsets-only' : undefined);
  if (plan.review !== undefined || name === undefined || !listSides(plan).includes('consumer')) return [];
  return [
    'The planner chose this design. Other inputs or another release can change it.',
    `To keep it, add ${writeChoices(profile, { design: name, ...listTableChoices(plan, options) })}.`,
  ];
}
