import { Document, isScalar, isSeq } from 'yaml';
import { intervalInput, type Plan } from '../../model/index.ts';
import {
  isExplicit,
  listMeanings,
  type Profile,
  type ResolvedInput,
  spellClearly,
  titleOf,
} from '../../model/inputs.ts';
import { avoidSavedName } from '../../profile/saved-provider-key.ts';
import { inputUnit } from '../template.ts';
import { printExact } from '../../units/index.ts';
import { type Copy, copyProfile } from '../../profile/copies.ts';
import { findExtendedPreset, presetSources } from '../../profile/embedded-presets.ts';
import type { ProfileText } from '../../profile/index.ts';
import { listChoices, type Pin } from '../../profile/pins.ts';
import { dedupTableWindowPath } from '../../profile/short-values.ts';
import { assignKeys } from '../../profile/written-keys.ts';

/** A file for the browser to save. */
export interface Download {
  readonly name: string;
  readonly text: string;
}

/** The name of the downloaded profile, without its extension. A shell needs no quotes for it. */
export const nameDownload = (profile: Profile): string =>
  titleOf(profile)
    ?.replaceAll(/[^\w-]+/g, '-')
    .replaceAll(/^-+|-+$/g, '') || 'service';

/**
 * The files that the interactive HTML report offers for download: the profile in YAML, and its price file if it has
 * one.
 */
export function listProfileFiles(profile: Profile): readonly Download[] {
  const [{ priceFile }, stem] = [profile, nameDownload(profile)];
  const prices = priceFile && { name: `${stem}.prices.yaml`, text: priceFile.text };
  const { text } = printCopy(profile, prices?.name, (document) => document.toString({ lineWidth: 0 }));
  return [{ name: `${stem}.yaml`, text }, ...(prices ? [prices] : [])];
}

const layoutInputs: readonly string[] = ['design', 'inbox.window', dedupTableWindowPath, intervalInput];

/** The design, windows and interval that the planner chose. With a fix, the report chooses them again after it. */
const listLayout = (planned: Plan): readonly Pin[] =>
  planned.corrected === undefined ? listChoices(planned).filter(({ path }) => layoutInputs.includes(path)) : [];

/**
 * A profile that reproduces a report. It also states the design, windows and interval that the planner chose.
 * @param prices the path of the price file, relative to the written profile
 */
export function printCopy(
  stated: Profile,
  prices: string | undefined,
  print: (document: Document) => string,
): Copy & { readonly text: string } {
  const { priceFile } = stated;
  const printText = (profile: Profile, pins: readonly Pin[]): ProfileText => ({
    name: 'service.yaml',
    text: print(createDocument(profile, [...listStatedLines(profile, prices), ...listPinnedLines(pins)])),
  });
  const copy = copyProfile(stated, listLayout, (profile, pins) => ({ profile: printText(profile, pins) }), {
    ...presetSources,
    ...(priceFile && { file: () => priceFile }),
  });
  return { ...copy, text: printText(copy.profile, copy.pins).text };
}

export const listPinnedLines = (pins: readonly Pin[]): readonly ProfileLine[] =>
  pins.map((pin) => ({ ...pin, comment: 'chosen by the planner; keep it equal to what you run' }));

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
  // The written profile extends the preset instead of copying its values. Copies would count as the user's own values,
  // which the planner does not adjust or replace as it does those of a preset.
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

/** @param heading the keys that precede the inputs */
export function createDocument(
  profile: Profile,
  lines: readonly ProfileLine[],
  heading: object = { name: profile.name, description: profile.description, extends: findExtendedPreset(profile) },
): Document {
  const document = new Document(heading);
  // With these, `design: at-least-once` could be read as the design that 0.4.0 saved under that name.
  const mayMeanProviderKey =
    profile.inputs.has('effect.idempotencyKeyWindow') && lines.some(({ path }) => path === 'inbox.window');
  for (const { key, value, comment } of assignKeys(lines, profile)) {
    const node = document.createNode(key === 'design' && mayMeanProviderKey ? avoidSavedName(value) : value);
    if (isSeq(node) && key === 'effect') node.flow = true;
    if ((isScalar(node) || key === 'effect') && comment !== undefined) node.comment = ` ${comment}`;
    document.set(key, node);
  }
  return document;
}

/** The text of a list has lost the quotes of its items, so a list is written from its value. */
function toYamlValue(input: ResolvedInput): unknown {
  const { path, value } = input;
  const written = spellClearly(path, input.written);
  if (path === 'design') return avoidSavedName(written);
  if (typeof value === 'number') return written === String(value) ? value : written;
  // Write the product name that the user gave, such as `msk`, only if it resolves to `value`. If configuration files
  // showed a specific client of that broker, the product name would lose that information.
  if (typeof value !== 'object') return listMeanings(input.alias)[0]?.system === value ? input.alias : value;
  return value.map((item) => (typeof item === 'number' ? printExact(item, inputUnit(path) ?? '1') : item));
}
