import type { RuleId, ValueId } from '../../generated/ids.ts';
import { usesOutbox } from '../delivery/relay.ts';
import type { Lookup } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';
import type { Condition, DesignPart } from '../results/design.ts';
import type { Guarantee } from '../results/plan.ts';
import { keysAreSeparate } from '../stores/index.ts';
import type { TableRole } from '../stores/store.ts';
import { outboxTable } from '../tables/outbox.ts';
import { cleanupOf, commitsWithEffect, type TableSpec } from '../tables/table.ts';
import { type Coverage, listPassages } from './coverage.ts';

export interface DesignContext {
  readonly profile: Profile;
  /** The value of a metric, or undefined when it does not apply. */
  readonly value: Lookup<number | undefined>;
  /** The system defaults that the maximum delays depend on. */
  readonly assumed: readonly string[];
}

/** A wrong practice can be corrected, so it does not rule a design out. */
export const isPossible = (conditions: readonly Condition[]): boolean =>
  conditions.every(({ holds, isPractice }) => holds !== false || isPractice === true);

export const rowsAndBytes = ({ value }: DesignContext, rows: string, bytes: string): string =>
  value(bytes) === undefined ? `{${rows}}` : `{${rows}} ({${bytes}})`;

/** Two metrics or inputs that may cross as `input` changes: a possible threshold. */
export interface Crossing<Id extends string = ValueId> {
  readonly input: InputPath;
  readonly larger: Id;
  readonly smaller: Id;
  /** The finding that is raised while `larger` exceeds `smaller`, with a template for each direction. */
  readonly finding?: { readonly rule: RuleId; readonly appears: string; readonly clears: string };
}

export type Expressions = Readonly<Partial<Record<DesignPart, string>>>;

/** What a design and a mechanism have in common. */
interface Described {
  readonly name: string;
  /** One sentence: how it works. */
  readonly summary: string;
  /** The duplicates that it lets through to the effect. */
  readonly passes?: Coverage;
  /** Its tables, in the order in which a handler writes to them. */
  readonly tables: readonly TableSpec[];
  /** State outside the user's databases, such as ids in a broker. */
  readonly otherState?: readonly Expressions[];
  /** Where the state is, and for how long, in words. */
  readonly where: string;
  readonly window: string;
  readonly conditions: (context: DesignContext) => readonly Condition[];
  /** Possible thresholds, other than those of the capacity checks. */
  readonly crossings?: (context: DesignContext) => readonly Crossing[];
  /** The producer-side duplicates that remain when it is added to a design, in words. */
  readonly leaves?: string;
}

/** Something that is added to a consumer's design, usually to remove producer-side duplicates. */
export interface Mechanism extends Described {
  /** Its entry in the `parts` of a design. */
  readonly id: string;
  /** It comes before the consumer, so it is named first. */
  readonly comesFirst?: true;
}

/** One design: what it removes, stores and requires. */
export interface Design extends Described {
  /** Unique. Its metrics are `design.<key>.*`. */
  readonly key: string;
  /** For the comparison, if it has no table to be named after and its name is long. */
  readonly briefName?: string;
  /** Its family and its parts, as JSON documents give them. */
  readonly id: DesignId;
  readonly parts: readonly string[];
  /** The values of `--design` that can select it, in addition to its family. */
  readonly choices?: readonly string[];
  /** For a combination, the mechanisms and the design that it consists of. */
  readonly components?: readonly Described[];
  /** Expressions for what does not follow from its coverage and tables. */
  readonly figures?: Expressions;
  /** What it protects, what it does not, and the producer-side duplicates that it misses, in words. */
  readonly covers: string;
  readonly uncovered: string;
  readonly missedResends?: string;
  /** One sentence that is shown with the duplicate delays, if some of them need no window. */
  readonly delayNote?: string;
  /** What its handler does, if it has no tables to derive that from. By default, it applies and then acknowledges. */
  readonly handlerSteps?: readonly string[];
  /** It acknowledges before the effect, so a message is lost where it would be redelivered. */
  readonly acknowledgesFirst?: true;
  /** The effect itself absorbs duplicates, so none has to be removed. */
  readonly hasIdempotentEffect?: true;
  /** The dedup key is in the row that the effect inserts. That table is the user's, so it is not among `tables`. */
  readonly hasUniqueRow?: true;
  /** A template: its disadvantage, shown when another design is recommended. */
  readonly drawback: (context: DesignContext) => string;
  /** Why it is never recommended for a profile, although it is correct if the profile states it. */
  readonly objection?: (profile: Profile) => string | undefined;
  /** Why it is recommended. */
  readonly explain: Comparison | ((context: DesignContext, design: Design) => Rationale);
  /** Its guarantee, where that is weaker than its coverage implies. */
  readonly guarantee?: (profile: Profile) => Guarantee | undefined;
  /** Whether an open condition of it, and not a part, deals with producer retries. */
  readonly assumesIdempotence?: (profile: Profile) => boolean;
  /** Price does not overturn it, because its cheaper variant protects less. */
  readonly ignoresPrice?: boolean;
  /** Whether it is a candidate for a profile. By default, always. */
  readonly combinesWhen?: (context: DesignContext) => boolean;
}

