import type { RuleId, ValueId } from '../../generated/ids.ts';
import { hasSecondEffect } from '../delivery/effects.ts';
import { usesOutbox } from '../delivery/relay.ts';
import type { Lookup } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/design.ts';
import type { Condition, DesignPart } from '../results/design.ts';
import type { Guarantee } from '../results/protection.ts';
import { keysAreSeparate, storeOf, writesByScript } from '../stores/index.ts';
import type { TableRole } from '../stores/store.ts';
import { consumerOutboxTable, needsConsumerOutbox } from '../tables/consumer-outbox.ts';
import { partitionedTable } from '../tables/inbox.ts';
import { outboxTable } from '../tables/outbox.ts';
import { cleanupOf, commitsWithEffect, type TableSpec } from '../tables/table.ts';
import { type Coverage, listPassages } from './coverage.ts';

export interface DesignContext {
  readonly profile: Profile;
  /** The value of a metric, or undefined when it does not apply. */
  readonly value: Lookup<number | undefined>;
  /** The paths of the inputs that the maximum delays depend on and whose values are only defaults of a system. */
  readonly assumed: readonly string[];
}

/**
 * Whether no condition rules a design out. A failed condition with `isPractice` does not, because code can be changed.
 */
export const isPossible = (conditions: readonly Condition[]): boolean =>
  conditions.every(({ holds, isPractice }) => holds !== false || isPractice === true);

/** A template for a row count, followed by the size if that is known. `rows` and `bytes` are metric ids. */
export const describeRowsAndBytes = ({ value }: DesignContext, rows: string, bytes: string): string =>
  value(bytes) === undefined ? `{${rows}}` : `{${rows}} ({${bytes}})`;

/** A verb phrase for the overhead of a plain inbox, which is the rival of every design without a table of keys. */
export function describeInbox(context: DesignContext): string {
  if (context.value('inbox.rows') === undefined) return 'add a row per message';
  const [key, bytes] = storeOf(context.profile).ttl
    ? ['keyedInboxExpiring', 'inbox.expiringPeakBytes']
    : ['keyedInbox', 'inbox.plainBytes'];
  return `store ${describeRowsAndBytes(context, 'inbox.rows', bytes)} and write {design.${key}.writesPerSecond}`;
}

/** Two metrics or inputs that may cross as `input` changes: a possible threshold. */
export interface Crossing<Id extends string = ValueId> {
  readonly input: InputPath;
  readonly larger: Id;
  readonly smaller: Id;
  /** The finding that is raised while `larger` exceeds `smaller`, with a template for each direction. */
  readonly finding?: { readonly rule: RuleId; readonly appears: string; readonly clears: string };
}

/** Formulas for some of the metrics that every design has, such as `rows`, `bytes` and `writesPerSecond`. */
export type Expressions = Readonly<Partial<Record<DesignPart, string>>>;

/** What a design and a mechanism have in common. */
interface DesignComponent {
  readonly name: string;
  /** One sentence: how it works. */
  readonly summary: string;
  /** For each cause, which duplicates still reach the effect: all, none, or those that arrive after a window. */
  readonly passes?: Coverage;
  /** Its tables, in the order in which a handler writes to them. */
  readonly tables: readonly TableSpec[];
  /** The size and load of state outside the user's databases, such as message ids that a broker retains. */
  readonly otherState?: readonly Expressions[];
  readonly conditions: (context: DesignContext) => readonly Condition[];
  /** Possible thresholds, other than those of the capacity checks. */
  readonly crossings?: (context: DesignContext) => readonly Crossing[];
  /** For a mechanism: the producer-side duplicates that remain when it is added to a design, in words. */
  readonly leaves?: string;
}

/** Something that is added to a consumer's design, usually to remove producer-side duplicates. */
export interface Mechanism extends DesignComponent {
  /** Its entry in the `parts` of a design. */
  readonly id: string;
  /** The mechanism precedes the consumer on a message's path, so it comes first in the name of a combined design. */
  readonly comesFirst?: true;
}

