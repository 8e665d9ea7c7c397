// What configuration files showed besides their values. The gate compares it; no report or saved plan contains it.
import type { Applicability } from './input.ts';

/** A piece of text that a setting depends on. Only its hash is kept, because it can be a secret. */
export interface Excerpt {
  readonly file: string;
  readonly line: number;
  readonly digest: string;
}

/** A setting, reference or file that was not read. */
export interface UnreadTrace {
  readonly setting: string;
  readonly file: string;
  readonly line: number;
  /** The input whose deployed value is unknown because of it. */
  readonly input?: string;
  /** It is a whole file. */
  readonly isFile?: true;
  readonly onlyWhen?: Applicability;
  readonly excerpts: readonly Excerpt[];
}

export interface Evidence {
  /** The hash of each file that was examined, by name. */
  readonly files: ReadonlyMap<string, string>;
  /** Those of them that are for another environment than the selected one. */
  readonly unselected: readonly string[];
  /** Whether the files declare the queue or topic. */
  readonly hasSource: boolean;
  /** The names of all queues that the selection covers. */
  readonly queues?: readonly string[];
  /** Its keys are the Terraform module calls whose source was not read, or only in part. */
  readonly incompleteCalls?: ReadonlyMap<string, unknown>;
  readonly unread: readonly UnreadTrace[];
  /** The profile's key `from`, as written. */
  readonly paths?: readonly string[];
}

/** Inputs in which a reader records what it could not find. They correspond to no setting. */
const bookkeeping: ReadonlySet<string> = new Set([
  'practices.unknown',
  'practices.unread',
  'practices.settingsFound',
  'practices.sourceRead',
]);

export const isBookkeeping = (path: string): boolean => bookkeeping.has(path);
