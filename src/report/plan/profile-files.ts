import { Document, isScalar } from 'yaml';
import { spellDesign } from '../../model/index.ts';
import { isExplicit, listMeanings, type Profile, type ResolvedInput } from '../../model/inputs.ts';
import { inputUnit } from '../template.ts';
import { printExact } from '../../units/index.ts';
import { findExtendedPreset } from '../../profile/embedded-presets.ts';
import { assignKeys } from '../../profile/written-keys.ts';

/** A file for the browser to save. */
export interface Download {
  readonly name: string;
  readonly text: string;
}

/**
 * The profile in YAML, followed by its price file if it has one. It has only what was stated, so that the command line
 * chooses and assumes the rest as the page did.
 */
export function listProfileFiles(profile: Profile): readonly Download[] {
  const { name, priceFile } = profile;
  const stem = name?.replaceAll(/[^\w-]+/g, '-').replaceAll(/^-+|-+$/g, '') || 'service';
  const prices = priceFile && { name: `${stem}.prices.yaml`, text: priceFile.text };
  const text = createDocument(profile, listStatedLines(profile, prices?.name)).toString({ lineWidth: 0 });
  return [{ name: `${stem}.yaml`, text }, ...(prices ? [prices] : [])];
}

export interface ProfileLine {
  readonly path: string;
  readonly value: unknown;
  readonly comment?: string | undefined;
}

/** @param prices the path of the price file, relative to the written profile */
export function listStatedLines(
  profile: Profile,
  prices: string | undefined,
  describe?: (input: ResolvedInput) => string,
): readonly ProfileLine[] {
  // A preset's values yield to the user's in ways that a copy of them would not.
  const extendsPreset = findExtendedPreset(profile) !== undefined;
  return [...profile.inputs.values()]
    .filter(({ path, origin }) => isExplicit(profile, path) && !(origin.kind === 'preset' && extendsPreset))
    .map((input) => {
      const { path, origin } = input;
      // These comments tell the planner that a value was measured.
      const mark = origin.kind === 'file' ? (origin.counted ?? origin.measured) : undefined;
      return { path, value: path === 'cost.prices' ? prices : toYamlValue(input), comment: mark ?? describe?.(input) };
    });
}

export function createDocument(profile: Profile, lines: readonly ProfileLine[]): Document {
  const { name, description } = profile;
  const document = new Document({ name, description, extends: findExtendedPreset(profile) });
  for (const { key, value, comment } of assignKeys(lines, profile)) {
    const node = document.createNode(value);
    if (isScalar(node) && comment !== undefined) node.comment = ` ${comment}`;
    document.set(key, node);
  }
  return document;
}

/** The text of a list has lost the quotes of its items, so a list is written from its value. */
function toYamlValue(input: ResolvedInput): unknown {
  const { path, value, written } = input;
  if (path === 'design') return spellDesign(input);
  if (typeof value === 'number') return written === String(value) ? value : written;
  // The name of a broker would lose the client that its settings showed.
  if (typeof value !== 'object') return listMeanings(input.alias)[0]?.system === value ? input.alias : value;
  return value.map((item) => (typeof item === 'number' ? printExact(item, inputUnit(path) ?? '1') : item));
}
