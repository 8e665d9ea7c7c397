import { InputError } from '../errors/input-error.ts';

export interface DdlOptions {
  /** An existing schema (in MySQL, a database) that qualifies every table and routine. */
  readonly schema?: string | undefined;
  /** Change the tables that an earlier release printed for this profile, instead of creating new ones. */
  readonly upgrade?: boolean | undefined;
  /** Print an inbox or claim design for one consumer: one table, the handler's statements and a cleanup. */
  readonly short?: boolean | undefined;
  /** With `false`, MySQL routines are printed without DELIMITER, for a tool that sends the script through a driver. */
  readonly delimiter?: boolean | undefined;
}

/** Whose database a script is for. The producer's database has only the outbox. */
export type Side = 'consumer' | 'producer';

export interface ScriptOptions extends DdlOptions {
  /** Print only the tables of this application. By default, those of both the consumer and the producer are printed. */
  readonly side?: Side;
  /** The longest time that the handler takes. By default, it is read from the profile. */
  readonly handlerSeconds?: number;
}

/**
 * Validates and quotes the name given with `--schema`. Only plain names are accepted, because the name also appears
 * inside string literals and format strings, where identifier quoting does not protect it.
 */
export function quoteSchema({ schema }: DdlOptions, quote: string): string | undefined {
  if (schema === undefined) return undefined;
  if (/^[\w-]{1,63}$/.test(schema)) return `${quote}${schema}${quote}`;
  throw new InputError([
    {
      place: '--schema',
      message: `${JSON.stringify(schema)} is not a supported schema name`,
      expected: '1 to 63 ASCII letters, digits, underscores or hyphens',
      example: '--schema billing',
    },
  ]);
}

/** What the plan says at the top of a script. */
export interface Preface {
  /** The plan's findings. */
  readonly problems: readonly string[];
  /** The steps that build the design, for the script of one side or of both. */
  readonly describeSteps: (side?: Side) => readonly string[];
}
