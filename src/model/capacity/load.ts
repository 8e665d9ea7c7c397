// Estimates the CPU, IOPS and disk bandwidth that a design needs, and how much of a database machine that uses.
import type { Unit } from '../../units/index.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, oncePerDesign } from '../designs/design.ts';
import type { KeyPlace } from '../designs/key-place.ts';
import {
  compileOnce,
  defineLookups,
  evaluateWorksheet,
  type FixedValue,
  type Worksheet,
} from '../evaluation/worksheet.ts';
import type { Sheet } from '../formula/compile.ts';
import { constants } from '../formula/constants.ts';
import { memoize, memoizeBy } from '../inputs/memoize.ts';
import { choice, type Profile, quantity } from '../inputs/profile.ts';
import { keysAreSeparate, storeOf, writeJoinsCompletion } from '../stores/index.ts';
import { joinKeys } from './demand-figures.ts';
import { listStoredTables, sizeDemand } from './demand.ts';
import { declareStoreLoad, rateUtilization } from './load-figures.ts';
import { applyStatedLimits, findLargestMachine, type Machine, statesDatabase, typicalNodes } from './machines.ts';

/** The `provision.*` metrics of a design on one machine. */
export interface Load extends Worksheet {
  /** The machine that the utilization refers to, with the limits that the profile states. */
  readonly machine: Machine;
}

/** Whether the effect is a transaction in the dedup store. */
export const holdsEffect = memoize(
  (profile): boolean =>
    publishesOnly(profile) ||
    writeJoinsCompletion(profile) ||
    (!keysAreSeparate(profile) && choice(profile, 'effect.kind') !== 'broker-write'),
);

/** A machine as the dedup store of a profile. */
interface Host {
  readonly machine: Machine;
  readonly hasEffect?: boolean;
}

const lookUpLimit =
  (label: string, unit: Unit, limit: Exclude<keyof Machine, 'name'>) =>
  ({ machine }: Host): FixedValue => ({
    label,
    unit,
    value: machine[limit] === Infinity ? Number.NaN : machine[limit],
    source: machine.name,
  });

const hostLookups = defineLookups<Host>({
  'provision.hasEffect': ({ hasEffect }) => ({
    label: 'the effect runs in this database',
    unit: '1',
    value: Number(hasEffect),
    source: '1, unless the keys are in a separate store',
  }),
  'provision.cacheBytes': lookUpLimit('cache of the machine', 'B', 'cache'),
  'provision.nodeVcpus': lookUpLimit('vCPUs of the machine', '1', 'vcpus'),
  'provision.nodeIops': lookUpLimit('IOPS of the machine', '1', 'iops'),
  'provision.nodeBandwidth': lookUpLimit('disk bandwidth of the machine', 'B/s', 'bandwidth'),
  'provision.nodeDiskBytes': lookUpLimit('largest volume of the machine', 'B', 'disk'),
});

const findLoadSheet = memoizeBy((profile, design: Design): Sheet => {
  const [tables, store] = [listStoredTables(profile, design), storeOf(profile)];
  const section = publishesOnly(profile) ? 'outbox' : 'inbox';
  return compileOnce(`load ${store.id} ${section} ${joinKeys(tables)}`, () => declareStoreLoad(tables, store, section));
});

/**
 * Returns the load of a design as a function of the machine. Metrics that do not depend on the machine are evaluated
 * once.
 * @param place where a design without tables keeps its keys, such as in a unique index
 */
export function prepareLoad(context: DesignContext, design: Design, place?: KeyPlace): (machine: Machine) => Load {
  const { profile } = context;
  const [sheet, demand] = [findLoadSheet(profile, design), sizeDemand(context, design, place)];
  const hasEffect = holdsEffect(profile);
  return (candidate) => {
    const machine = applyStatedLimits(profile, candidate);
    const own = evaluateWorksheet(sheet, hostLookups, { machine, hasEffect }, demand.read);
    return { machine, read: own.read, listFigures: () => [...demand.listFigures(), ...own.listFigures()] };
  };
}

/** The load on the user's database if it is stated, and otherwise on the largest node. */
export const sizeLoadAtLimit = oncePerDesign((context, design) =>
  prepareLoad(context, design)(findLargestMachine(context.profile)),
);

export const findTargetUtilization = (profile: Profile): number =>
  quantity(profile, 'provision.utilization') ?? constants.usualUtilization.value;

/** The CPU, IOPS and bandwidth utilization that a load would cause on this machine. */
export const placeLoad = (machine: Machine, load: Worksheet): Worksheet =>
  evaluateWorksheet(
    compileOnce('utilization', () => rateUtilization),
    hostLookups,
    { machine },
    load.read,
  );

const utilizationIds = Object.keys(rateUtilization);

/** The highest of the CPU, IOPS and bandwidth utilization. An unknown utilization counts as 0. */
export function findUtilization(machine: Machine, load: Worksheet): number {
  const { read } = placeLoad(machine, load);
  return Math.max(...utilizationIds.map((id) => read(id) || 0));
}

/**
 * Sizes the load without a price list. The machine is the user's database if it is stated. Otherwise it is the smallest
 * typical node that stays within the target utilization, or else the largest.
 */
export function sizeLoad(context: DesignContext, design: Design, place?: KeyPlace): Load {
  const { profile } = context;
  const loadOn = prepareLoad(context, design, place);
  if (!statesDatabase(profile)) {
    for (const node of typicalNodes) {
      const load = loadOn(node);
      if (findUtilization(node, load) <= findTargetUtilization(profile)) return load;
    }
  }
  return loadOn(findLargestMachine(profile));
}
