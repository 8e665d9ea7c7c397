import * as v from 'valibot';
import { ignoredQueues, input } from '../documents/document.ts';
import { hasOneWindow, inputAt, isExplicit, isUserEntered, type Profile, type ResolvedInput } from '../model/inputs.ts';
import { plan, type Plan } from '../model/index.ts';
import { type Sampling, withHeadlineRanges } from '../model/explore.ts';
import { type Fault, type FlagValue, InputError, loadProfile } from '../profile/index.ts';
import { detachPreset, findExtendedPreset, loadPreset, presetSources } from '../profile/embedded-presets.ts';
import { firstEffectPath } from '../profile/effect-list.ts';
import { findShortNameOf } from '../profile/short-names.ts';
import { dedupTableWindowPath, keptForever } from '../profile/short-values.ts';
import { listOptions } from '../report/html/input-words.ts';

const mark = v.exactOptional(v.literal(true));

/**
 * An input of a JSON plan, and what else the planner knows about it. Parsing drops an unlisted field, so the compiler
 * checks that each is listed. The page never has `excerpts`.
 */
const inputSchema: v.GenericSchema<ResolvedInput> = v.object({
  ...input.entries,
  path: v.string(),
  isMeasured: mark,
  outranksWindow: mark,
  followsWindow: mark,
  growth: v.exactOptional(v.object({ factor: v.number(), least: v.number() })),
  hides: v.exactOptional(v.lazy(() => inputSchema)),
} satisfies Record<Exclude<keyof ResolvedInput, 'excerpts' | 'items'> | keyof typeof input.entries, v.GenericSchema>);

const embeddedSchema = v.object({
  name: v.exactOptional(v.string()),
  title: v.exactOptional(v.string()),
  description: v.exactOptional(v.string()),
  inputs: v.array(inputSchema),
  hasOneWindow: v.exactOptional(v.boolean()),
  ignoredQueues,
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
  const {
    inputs: listed,
    hasOneWindow: isShared,
    sampling,
    markdown,
    ...rest
  } = v.parse(embeddedSchema, JSON.parse(text));
  const inputs = new Map(listed.map((one) => [one.path, one]));
  const [window, copy] = [inputs.get('inbox.window'), inputs.get(dedupTableWindowPath)];
  // Two windows that one value set have the same origin object, which JSON cannot express.
  if (isShared && window && copy) inputs.set(copy.path, { ...copy, origin: window.origin });
  return { profile: { ...rest, inputs }, sampling, markdown };
}

/** The user's changes: the new text for each input path, as its flag accepts it. An empty text removes the input. */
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

/** The plan for the changed inputs, or their validation errors. `unpriced` says why the plan has no cost. */
export type ReplanResult =
  | { readonly ok: true; readonly plan: Plan; readonly unpriced?: Fault }
  | { readonly ok: false; readonly faults: readonly Fault[] };

const describeUnpriced = ({ profile }: Plan): Fault => ({
  place: 'cost.service',
  message: `its price list has no service for ${profile.inputs.get('inbox.store')?.written ?? 'this store'}, so the plan shows no cost`,
});

/** Plans again as the command line would with the same `--preset` and the flags of the changed inputs. */
export function replan(page: EmbeddedData, edits: Edits): ReplanResult {
  try {
    return {
      ok: true,
      plan: withHeadlineRanges(plan(applyChanges(findBase(page, edits), edits.changes)), page.sampling),
    };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const cloud = edits.changes.get('cost.service');
    const isKnown = cloud === undefined || listOptions('cost.service')?.has(cloud) === true;
    if (!isKnown || !error.faults.some(({ path }) => path === 'cost.service'))
      return { ok: false, faults: error.faults };
    // The cloud has no price for the selected database. It stays in the edits, so the prices return with another one.
    const result = replan(page, { ...edits, changes: new Map([...edits.changes, ['cost.service', '']]) });
    return result.ok ? { ...result, unpriced: describeUnpriced(result.plan) } : result;
  }
}

/**
 * The flag that a field stands for. A short name can mean more than its path: `--window` also takes `forever`, and sets
 * the window of a dedup table. `--effect` is the exception, because it would remove the field of the second effect.
 */
function toFlag(path: string, text: string): FlagValue {
  const name = path === firstEffectPath ? undefined : findShortNameOf(path)?.name;
  return name === undefined ? { flag: '--set', path, text } : { flag: `--${name}`, path: name, text };
}

/**
 * A loaded profile has only the inputs that `window` set under its design. If the window or the design changes, this
 * takes them out, and states an unchanged window again.
 */
function reopenWindow(
  base: Profile,
  changes: Changes,
): { readonly base: Profile; readonly flags: readonly FlagValue[] } {
  // `window` is settled before inputs are unset, so it would still follow a design that the user cleared.
  const cleared = changes.get('design') === '' ? ['design'] : [];
  const omit = (...paths: readonly string[]): Profile => ({
    ...base,
    inputs: new Map([...base.inputs].filter(([path]) => ![...cleared, ...paths].includes(path))),
  });
  const [window, expiry] = [base.inputs.get('inbox.window'), base.inputs.get(keptForever.path)];
  const copies = hasOneWindow(base) ? [dedupTableWindowPath] : [];
  if (changes.has('inbox.window')) {
    const isForever = isUserEntered(expiry) && expiry?.value === keptForever.text;
    // `forever` sets another input, so it would not override an earlier duration.
    const replaced = isUserEntered(window) ? ['inbox.window'] : isForever ? [keptForever.path] : [];
    return { base: omit(...copies, ...replaced), flags: [] };
  }
  const isShortName = hasOneWindow(base) || (window?.origin.kind === 'flag' && window.origin.flag === '--window');
  return window && isShortName && changes.has('design')
    ? { base: omit(...copies), flags: [toFlag(window.path, window.written)] }
    : { base, flags: [] };
}

function applyChanges(loaded: Profile, changes: Changes): Profile {
  const { base, flags: restated } = reopenWindow(loaded, changes);
  const unset = [...changes.keys()].filter((path) => changes.get(path) === '' && inputAt(path) !== undefined);
  const flags = [
    ...restated,
    ...[...changes].flatMap(([path, text]) => (unset.includes(path) ? [] : toFlag(path, text))),
  ];
  const changedProfile = loadProfile({ flags, unset, base }, presetSources);
  const presetName = unset.length === 0 ? undefined : findExtendedPreset(changedProfile);
  // A profile cannot unset a value that it inherits from a preset. In that case, copy the remaining values into the
  // profile and stop extending the preset.
  const removesInherited = presetName !== undefined && unset.some((path) => isExplicit(loadPreset(presetName), path));
  return removesInherited ? loadProfile({ base: detachPreset(changedProfile) }, presetSources) : changedProfile;
}
