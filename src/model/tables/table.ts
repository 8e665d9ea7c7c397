import type { Declarations } from '../formula/figure.ts';
import type { InputPath } from '../inputs/index.ts';
import { choice, type Intermediate, isOpen, type Profile, type TableSection } from '../inputs/profile.ts';
import type { CleanupMethod, Layout } from '../schema/layout.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import type { Store, TableRole } from '../stores/store.ts';
import { isUncleaned } from './uncleaned.ts';

/** What a handler or relay can do for each message to a table of each role. `ddl` must print every one of them. */
export interface RoleSteps {
  readonly keys: 'insert-key' | 'claim-key' | 'complete-claim';
  readonly 'dedup-table': 'insert-key';
  readonly offsets: 'advance-offset';
  readonly 'call-results': 'record-call' | 'store-result';
  readonly claims: 'claim-key' | 'complete-claim';
  readonly outbox: 'write-event' | 'lease-event' | 'mark-event';
  readonly 'consumer-outbox': RoleSteps['outbox'];
}

export type Step = RoleSteps[TableRole];

/** The kind of write that each step is. */
export const stepWrites: Readonly<Record<Step, 'insert' | 'update'>> = {
  'advance-offset': 'update',
  'insert-key': 'insert',
  'claim-key': 'insert',
  'complete-claim': 'update',
  'record-call': 'insert',
  'store-result': 'update',
  'write-event': 'insert',
  'lease-event': 'update',
  'mark-event': 'update',
};

/** A table in one profile and store. */
export interface TableContext {
  readonly profile: Profile;
  readonly store: Store;
  readonly section: TableSection;
  readonly cleanup: CleanupMethod;
  /** In seconds. NaN without partitions, or if a formula gives the length. */
  readonly partitionLength: number;
  readonly steps: readonly Step[];
}

/** A table of a design. Its size, checks, cost, reports and SQL all follow from this declaration. */
export type TableSpec = TableFields & { readonly [Role in TableRole]: RoleFields<Role> }[TableRole];

/** Limits the steps of a table to those of its role. */
interface RoleFields<Role extends TableRole> {
  readonly role: Role;
  readonly steps: (profile: Profile) => readonly RoleSteps[Role][];
}

interface TableFields {
  /** The prefix of its metric ids. */
  readonly key: string;
  /** A second prefix, of the metrics that are declared for this table alone. */
  readonly otherPrefix?: string;
  /** The ids of the shared `table.*` formulas that are not `<key>.<name>`, by name. */
  readonly ids?: Readonly<Record<string, string>>;
  /** Its name in SQL. */
  readonly name: string;
  readonly label: string;
  readonly role: TableRole;
  /** The inputs that the functions below read, other than the store, key, columns, indexes and cleanup method. */
  readonly from: readonly InputPath[];
  readonly cleanup: (profile: Profile, store: Store) => CleanupMethod;
  /** Computes the length of a time partition, in seconds. Its own `from` lists the inputs that only it reads. */
  readonly partitionLength?: Intermediate;
  readonly steps: (profile: Profile) => readonly Step[];
  readonly layOut: (context: TableContext) => Layout;
  /**
   * Maps a name in the shared `table.*` formulas to the metric or input that supplies it for this table, such as
   * `window` to `window.requested`. Most tables bind `window` and `insertsPerSecond`.
   */
  readonly bindings: Readonly<Record<string, string>>;
  /** Further `table.*` formulas that apply only to this table. */
  readonly figures?: Declarations;
  /** Designs are compared by its size just before cleanup instead of its steady state. */
  readonly isComparedAtPeak?: true;
  /** Whether the table can exist in a profile. If not, its row size is not computed but copied from the inbox. */
  readonly appliesTo?: (profile: Profile) => boolean;
  /** No comparison needs the table where it cannot exist, so it then has no metrics. */
  readonly isOptional?: true;
}

export const sectionOf = ({ role }: TableSpec): TableSection => (role === 'outbox' ? 'outbox' : 'inbox');

export const cleanupOf = (profile: Profile, table: TableSpec): CleanupMethod =>
  table.cleanup(profile, storeOf(profile, sectionOf(table)));

/**
 * Resolves the cleanup method, partition length and steps of a table in a store.
 * @param store a store other than the profile's, for `ddl --for` and `measure --store`
 */
export function placeTable(
  profile: Profile,
  table: TableSpec,
  store = storeOf(profile, sectionOf(table)),
): TableContext {
  const wanted = table.cleanup(profile, store);
  const isForeign = store !== storeOf(profile, sectionOf(table));
  const isMissing = wanted === 'ttl' ? store.ttl === undefined : wanted === 'drop-partitions' && !store.timePartitions;
  const method = isForeign && isMissing ? chooseRowCleanup(profile, store) : wanted;
  // Without a cleanup job the method is `never`. A partitioned table keeps its method, which also decides its layout.
  const cleanup = method !== 'drop-partitions' && isUncleaned(profile, table.role) ? 'never' : method;
  const length = cleanup === 'drop-partitions' ? table.partitionLength?.value(profile) : undefined;
  const steps = table.steps(profile);
  return { profile, store, section: sectionOf(table), cleanup, partitionLength: length ?? Number.NaN, steps };
}

/** Whether the last write to a table commits with the effect: its offset, its key or the completion of its claim. */
export const commitsWithEffect = (profile: Profile, { role }: TableSpec): boolean =>
  role === 'offsets' || ((role === 'keys' || role === 'dedup-table') && !keysAreSeparate(profile));

/** Whether a table is written only once per message, in the transaction of the effect. */
export const addsNoCommit = (profile: Profile, table: TableSpec): boolean =>
  commitsWithEffect(profile, table) && table.steps(profile).length === 1;

/** Removal row by row: by TTL where the store has one, unless the profile asks for deletes. */
export function chooseRowCleanup(profile: Profile, { ttl }: Store, section: TableSection = 'inbox'): CleanupMethod {
  if (ttl === undefined) return 'delete';
  const path = `${section}.retention.kind` as const;
  return choice(profile, path) === 'delete' && !isOpen(profile, path) ? 'delete' : 'ttl';
}
