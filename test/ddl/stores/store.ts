import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as v from 'valibot';
import type { Handler } from '../conformance/handler.ts';
import type { Written } from '../write-files.ts';

export interface StoreHandler extends Handler {
  /** The seconds until a key expires, from the store itself. */
  readonly readTtl: (key: string) => Promise<number>;
  /** Stores business data under a dedup key, and returns a function that reads it back. */
  readonly plant: (key: string) => Promise<() => Promise<unknown>>;
  /** Runs other code on the same data from now on. */
  readonly deploy: (files: Written) => Promise<void>;
}

export interface TestStore {
  readonly name: string;
  readonly id: string;
  readonly install: (files: Written) => Promise<StoreHandler>;
}

/** The exports of the written schema and queries. */
export async function importFiles({ folder }: Written): Promise<Readonly<Record<string, unknown>>> {
  const load = async (name: string) =>
    v.parse(v.record(v.string(), v.unknown()), await import(pathToFileURL(join(folder, name)).href));
  return { ...(await load('consumer.schema.mjs')), ...(await load('consumer.queries.mjs')) };
}

export const call = (exported: unknown, ...args: readonly unknown[]): unknown =>
  v.parse(v.function(), exported)(...args.filter((arg) => arg !== undefined));

/** The names in the comments of the code, under which earlier releases stored their data. */
export function readEarlierNames({ read }: Written): Readonly<Record<string, string>> | undefined {
  const comments = read('consumer.queries.mjs').replaceAll('\n// ', ' ');
  const [, names] = /Unless you edited them, they are \{(.*?)\}/.exec(comments) ?? [];
  return names === undefined
    ? undefined
    : Object.fromEntries(Array.from(names.matchAll(/(\w+): '(\w+)'/g), ([, role, name]) => [role, name]));
}

/** The comments say to dead-letter a message after INVALID_KEY, which Redis puts at the start of its error. */
export function deadLetter(error: unknown): string {
  const code = error instanceof Error ? ('code' in error ? error.code : error.message.split(' ')[0]) : undefined;
  if (code === 'INVALID_KEY') return 'invalid';
  throw error;
}
