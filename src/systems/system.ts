import type {
  Applicability,
  ClientCommit,
  CommitRule,
  Cost,
  DedupWindow,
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

export type { Cost, DedupWindow, DesignId, Fact, Hops, Role } from '../model/inputs.ts';

/** What a system fills in where it stands in a role and the profile does not say. */
export interface DefaultValue {
  readonly path: InputPath;
  /** As a person would write it in a profile: `2 min`, `log`, `true`, `[0 s, 1 min]`. */
  readonly value: string;
  /** Id of the fact it follows from. */
  readonly fact: string;
  /** For a default of one variant of the system: what the profile has to state. It replaces an earlier default of its input. */
  readonly onlyWhen?: Applicability;
  /** Applies only if the profile states one of these inputs, with any value. */
  readonly onlyWith?: readonly InputPath[];
  /** An input that sets the same thing in another way, and so replaces the default. A switch must be on. */
  readonly unless?: InputPath;
  /** If the profile states this duration, the default is half of it. */
  readonly halfOf?: InputPath;
  /**
   * If the profile limits the retries, the default is the sum of their waits. These are the coefficients of the wait
   * before retry n, in seconds, for n⁰, n¹ and so on. The first retry has n = 0.
   */
  readonly retryWaits?: readonly number[];
}

/** A value whose published defaults disagree: nothing is filled in, and the profile has to state it. */
export interface UnsettledDefault {
  readonly path: InputPath;
  readonly values: readonly string[];
  readonly fact: string;
}

/** A published bound: a window's default, minimum or maximum, a quota, a cap. */
export interface Limit {
  readonly name: string;
  readonly value: string;
  readonly fact: string;
}

export interface System extends Pick<
  NamedSystem,
  'clientOf' | 'shardQuota' | 'substitutes' | 'rowId' | 'unchecked' | 'reading'
> {
  /** Stable and in kebab-case. */
  readonly id: string;
  readonly name: string;
  /** One sentence: what it does about duplicates. */
  readonly summary: string;
  readonly roles: readonly Role[];
  readonly hops: Hops;
  /** Where the guarantee ends. */
  readonly boundary: string;
  readonly defaults: Readonly<Partial<Record<Role, readonly DefaultValue[]>>>;
  readonly unsettled?: readonly UnsettledDefault[];
  readonly limits: readonly Limit[];
  readonly costs: readonly Cost[];
  readonly window?: DedupWindow;
  readonly designs: readonly DesignId[];
  /** At most three that every summary prints, the most important first. */
  readonly requires?: readonly SystemRequirement[];
  /** Of a client that reads a log: the commit rules that it has. */
  readonly commits?: Readonly<Partial<Record<CommitRule, ClientCommit>>>;
  /** The client has no heartbeat thread, so its session timeout spans the handler. */
  readonly heartbeatsBetweenMessages?: true;
  readonly guesses?: NonNullable<NamedSystem['guesses']>;
  /** Of an effect that appends: how to write by key instead, as a sentence. */
  readonly upsert?: string;
  readonly ids?: MessageIds;
  /** Only the model reads them. They are in no report. */
  readonly traits?: readonly Trait[];
  readonly facts: readonly Fact[];
}

/** Facts of one grade and one source. */
export interface FactGroup extends Omit<Fact, 'id' | 'text'> {
  /** By the id of the fact. */
  readonly texts: Readonly<Record<string, string>>;
}

export const listFacts = (groups: readonly FactGroup[]): readonly Fact[] =>
  groups.flatMap(({ texts, ...evidence }) => Object.entries(texts).map(([id, text]) => ({ id, text, ...evidence })));

/** The options whose values need a conversion, which is in options.ts. */
export const convertedOptions = [
  'auto-ack',
  'delivery-attempts',
  'function-timeout',
  'webhook-retries',
  'queue-item-failures',
  'stream-item-failures',
] as const;

export type ConvertedOption = (typeof convertedOptions)[number];

export type Option = ConvertedOption | (Pick<Setting, 'names' | 'measure' | 'zero'> & { readonly input: InputPath });

/** A system as a file in `data` declares it. */
export interface SystemRecord extends Omit<System, 'facts'> {
  readonly facts: readonly FactGroup[];
  /** The systems of a family list each other's settings tables. The default is the id. */
  readonly family?: string;
  /** The broker that it runs on, if that is neither its `clientOf` nor its family. */
  readonly broker?: string;
  /** The other brokers that its messages can pass through, whose settings then apply. `queue` or `log` is any of that kind. */
  readonly deliversTo?: readonly string[];
  /** The names that advice uses for inputs. `--set` accepts them too. */
  readonly settingNames?: Readonly<Partial<Record<InputPath, NativeSetting>>>;
  /** Other names for `--set`: they need a conversion, or advice describes them in words because clients differ. */
  readonly options?: readonly Option[];
  /** Replaces the description where the system is the source, if it is another product in that role. */
  readonly asSource?: Pick<
    System,
    'name' | 'summary' | 'boundary' | 'hops' | 'limits' | 'costs' | 'window' | 'designs' | 'ids'
  >;
}
