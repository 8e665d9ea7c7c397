import { inputAt, isExplicit, type Profile } from '../model/inputs.ts';
import { firstEffectPath, secondEffectPath, splitEffectText } from '../profile/effect-list.ts';
import { loadPreset, presetSources } from '../profile/embedded-presets.ts';
import type { FlagValue } from '../profile/index.ts';
import { readStatedInputs } from '../profile/load.ts';
import type { Layer } from '../profile/merge.ts';
import { mayBeSameInput, resolveKey, type SourceKind } from '../profile/short-names.ts';
import { findSourceKind, statesForever } from '../profile/short-values.ts';
import { resolveSystemAlias } from '../profile/system-names.ts';
import type { EmbeddedData } from './embedded.ts';

/**
 * The user's changes, the oldest first: the new text for each input path, as its flag accepts it. An empty text removes
 * the input.
 */
export type Changes = ReadonlyMap<string, string>;

/** Everything that the user has changed on the page. */
export interface Edits {
  /** A preset that replaces the page's own profile. */
  readonly preset?: string | undefined;
  readonly changes: Changes;
}

export const noEdits: Edits = { changes: new Map() };

/** The profile that the changes apply to. */
export const findBase = ({ profile }: EmbeddedData, { preset }: Edits): Profile =>
  preset === undefined ? profile : loadPreset(preset);

/** The page's flags that depend on another input, unless an edit replaces them. */
export const listRestatedFlags = (
  { relativeFlags = [] }: EmbeddedData,
  { preset, changes }: Edits,
): readonly FlagValue[] =>
  relativeFlags.filter(
    ({ path }) => preset === undefined && ![...changes.keys()].some((changed) => mayBeSameInput(path, changed)),
  );

export const omitChange = (edits: Edits, path: string): Edits => ({
  ...edits,
  changes: new Map([...edits.changes].filter(([other]) => other !== path)),
});

/** The changes that a key stands for, by path. A key that names no input stays, so that its error can be shown. */
function resolveChange(key: string, text: string, kind: SourceKind): Changes {
  const { path } = resolveSystemAlias({ path: resolveKey(key, kind), text });
  const [first = '', second, ...others] = splitEffectText(text);
  // A list and the short name `effect` state all that the handler does.
  const statesBoth = path === firstEffectPath && others.length === 0 && (key !== path || second !== undefined);
  return new Map(Object.entries(statesBoth ? { [path]: first, [secondEffectPath]: second ?? '' } : { [path]: text }));
}

function readChanges(changes: Iterable<readonly [string, string]>, base?: Profile): Layer {
  const flags = Array.from(changes, ([path, text]) => ({ flag: '--set', path, text }));
  return readStatedInputs({ flags, ...(base && { base }) }, presetSources);
}

/** Adds changes under any key that `--set` accepts. Each replaces the earlier change of its input. */
export function addChanges(page: EmbeddedData, edits: Edits, typed: Changes): Edits {
  const [base, changes] = [findBase(page, edits), new Map(edits.changes)];
  const stated = readChanges([...changes, ...typed], base);
  const kind = findSourceKind((path) => stated.get(path));
  // An earlier version's link can have a path next to a short name. If either clears the input, the path decides.
  const resolved = [...typed].flatMap(([key, value]) =>
    [...resolveChange(key, value, kind)].filter(
      ([path, text]) => path === key || !typed.has(path) || (text !== '' && typed.get(path) !== ''),
    ),
  );
  for (const [path, text] of resolved) {
    // The key of a section sets the inputs in its mapping.
    const replaced = inputAt(path) === undefined ? readChanges([[path, text]]).keys() : [];
    for (const each of [path, ...replaced]) changes.delete(each);
    // Clearing an input that the profile does not set is no change.
    if (text !== '' || isExplicit(base, path) || (path === 'inbox.window' && statesForever(base)))
      changes.set(path, text);
  }
  return { ...edits, changes };
}
