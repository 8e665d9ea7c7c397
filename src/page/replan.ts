import * as v from 'valibot';
import { inputValue, origin } from '../documents/document.ts';
import { inputAt, isExplicit, type Profile } from '../model/inputs.ts';
import { plan, type Plan } from '../model/index.ts';
import { type Sampling, withUncertainty } from '../model/explore.ts';
import { type Fault, InputError, loadProfile } from '../profile/index.ts';
import { detachPreset, findExtendedPreset, loadPreset, presetSources } from '../profile/embedded-presets.ts';

/** The schema of a `ResolvedInput`, one input of a loaded profile, as the page embeds it. */
const inputSchema = v.object({
  path: v.string(),
  value: inputValue,
  range: v.exactOptional(v.object({ low: v.number(), high: v.number(), likely: v.exactOptional(v.number()) })),
  written: v.string(),
  alias: v.exactOptional(v.string()),
  followsWindow: v.exactOptional(v.literal(true)),
  growth: v.exactOptional(v.object({ factor: v.number(), least: v.number() })),
  origin,
  hides: v.exactOptional(v.object({ path: v.string(), value: inputValue, written: v.string(), origin })),
});

const embeddedSchema = v.object({
  name: v.exactOptional(v.string()),
  description: v.exactOptional(v.string()),
  inputs: v.array(inputSchema),
  priceFile: v.exactOptional(v.object({ name: v.string(), text: v.string() })),
  sampling: v.exactOptional(v.object({ samples: v.number(), seed: v.number() })),
  markdown: v.exactOptional(v.string()),
});

/** The data that the CLI embedded in the HTML page. */
export interface EmbeddedData {
  readonly profile: Profile;
  /** The sample count and seed, if the profile has inputs that are ranges. */
  readonly sampling: Sampling | undefined;
  /** The Markdown report for the unedited profile, including the budget and baseline checks of the CLI. */
  readonly markdown: string | undefined;
}

/** Parses and validates the JSON that is embedded in the page. */
export function parseEmbeddedData(text: string): EmbeddedData {
  const { inputs, sampling, markdown, ...headings } = v.parse(embeddedSchema, JSON.parse(text));
  return { profile: { ...headings, inputs: new Map(inputs.map((one) => [one.path, one])) }, sampling, markdown };
}

/** The user's changes: the new text for each input path, as `--set` accepts it. An empty text removes the input. */
export type Changes = ReadonlyMap<string, string>;

/** Everything that the user has changed on the page. */
export interface Edits {
  /** A preset that replaces the page's own profile. */
  readonly preset?: string | undefined;
  readonly changes: Changes;
}

/** The profile that the changes apply to. */
export const findBase = ({ profile }: EmbeddedData, { preset }: Edits): Profile =>
  preset === undefined ? profile : loadPreset(preset);

/** The plan for the changed inputs, or their validation errors. */
export type ReplanResult =
  { readonly ok: true; readonly plan: Plan } | { readonly ok: false; readonly faults: readonly Fault[] };

/** Plans again as the command line would with the same `--preset` and `--set` flags. */
export function replan(page: EmbeddedData, edits: Edits): ReplanResult {
  try {
    return { ok: true, plan: withUncertainty(plan(applyChanges(findBase(page, edits), edits.changes)), page.sampling) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // The price service (`cost.service`) may have no price for the database that the user selected. Unless the user
    // also chose that service, plan without prices rather than report an error.
    if (error.faults.some(({ path }) => path === 'cost.service') && !edits.changes.has('cost.service'))
      return replan(page, { ...edits, changes: new Map([...edits.changes, ['cost.service', '']]) });
    return { ok: false, faults: error.faults };
  }
}

function applyChanges(base: Profile, changes: Changes): Profile {
  const unset = [...changes.keys()].filter((path) => changes.get(path) === '' && inputAt(path) !== undefined);
  const flags = [...changes].flatMap(([path, text]) => (unset.includes(path) ? [] : { flag: '--set', path, text }));
  const changedProfile = loadProfile({ flags, unset, base }, presetSources);
  const presetName = unset.length === 0 ? undefined : findExtendedPreset(changedProfile);
  // A profile cannot unset a value that it inherits from a preset. In that case, copy the remaining values into the
  // profile and stop extending the preset.
  const removesInherited = presetName !== undefined && unset.some((path) => isExplicit(loadPreset(presetName), path));
  return removesInherited ? loadProfile({ base: detachPreset(changedProfile) }, presetSources) : changedProfile;
}
