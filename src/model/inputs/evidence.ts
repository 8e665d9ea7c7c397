// What was learned from a service's configuration files besides input values, such as hashes and unreadable settings.
// The comparison with a baseline uses it to detect edits. Reports show only its `scope`.
import type { Applicability } from './input.ts';

/** A piece of text that a setting depends on. Only its hash is kept, because it can be a secret. */
export interface Excerpt {
  readonly file: string;
  readonly line: number;
  readonly digest: string;
  /** The name of an argument, such as `create_dlq`, without which the setting does not exist. */
  readonly switch?: string;
}

/** A setting, reference or file that was not read. */
export interface UnreadTrace {
  readonly setting: string;
  readonly file: string;
  readonly line: number;
  /** The input whose deployed value is unknown because of it. */
  readonly input?: string;
  /** Set if a whole file was not read. */
  readonly isFile?: true;
  /** If set, the setting matters only while a choice input has one of the given values. */
  readonly onlyWhen?: Applicability;
  readonly excerpts: readonly Excerpt[];
}

/** A value in a filter, in the JSON syntax that SNS, EventBridge and Lambda share. */
export type FilterValue = string | number | boolean | null | readonly FilterValue[] | ReadonlyMap<string, FilterValue>;

/** The messages that a subscription, binding or consumer takes. */
export interface MessageFilter {
  /** The topic or exchange. */
  readonly origin: string;
  /** A pattern of routing keys, in which `#` matches all. */
  readonly key: string;
  /** By attribute, the values of which a message must have one. */
  readonly conditions: ReadonlyMap<string, FilterValue>;
}

/** A part of a text that only a deployment knows: the variables and functions that yield it, and their constants. */
export interface UnknownPart {
  readonly expression: string;
  readonly constants: readonly string[];
}

/** The parts of a queue's name in its broker. Two known parts are never adjacent. */
export type QueueName = readonly (string | UnknownPart)[];

/** A resource or setting on the route of a message. Only `setting` and `fault` are safe to print. */
export interface RouteStep extends Pick<UnreadTrace, 'setting' | 'file' | 'line' | 'excerpts'> {
  /**
   * - `feed`: a subscription, event rule or binding that delivers to the queue.
   * - `permission`: the access policy that allows it to.
   * - `undelivered`: the queue for what a subscription cannot deliver.
   * - `consumer`: the event source of the plan. `reader`: any consumer of the queue.
   * - `evaluated`: a resource whose effect is known, such as a policy.
   */
  readonly role: 'feed' | 'permission' | 'undelivered' | 'consumer' | 'reader' | 'dead letters' | 'evaluated';
  readonly filter?: MessageFilter;
  /** How it loses messages, as a clause. */
  readonly fault?: string;
  readonly name?: QueueName;
}

/** One key of a resource on the route, or of a client. Its value is kept only as hashes. */
export interface RouteArgument extends Pick<UnreadTrace, 'setting' | 'file' | 'line' | 'excerpts'> {
  /** The same in every spelling of the key. */
  readonly key: string;
  /** The same wherever the value is defined, for example in a variable. */
  readonly digest: string;
  /** A plan or a rule of the gate takes the value into account. */
  readonly isJudged: boolean;
  /** Every resource of its kind has it, so only a change of its value is an edit. */
  readonly isImplicit?: true;
}

/** The whole text of a resource on the route, or of a client's settings, except for harmless keys. */
export interface RouteResource extends Pick<UnreadTrace, 'setting' | 'file' | 'line'> {
  /** Its type and its role on the route. */
  readonly kind: string;
  /** Tells resources of one kind apart. */
  readonly label: string;
  readonly arguments: readonly RouteArgument[];
}

/** What the files showed of a service. The names are safe to print. */
export interface Scope {
  readonly source?: string;
  readonly consumer?: string;
  readonly deadLetters?: string;
  readonly environment?: string;
  /** The numbers of settings whose value the plan took from the files, and from their products' defaults. */
  readonly read: number;
  readonly defaults: number;
}

export interface Evidence {
  /** The hash of each file that was examined, by name. */
  readonly files: ReadonlyMap<string, string>;
  /** The names of the examined files that belong to an environment other than the selected one. */
  readonly unselected: readonly string[];
  /** Whether the files declare the queue or topic. */
  readonly hasSource: boolean;
  /** The names of the queues in the files, or of those that the user selected with `PATH#NAME`. */
  readonly queues?: readonly string[];
  /** Its keys are the Terraform module calls whose source was not read, or only in part. */
  readonly incompleteCalls?: ReadonlyMap<string, unknown>;
  readonly unread: readonly UnreadTrace[];
  readonly route?: readonly RouteStep[];
  /** A function, because only a comparison with a baseline needs to evaluate every resource. */
  readonly listResources?: () => readonly RouteResource[];
  /** The names of all queues in the files. */
  readonly declared?: readonly QueueName[];
  readonly scope?: Scope;
  /** The paths of the configuration files, as written under `from` in the profile. */
  readonly paths?: readonly string[];
}

export type FileHashes = Pick<Evidence, 'files' | 'unselected'>;

/** Inputs in which the configuration reader records what it did or did not find. They correspond to no setting. */
const bookkeeping: ReadonlySet<string> = new Set([
  'practices.unknown',
  'practices.unread',
  'practices.settingsFound',
  'practices.sourceRead',
]);

export const isBookkeeping = (path: string): boolean => bookkeeping.has(path);
