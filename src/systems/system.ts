// The types of the built-in catalogue of systems: brokers, clients, databases and APIs.
import type {
  ClientCommit,
  CommitRule,
  Cost,
  DedupWindow,
  DefaultValue,
  DesignId,
  Fact,
  Hops,
  InputPath,
  MessageIds,
  NamedSystem,
  NativeSetting,
  Role,
  SystemRequirement,
  Trait,
} from '../model/inputs.ts';
import type { Setting } from './setting.ts';

export type { Cost, DedupWindow, DefaultValue, DesignId, Fact, Hops, Role } from '../model/inputs.ts';

/** An input whose published defaults disagree. No default is supplied, so the profile has to state a value. */
export interface UnsettledDefault {
  readonly path: InputPath;
  readonly values: readonly string[];
  readonly fact: string;
}

/** A published limit, such as a quota or the default, minimum or maximum of a dedup window. */
export interface Limit {
  readonly name: string;
  readonly value: string;
  readonly fact: string;
}

/** A catalogue entry. The fields that it takes from `NamedSystem` are documented there. */
export interface System extends Pick<
  NamedSystem,
  'clientOf' | 'shardQuota' | 'substitutes' | 'rowId' | 'unchecked' | 'reading'
> {
  /** Stable and in kebab-case. */
  readonly id: string;
  readonly name: string;
  /** One sentence on how the system handles duplicates. */
  readonly summary: string;
  /** The places that the system can take in a pipeline: producer, source or target of the effect. */
  readonly roles: readonly Role[];
  /** Whether the system removes duplicates on the producer side, on the consumer side and in the effect. */
  readonly hops: Hops;
  /** Describes what the system's deduplication guarantee does not cover. */
  readonly boundary: string;
  readonly defaults: Readonly<Partial<Record<Role, readonly DefaultValue[]>>>;
  readonly unsettled?: readonly UnsettledDefault[];
  readonly limits: readonly Limit[];
  /** Published overheads, such as the throughput that transactions cost. */
  readonly costs: readonly Cost[];
  readonly window?: DedupWindow;
  /** The dedup designs that the system supports. */
  readonly designs: readonly DesignId[];
  /**
   * The instructions for using the system safely, most important first. At most three may be sentences that every plan
   * summary prints; the others name a setting or apply only to some profiles.
   */
  readonly requires?: readonly SystemRequirement[];
  /** For a log client, the triggers on which it can commit offsets, such as a timer or each record. */
  readonly commits?: Readonly<Partial<Record<CommitRule, ClientCommit>>>;
  /** The client has no heartbeat thread, so a handler must finish within the session timeout. */
  readonly heartbeatsBetweenMessages?: true;
  /** The inputs whose defaults are our assumptions, because the vendor publishes no value. */
  readonly guesses?: NonNullable<NamedSystem['guesses']>;
  /** For a system whose writes append by default, a sentence on how to write by key instead. */
  readonly upsert?: string;
  /** Which of a source's message ids is a usable dedup key, and which only looks like one. */
  readonly ids?: MessageIds;
  /** Flags that the planner tests instead of system ids, such as `kafka-protocol`. Reports do not print them. */
  readonly traits?: readonly Trait[];
  /** Statements about the system with their sources. Defaults, limits and costs cite them by id. */
  readonly facts: readonly Fact[];
}

/** Facts that share a source and an evidence grade, such as `official` or `measured`. */
export interface FactGroup extends Omit<Fact, 'id' | 'text'> {
  /** The text of each fact, by its id. */
  readonly texts: Readonly<Record<string, string>>;
}

export const listFacts = (groups: readonly FactGroup[]): readonly Fact[] =>
  groups.flatMap(({ texts, ...evidence }) => Object.entries(texts).map(([id, text]) => ({ id, text, ...evidence })));

/** The ids of the `--set` options whose values must be converted. `options.ts` has the conversions. */
export const convertedOptions = [
  'auto-ack',
  'delivery-attempts',
  'function-timeout',
  'webhook-retries',
  'queue-item-failures',
  'stream-item-failures',
] as const;

export type ConvertedOption = (typeof convertedOptions)[number];

/** A system's own setting that `--set` accepts: the id of a conversion, or a direct mapping to an input. */
export type Option = ConvertedOption | (Pick<Setting, 'names' | 'measure' | 'zero'> & { readonly input: InputPath });

/** A system as it is declared in a YAML file in `data`. */
export interface SystemRecord extends Omit<System, 'facts'> {
  readonly facts: readonly FactGroup[];
  /** Groups related systems, such as the Kafka clients, whose settings are listed together. Default: the id. */
  readonly family?: string;
  /** The broker that the system runs on, if that is neither its `clientOf` nor its family. */
  readonly broker?: string;
  /**
   * Other brokers that the system can deliver into, whose settings then apply. The values `queue` and `log` match any
   * broker of that kind.
   */
  readonly deliversTo?: readonly string[];
  /** The system's own setting name for each input. Advice uses these names, and `--set` accepts them. */
  readonly settingNames?: Readonly<Partial<Record<InputPath, NativeSetting>>>;
  /**
   * Further settings that `--set` accepts. They are not in `settingNames` because their values need a conversion, or
   * because their names differ between clients.
   */
  readonly options?: readonly Option[];
  /** Replaces these fields if the system is the source. For example, `stripe` then means its webhooks, not its API. */
  readonly asSource?: Pick<
    System,
    'name' | 'summary' | 'boundary' | 'hops' | 'limits' | 'costs' | 'window' | 'designs' | 'ids'
  >;
}