/** One design: what it removes, stores and requires. */
export interface Design extends DesignComponent {
  /** Identifies this variant of the design. Its metrics are `design.<key>.*`. */
  readonly key: string;
  /**
   * A shorter name for the summary's table of designs. Needed if `name` is long and the design has no table to name.
   */
  readonly briefName?: string;
  /** The family of the design, by which the records of systems and `practices.reliesOn` refer to it. */
  readonly id: DesignId;
  /** The ids of its added mechanisms and its variant, such as `outbox` and `drop-partitions`, as JSON names them. */
  readonly parts: readonly string[];
  /** The values of `--design` that can select it, in addition to its family. */
  readonly choices?: readonly string[];
  /** For a combination, the mechanisms and the design that it consists of. */
  readonly components?: readonly DesignComponent[];
  /** Formulas for the metrics that cannot be derived from `passes` and `tables`. */
  readonly figures?: Expressions;
  /** What the design does not protect, in words. */
  readonly uncovered: string;
  /** The producer-side duplicates that the design misses, in words. */
  readonly missedResends?: string;
  /** One sentence that is shown with the duplicate delays, if some of them need no window. */
  readonly delayNote?: string;
  /** The handler acknowledges before the effect, so a failure loses the message instead of causing a redelivery. */
  readonly acknowledgesFirst?: true;
  /** The effect itself absorbs duplicates, so none has to be removed. */
  readonly hasIdempotentEffect?: true;
  /** The dedup key is in the row that the effect inserts. That table is the user's, so it is not among `tables`. */
  readonly hasUniqueRow?: true;
  /** A template: its disadvantage, shown when another design is recommended. */
  readonly drawback: (context: DesignContext) => string;
  /** Why it is never recommended for a profile, although it is correct if the profile states it. */
  readonly objection?: (profile: Profile) => string | undefined;
  /** Explains why the design is recommended, or names one of the explanations that compare it with other designs. */
  readonly explain: Comparison | ((context: DesignContext, design: Design) => Rationale);
  /** The design's guarantee, if that is weaker than `passes` implies. */
  readonly guarantee?: (profile: Profile) => Guarantee | undefined;
  /**
   * Whether the design assumes that the producer is idempotent, and lists that as an undecided condition instead of
   * adding the idempotent producer as a mechanism.
   */
  readonly assumesIdempotence?: (profile: Profile) => boolean;
  /** The id of a mechanism that the profile says is in use, and that stays even if no duplicate of its kind is counted. */
  readonly statedPart?: (profile: Profile) => string | undefined;
  /** Whether the design is a candidate for a profile. By default, it always is. */
  readonly combinesWhen?: (context: DesignContext) => boolean;
}

/** The table in which a design records each message, if it has one. */
export const findKeyTable = ({ tables }: Design): TableSpec | undefined =>
  tables.find(({ role }) => role !== 'offsets' && role !== 'outbox');

/** Whether a design expires the keys of its inbox or dedup table by dropping time partitions. */
export const dropsKeyPartitions = (profile: Profile, { tables }: Design): boolean =>
  tables.some(
    (table) => ['keys', 'dedup-table'].includes(table.role) && cleanupOf(profile, table) === 'drop-partitions',
  );

export const hasTable = ({ tables }: Design, wanted: TableRole): boolean => tables.some(({ role }) => role === wanted);

export const hasPartitionedInbox = ({ tables }: Design): boolean => tables.includes(partitionedTable);

/** Whether a design is an inbox whose keys are deleted or expire one by one. */
export const isPlainInbox = (design: Design): boolean => hasTable(design, 'keys') && !hasPartitionedInbox(design);

/** Whether `inbox.window` sets the retention of one of the design's tables. */
export const usesWindow = ({ tables }: Design): boolean =>
  tables.some(({ bindings }) => bindings['window'] === 'window.requested');

/** Whether the design detects some duplicates only within the window whose length is the given metric. */
export const reliesOnWindow = ({ passes }: Design, metric: string): boolean =>
  passes !== undefined && listPassages(passes).some((each) => typeof each === 'object' && each.within.includes(metric));

/** Whether every duplicate reaches the effect, and no reconciliation undoes it later. */
export const ignoresDuplicates = ({ passes, guarantee }: Design): boolean =>
  passes !== undefined && guarantee === undefined && listPassages(passes).every((each) => each === 'all');

/** Whether the design needs its keys to commit with the effect, and the dedup store cannot do that. */
export const hasSeparateKeys = (profile: Profile, design: Design): boolean =>
  (hasTable(design, 'keys') || hasTable(design, 'dedup-table')) && keysAreSeparate(profile);

/** Whether the transaction of the write learns that an event is new. An upsert writes a duplicate again instead. */
export const recognizesNewEvents = (design: Design): boolean =>
  design.hasUniqueRow === true || hasTable(design, 'keys') || hasTable(design, 'offsets');

