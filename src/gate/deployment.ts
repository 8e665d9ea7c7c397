// Compares what two versions of a service have installed: their tables, and how long those keep keys. What the planner
// chose for the baseline is taken to be what runs.
import {
  assessDesignIn,
  contextOf,
  type Design,
  designOf,
  evaluateProfile,
  hasDedupTable,
  hasPartitionedInbox,
  hasTable,
  isCandidate,
  listConsumerTables,
  nameChoice,
  planBriefly,
  planCorrected,
  type Protection,
  storeOf,
  summarizeProtection,
  usesWindow,
} from '../model/index.ts';
import { isDefault, isExplicit, joinWords, type Profile } from '../model/inputs.ts';
import { printEstimate } from '../units/index.ts';
import { listInputChanges } from './input-changes.ts';

/** A profile and the key of its selected design. */
export type Deployment = Pick<Protection, 'profile' | 'key'>;

/** Tables with the same role catch the same duplicates. With another label, they have another layout. */
interface Table {
  readonly role: string;
  readonly label: string;
}

/** A unique key and a stream processor's state store count as tables. A TTL is only another way to clean one. */
function listInstalled(profile: Profile, design: Design): readonly Table[] {
  const inbox = hasPartitionedInbox(design) ? 'time-partitioned inbox' : 'inbox table';
  const hasStateStore = hasDedupTable(design) && !hasTable(design, 'dedup-table');
  return [
    ...listConsumerTables(profile, design).map(({ role, label }) => ({ role, label: role === 'keys' ? inbox : label })),
    ...(design.hasUniqueRow ? [{ role: 'unique-key', label: 'unique key' }] : []),
    ...(hasStateStore ? [{ role: 'dedup-table', label: 'dedup table' }] : []),
  ];
}

/** The tables of `one` that `other` has no counterpart of. */
function subtractTables(one: Deployment, other: Deployment, by: keyof Table): readonly Table[] {
  const others = listInstalled(other.profile, designOf(other));
  return listInstalled(one.profile, designOf(one)).filter((table) => others.every((each) => each[by] !== table[by]));
}

const haveSame = (one: Deployment, other: Deployment, by: keyof Table): boolean =>
  subtractTables(one, other, by).length + subtractTables(other, one, by).length === 0;

/** Whether the service gets other tables, or keeps them in another store. */
export function needsMigration(base: Deployment, head: Deployment): boolean {
  const isMoved = storeOf(base.profile).id !== storeOf(head.profile).id;
  return !haveSame(base, head, 'label') || (isMoved && listInstalled(head.profile, designOf(head)).length > 0);
}

/** The window of a design's table of keys, in seconds, and the input that states it. */
interface Window {
  readonly path: string;
  readonly seconds: number;
  /** Whether the planner chose it. */
  readonly isChosen: boolean;
}

export function findWindow({ profile, key }: Deployment): Window | undefined {
  const [design, { read }] = [designOf({ key }), evaluateProfile(profile)];
  const path = hasDedupTable(design) ? 'inbox.shortWindow.length' : 'inbox.window';
  const seconds = read(hasDedupTable(design) ? 'narrowCheck.window' : 'window.configured');
  return (hasDedupTable(design) || usesWindow(design)) && seconds > 0
    ? { path, seconds, isChosen: !profile.inputs.has(path) || isDefault(profile, path) }
    : undefined;
}

/** The inputs besides `design` with which a profile says which tables it has. */
const tableInputs = [
  'library',
  'practices.reliesOn',
  'practices.callResults',
  'inbox.shortWindow.length',
  'inbox.retention.kind',
  'inbox.table.columns',
  'inbox.claim.expiry',
] as const;

/** Whether the change itself says that the service has other tables. Naming the baseline's own design does not. */
function statesTables(base: Deployment, head: Deployment): boolean {
  const edited = listInputChanges(base.profile, head.profile).flatMap(({ path, isEdit }) => (isEdit ? path : []));
  const name = head.profile.inputs.get('design')?.value;
  const namesOther = name !== undefined && edited.includes('design') && name !== nameChoice(designOf(base));
  return namesOther || tableInputs.some((path) => edited.includes(path) && isExplicit(head.profile, path));
}

const nameTables = (tables: readonly Table[]): string => joinWords(tables.map(({ label }) => `the ${label}`));

/**
 * Clauses on the tables and the longer window that the changed plan has although nobody stated them. They fail even if
 * the old ones would do, because the next change would be compared with a service that was never deployed.
 */
export function describeUndeployed(base: Deployment, head: Deployment): readonly string[] {
  const added = subtractTables(head, base, 'label');
  const [before, after] = [findWindow(base), findWindow(head)];
  const hasGrown = after?.isChosen === true && after.path === before?.path && after.seconds > before.seconds;
  return [
    ...(added.length > 0 && !statesTables(base, head) ? [nameTables(added)] : []),
    ...(hasGrown
      ? [`a window of ${printEstimate(after.seconds, 's')} instead of ${printEstimate(before.seconds, 's')}`]
      : []),
  ];
}

/** No input states the consumer's outbox. It follows from the effects. */
export const adviseDeploying = (base: Deployment, head: Deployment): string =>
  subtractTables(head, base, 'role').some(({ role }) => role === 'consumer-outbox')
    ? 'Create the outbox before you deploy this change.'
    : 'State the design and the window in the profile, and deploy what you state.';

/** Whether the baseline's plan recommends these tables, before or after its fixes. */
function isRecommended({ profile }: Deployment, head: Deployment): boolean {
  const stated = planBriefly(profile);
  return [stated, planCorrected(stated) ?? stated].some((planned) =>
    haveSame({ profile: planned.profile, key: planned.recommendation.key }, head, 'role'),
  );
}

/** Whether the new facts break the baseline's design, as a failover breaks stored offsets, and other tables replace it. */
function isOutgrown(base: Deployment, head: Deployment): boolean {
  if (subtractTables(head, base, 'role').length === 0) return false;
  const [design, context] = [designOf(base), contextOf(head.profile, evaluateProfile(head.profile).read)];
  // A unique key needs an inserted row.
  if (design.hasUniqueRow && !isCandidate(context, design)) return true;
  return summarizeProtection(assessDesignIn(head.profile, base.key)).guarantee === 'none';
}

/** A clause on the tables that the change removes. A new fact that makes them needless does not excuse that. */
export function describeRemoved(base: Deployment, head: Deployment): readonly string[] {
  const removed = subtractTables(base, head, 'role');
  if (removed.length === 0 || isRecommended(base, head) || isOutgrown(base, head)) return [];
  return [`without ${nameTables(removed)}, a duplicate that nothing else catches is applied again`];
}
