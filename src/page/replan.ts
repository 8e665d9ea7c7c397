import * as v from 'valibot';
import { origin } from '../documents/document.ts';
import { columnTypes, type Profile } from '../model/inputs.ts';
import { plan, type Plan } from '../model/index.ts';
import { type Sampling, withUncertainty } from '../model/explore.ts';
import { type Fault, InputError, loadProfile, noSources } from '../profile/index.ts';
import { migratePath, migrateValue } from '../profile/migration.ts';

const column = v.strictObject({
  type: v.picklist(columnTypes),
  length: v.exactOptional(v.number()),
});

const input = v.object({
  path: v.string(),
  value: v.union([
    v.number(),
    v.string(),
    v.boolean(),
    v.array(v.number()),
    v.array(v.string()),
    v.array(v.array(v.string())),
    v.array(column),
    v.array(v.record(v.string(), v.string())),
  ]),
  range: v.exactOptional(v.object({ low: v.number(), high: v.number(), likely: v.exactOptional(v.number()) })),
  written: v.string(),
  origin,
});

const embedded = v.object({
  name: v.exactOptional(v.string()),
  description: v.exactOptional(v.string()),
  inputs: v.array(input),
  priceFile: v.exactOptional(v.object({ name: v.string(), text: v.string() })),
  sampling: v.exactOptional(v.object({ samples: v.number(), seed: v.number() })),
});

/** What the page was made from. */
export interface Embedded {
  readonly profile: Profile;
  /** How its ranges were sampled, if it has any. */
  readonly sampling: Sampling | undefined;
}

/** Reads what the page carries. */
export function embeddedIn(text: string): Embedded {
  const { inputs, sampling, ...headings } = v.parse(embedded, JSON.parse(text));
  return { profile: { ...headings, inputs: new Map(inputs.map((one) => [one.path, one])) }, sampling };
}

/** Inputs as somebody changed them: the text at each path, as `--set` would take it. */
export type Changes = ReadonlyMap<string, string>;

/** Changes from a link, and whether the link was made on a page with the same inputs as this one. */
export interface Linked {
  readonly changes: Changes;
  readonly samePage: boolean;
}

/** The part of an address after `#` that carries changes: `set=inbox.window=24h&set=…&of=…`. */
export function toFragment(changes: Changes, base: Profile): string {
  if (changes.size === 0) return '';
  const parameters = new URLSearchParams();
  for (const [path, text] of changes) parameters.append('set', `${path}=${text}`);
  parameters.append('of', fingerprint(base));
  return `#${parameters.toString()}`;
}

/** Reads what `toFragment` wrote; undefined for a fragment that carries no changes, such as the id of a section. */
export function fromFragment(fragment: string, base: Profile): Linked | undefined {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ''));
  const settings = parameters.getAll('set').flatMap((setting) => {
    const equals = setting.indexOf('=');
    if (equals < 1) return [];
    const path = migratePath(setting.slice(0, equals));
    return [[path, migrateValue(path, setting.slice(equals + 1))] as const];
  });
  if (settings.length === 0) return undefined;
  const of = parameters.get('of');
  return { changes: new Map(settings), samePage: of === null || of === fingerprint(base) };
}

/** A short number that differs for other inputs (FNV-1a, 32 bits). */
function fingerprint({ inputs }: Profile): string {
  const text = [...inputs.values()].map(({ path, value }) => `${path}=${JSON.stringify(value)}`).join('\n');
  let hash = 0x81_1c_9d_c5;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01_00_01_93);
  }
  return (hash >>> 0).toString(36);
}

/** A plan for changed inputs, or what is wrong with them. */
export type Replanned =
  { readonly ok: true; readonly plan: Plan } | { readonly ok: false; readonly faults: readonly Fault[] };

/** Plans again as the command line would with the same `--set` flags. */
export function replan({ profile: base, sampling }: Embedded, changes: Changes): Replanned {
  const flags = [...changes].map(([path, text]) => ({ flag: '--set', path, text }));
  try {
    return { ok: true, plan: withUncertainty(plan(loadProfile({ flags, base }, noSources)), sampling) };
  } catch (error) {
    if (error instanceof InputError) return { ok: false, faults: error.faults };
    throw error;
  }
}