/** The consumer's own outbox, if the handler records a later call in it under this design. */
export const listConsumerOutbox = (profile: Profile, design: Design): readonly TableSpec[] =>
  needsConsumerOutbox(profile) && recognizesNewEvents(design) ? [consumerOutboxTable] : [];

/** The tables of a design, with the consumer's outbox and the producer's, which exists whatever the consumer does. */
export const listTables = (profile: Profile, design: Design): readonly TableSpec[] => [
  ...design.tables,
  ...listConsumerOutbox(profile, design),
  ...(usesOutbox(profile) && !hasTable(design, 'outbox') ? [outboxTable] : []),
];

/** Whether a design commits its state with the effects, so that one transaction can take several messages. */
export const sharesTransaction = (profile: Profile, { tables }: Design): boolean =>
  tables.some(
    (table) =>
      table.role === 'offsets' || (commitsWithEffect(profile, table) && table.steps(profile).includes('insert-key')),
  );

/** Whether a design stores offsets in a script with the effect, and so takes one message at a time. */
export const scriptsOffsets = (profile: Profile, design: Design): boolean =>
  hasTable(design, 'offsets') && writesByScript(profile);

/** Describes everything that a design does not protect, including the producer-side duplicates that it misses. */
export const describeUncovered = ({ missedResends = 'none', uncovered }: Design): string =>
  missedResends === 'none' ? uncovered : `${missedResends}; ${uncovered}`;

/** Why a design is recommended. The texts are templates. */
export interface Rationale {
  /** What the handler does. Absent if that follows from the design's tables. */
  readonly instructions?: string | readonly string[];
  /** A reason for the "Why" section of the summary that its table of designs does not show. */
  readonly reason?: string | undefined;
  /** The full list of reasons. One is omitted if the plan lacks a metric that it quotes. */
  readonly reasons: readonly string[];
  readonly uncovered: readonly string[];
}

/**
 * The name of a rationale that compares a design with others. Writing one needs the ranking of all designs, which this
 * folder cannot import, so `plan/rationale.ts` writes it.
 */
export type Comparison = 'inbox' | 'offsets' | 'provider-key' | 'reconciliation';

/** The risk from effects that the profile does not state, in words that fit a handler with one effect or with two. */
export const describeOtherEffects = (
  profile: Profile,
  ofOne = 'Anything else the handler does, such as calls, messages and counters.',
): string => (hasSecondEffect(profile) ? 'Any further call or message of the handler.' : ofOne);

/** The text if the condition is true, for spreading into a list. */
export const when = (condition: boolean, text: string): readonly string[] => (condition ? [text] : []);

/** Caches the result of `compute` for each design. That is safe because the values of a context never change. */
export function oncePerDesign<Result, Context extends DesignContext = DesignContext>(
  compute: (context: Context, design: Design) => Result,
): (context: Context, design: Design) => Result {
  // Only the last context is kept, because sampling creates thousands.
  let last: Context | undefined;
  let results = new Map<Design, Result>();
  return (context, design) => {
    // Not `clear()`: V8 links a cleared table to its successor, and then keeps them all until a full collection.
    if (context !== last) results = new Map();
    last = context;
    const result = results.get(design) ?? compute(context, design);
    if (context === last) results.set(design, result);
    return result;
  };
}

/**
 * The name of a design when it is compared with the recommended one. A component of the recommended design gets the
 * suffix "alone", so that the report does not appear to reject something that it recommends.
 */
export const nameAlternative = (recommended: Pick<Design, 'name'>, { name }: Pick<Design, 'name'>): string =>
  name !== recommended.name && recommended.name.split(' + ').includes(name) ? `${name} alone` : name;

/** The tables of a design without the outbox, which belongs to the producer and is reported separately. */
export const listOwnTables = ({ tables }: Design): readonly TableSpec[] =>
  tables.filter(({ role }) => role !== 'outbox');

/** All that the consumer stores under a design. */
export const listConsumerTables = (profile: Profile, design: Design): readonly TableSpec[] => [
  ...listOwnTables(design),
  ...listConsumerOutbox(profile, design),
];

export const haveSameTables = (one: Design, other: Design): boolean =>
  [one, other]
    .map((design) => listOwnTables(design).map(({ key }) => key))
    .every((keys, _index, [first]) => keys.join() === first?.join());
