import { Document, isScalar } from 'yaml';
import { isExplicit, type Profile, type ResolvedInput } from '../model/inputs.ts';
import { inputUnit } from '../report/template.ts';
import { printExact } from '../units/index.ts';
import { findExtendedPreset } from './presets.ts';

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
  const { name, description, priceFile } = profile;
  const stem = name?.replaceAll(/[^\w-]+/g, '-').replaceAll(/^-+|-+$/g, '') || 'service';
  const prices = priceFile && { name: `${stem}.prices.yaml`, text: priceFile.text };
  // A preset's values yield to the user's in ways that a copy of them would not.
  const extended = findExtendedPreset(profile);
  const document = new Document({ name, description, extends: extended });
  for (const input of profile.inputs.values()) {
    const { path, origin } = input;
    if (!isExplicit(profile, path) || (origin.kind === 'preset' && extended !== undefined)) continue;
    const node = document.createNode(path === 'cost.prices' ? prices?.name : toYamlValue(input));
    // These comments tell the planner that a value was measured.
    if (isScalar(node) && origin.kind === 'file') {
      const comment = origin.counted ?? origin.measured;
      if (comment !== undefined) node.comment = ` ${comment}`;
    }
    document.setIn(path.split('.'), node);
  }
  return [{ name: `${stem}.yaml`, text: document.toString({ lineWidth: 0 }) }, ...(prices ? [prices] : [])];
}

/** The text of a list has lost the quotes of its items, so a list is written from its value. */
function toYamlValue({ path, value, written }: ResolvedInput): unknown {
  if (typeof value === 'number') return written === String(value) ? value : written;
  if (typeof value !== 'object') return value;
  return value.map((item) => (typeof item === 'number' ? printExact(item, inputUnit(path) ?? '1') : item));
}
