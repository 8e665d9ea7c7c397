// Keeps `ddl` from overwriting existing scripts with a design, window or partition interval that the user did not
// state.
import { hasSameCode, type PrintedDesign, readPrintedDesign } from '../../../ddl/printed-design.ts';
import { InputError } from '../../../errors/input-error.ts';
import { hasDedupTable, intervalInput, listDesignsNamed, plan, type Plan } from '../../../model/index.ts';
import { readOptionalChoice, isExplicit, type Profile, withValues } from '../../../model/inputs.ts';
import { printExact } from '../../../units/index.ts';
import { writeArguments } from '../../../profile/input-names.ts';

/** Prints the consumer's scripts for a plan, with the options of this run. */
type Render = (plan: Plan) => readonly string[];

type Inputs = Readonly<Record<string, string | number>>;

/**
 * Reads the design and window from the first script whose comments name a design. Scripts that name none, such as the
 * queries, are read with it, because `--short` prints the window there.
 */
function findDesign(scripts: readonly string[]): PrintedDesign | undefined {
  const queries = scripts.filter((script) => readPrintedDesign(script) === undefined);
  return readPrintedDesign([scripts.find((script) => !queries.includes(script)), ...queries].join('\n'));
}

const nameWindowInput = ({ design }: PrintedDesign): string =>
  design && hasDedupTable(design) ? 'inbox.shortWindow.length' : 'inbox.window';

const changesWindow = (old: PrintedDesign, next: PrintedDesign): boolean =>
  nameWindowInput(old) === nameWindowInput(next) &&
  old.windows.length > 0 &&
  next.windows.length > 0 &&
  old.windows.join() !== next.windows.join();

/**
 * Whether the profile states a design that excludes the existing one. A family name that includes the existing design
 * does not: `keyed-inbox` lets the planner choose between the plain and the time-partitioned inbox.
 */
function statesOtherDesign(profile: Profile, { design }: PrintedDesign): boolean {
  const name = readOptionalChoice(profile, 'design');
  return name !== undefined && listDesignsNamed(name).every((each) => each !== design);
}

const isIntended = (profile: Profile, old: PrintedDesign, next: PrintedDesign): boolean =>
  (hasSameCode(old, next) || statesOtherDesign(profile, old)) &&
  (!changesWindow(old, next) || isExplicit(profile, nameWindowInput(next)));

/**
 * Finds the inputs that make `ddl` print the wanted design and window. Each candidate is planned, printed and read
 * back.
 */
function findInputs({ profile }: Plan, wanted: PrintedDesign, render: Render): Inputs | undefined {
  const {
    design,
    windows: [seconds],
  } = wanted;
  const input = nameWindowInput(wanted);
  const isWindowStated = isExplicit(profile, input);
  const windows = seconds === undefined || isWindowStated ? [{}] : [{ [input]: seconds }, {}];
  const names = design === undefined ? [] : [...(design.choices ?? []), design.id];
  return names
    .flatMap((name) => windows.map((window): Inputs => ({ design: name, ...window })))
    .find((inputs) => {
      try {
        const printed = findDesign(render(plan(withValues(profile, inputs), { details: false })));
        return (
          printed !== undefined && hasSameCode(wanted, printed) && (isWindowStated || !changesWindow(wanted, printed))
        );
      } catch (error) {
        if (error instanceof InputError) return false;
        throw error;
      }
    });
}

const printArguments = (inputs: Inputs): string =>
  Object.entries(inputs)
    .map(([path, value]) => {
      const text = typeof value === 'number' ? printExact(value, 's').replaceAll(/[ ,]/g, '') : value;
      return writeArguments(path, text);
    })
    .join(' ');

const describe = ({ name, windows }: PrintedDesign): string =>
  windows.length === 0 ? name : `${name}, keys kept for ${windows.map((each) => printExact(each, 's')).join(' and ')}`;

/**
 * Rejects a change of the partition interval, which is part of the primary key, unless the profile states the interval.
 * If the window changes too, only the window is checked, because the default interval depends on it.
 */
function rejectUnstatedInterval(place: string, old: PrintedDesign, next: PrintedDesign, profile: Profile): void {
  const isSameInbox = hasSameCode(old, next) && nameWindowInput(next) === 'inbox.window' && !changesWindow(old, next);
  if (!isSameInbox || old.interval === undefined || next.interval === undefined) return;
  if (old.interval === next.interval || isExplicit(profile, intervalInput)) return;
  const [keeping, changing] = [old.interval, next.interval].map((each) => printArguments({ [intervalInput]: each }));
  const message = 'nothing was written, because this would change the partition interval to one that you did not state';
  throw new InputError([
    { place, message, details: [`To keep what you have, use: ${keeping}`, `To replace it, use: ${changing}`] },
  ]);
}

/**
 * Rejects scripts that no longer match the installed tables. The planner can choose differently after a change of
 * inputs or a new release, while the installed tables stay as they are.
 * @param existing the scripts that are about to be replaced
 * @throws InputError if the new scripts have another design, window or partition interval that the profile does not
 * state.
 */
export function rejectUnstatedChange(place: string, existing: readonly string[], planned: Plan, render: Render): void {
  const old = findDesign(existing);
  const next = old && findDesign(render(planned));
  if (old === undefined || next === undefined) return;
  rejectUnstatedInterval(place, old, next, planned.profile);
  if (isIntended(planned.profile, old, next)) return;
  const [keeping, changing] = [old, next].map((wanted) => findInputs(planned, wanted, render));
  const statesChange = changing !== undefined && isIntended(withValues(planned.profile, changing), old, next);
  const changed = hasSameCode(old, next) || statesOtherDesign(planned.profile, old) ? 'window' : 'design';
  const details = [
    `Existing: ${describe(old)}`,
    `Planned:  ${describe(next)}`,
    keeping === undefined
      ? 'No value of --design prints the existing code from these inputs.'
      : `To keep what you have, use: ${printArguments(keeping)}`,
    `To replace it, use: ${statesChange ? printArguments(changing) : '--force'}`,
  ];
  const message = `nothing was written, because this would change the ${changed} to one that you did not state`;
  throw new InputError([{ place, message, details }]);
}