/** The table in which a design records each message, if it has one. */
export const findKeyTable = ({ tables }: Design): TableSpec | undefined =>
  tables.find(({ role }) => role !== 'offsets' && role !== 'outbox');

/** Whether its keys expire with time partitions, in an inbox or in a dedup table. */
export const dropsKeyPartitions = (profile: Profile, { tables }: Design): boolean =>
  tables.some(
    (table) => ['keys', 'dedup-table'].includes(table.role) && cleanupOf(profile, table) === 'drop-partitions',
  );

export const hasTable = ({ tables }: Design, wanted: TableRole): boolean => tables.some(({ role }) => role === wanted);

/** Whether `inbox.window` is the retention of one of its tables. */
export const usesWindow = ({ tables }: Design): boolean =>
  tables.some(({ bindings }) => bindings['window'] === 'window.requested');

/** Whether it detects any duplicates within the window that this metric gives. */
export const reliesOnWindow = ({ passes }: Design, metric: string): boolean =>
  passes !== undefined && listPassages(passes).some((each) => typeof each === 'object' && each.within.includes(metric));

/** Whether every duplicate reaches the effect, and nothing makes up for that later. */
export const ignoresDuplicates = ({ passes, guarantee }: Design): boolean =>
  passes !== undefined && guarantee === undefined && listPassages(passes).every((each) => each === 'all');

/** Whether the design needs its keys to commit with the effect, and the dedup store cannot do that. */
export const hasSeparateKeys = (profile: Profile, design: Design): boolean =>
  (hasTable(design, 'keys') || hasTable(design, 'dedup-table')) && keysAreSeparate(profile);

/** The tables of a design, and the producer's outbox, which exists whatever the consumer does. */
export const listTables = (profile: Profile, design: Design): readonly TableSpec[] =>
  usesOutbox(profile) && !hasTable(design, 'outbox') ? [...design.tables, outboxTable] : design.tables;

/** Whether a design commits its state with the effects, so that one transaction can take several messages. */
export const sharesTransaction = (profile: Profile, { tables }: Design): boolean =>
  tables.some(
    (table) =>
      table.role === 'offsets' || (commitsWithEffect(profile, table) && table.steps(profile).includes('insert-key')),
  );

export const uncoveredBy = ({ missedResends = 'none', uncovered }: Design): string =>
  missedResends === 'none' ? uncovered : `${missedResends}; ${uncovered}`;

/** Why a design is recommended. The texts are templates, see `Finding`. */
export interface Rationale {
  /** What to do, in one step or in several. */
  readonly headline: string | readonly string[];
  /** What "Why" in the summary cannot take from the rows of the comparison. */
  readonly reason?: string | undefined;
  /** A reason is left out if the plan lacks one of its numbers. */
  readonly reasons: readonly string[];
  /** The deciding metrics and inputs, the most important first. */
  readonly decidedBy: readonly string[];
  readonly uncovered: readonly string[];
}

/**
 * A rationale that weighs a design against others. That takes the ranking, which is built on the designs, so a design
 * only names it, and `plan/rationale.ts` writes it.
 */
export type Comparison = 'inbox' | 'offsets' | 'provider-key' | 'reconciliation';

export const otherEffects = 'Anything else the handler does, such as calls, messages and counters.';

/** The text if the condition is true, for spreading into a list. */
export const when = (condition: boolean, text: string): readonly string[] => (condition ? [text] : []);

/** Keeps the result for each context and design. The values of a context never change. */
export function oncePerDesign<Result, Context extends DesignContext = DesignContext>(
  compute: (context: Context, design: Design) => Result,
): (context: Context, design: Design) => Result {
  // Only the last context is kept, because sampling creates thousands.
  let last: Context | undefined;
  const results = new Map<Design, Result>();
  return (context, design) => {
    if (context !== last) results.clear();
    last = context;
    const result = results.get(design) ?? compute(context, design);
    if (context === last) results.set(design, result);
    return result;
  };
}

/** A part of the recommended design would seem to be rejected under its plain name. */
export const nameBeside = (recommended: Pick<Design, 'name'>, { name }: Pick<Design, 'name'>): string =>
  name !== recommended.name && recommended.name.split(' + ').includes(name) ? `${name} alone` : name;

/** The outbox is the producer's, whatever the consumer does, so it always has a row of its own. */
export const listOwnTables = ({ tables }: Design): readonly TableSpec[] =>
  tables.filter(({ role }) => role !== 'outbox');

export const haveSameTables = (one: Design, other: Design): boolean =>
  [one, other]
    .map((design) => listOwnTables(design).map(({ key }) => key))
    .every((keys, _index, [first]) => keys.join() === first?.join());
