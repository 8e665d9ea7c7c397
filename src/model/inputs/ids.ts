import type { ValueId } from '../../generated/ids.ts';
import { inputAt, type InputPath } from './index.ts';

/**
 * An id to look up. A literal must be one of `Known`, so a typo fails to compile. A string that is known only at run
 * time, such as a name in a user's budget, is accepted, and the lookup may find nothing.
 */
export type Checked<Id extends string, Known extends string = ValueId> = Id extends Known
  ? Id
  : IsLiteral<Id> extends true
    ? Known
    : Id;

/**
 * Whether `Id` is a string literal. `Record<Id, unknown>` has a required key only for a literal, not for `string` or a
 * template.
 */
type IsLiteral<Id extends string> = Partial<Record<Id, unknown>> extends Record<Id, unknown> ? false : true;

/** Looks up a metric or input by a checked id. */
export type Lookup<Result> = <Id extends string>(id: Checked<Id>) => Result;

/**
 * A switch for the compile-time checks of `IdMap`. `checked-ids.d.ts` turns them on by adding the key `maps` to this
 * interface. That file is not published, so the checks are off for users of the library.
 */
export interface IdChecks {
  readonly lookups: true;
}

type MapId<Id extends string, Known extends string> = 'maps' extends keyof IdChecks ? Checked<Id, Known> : Id;

/** A map whose literal ids are checked within the project. For users of the library, it takes any string. */
export interface IdMap<Known extends string, Value> extends ReadonlyMap<string, Value> {
  get<Id extends string>(id: MapId<Id, Known>): Value | undefined;
  has<Id extends string>(id: MapId<Id, Known>): boolean;
}

export const isInputPath = (path: string): path is InputPath => inputAt(path) !== undefined;
