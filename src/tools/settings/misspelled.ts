import type { SettingsKind } from '../../systems/setting.ts';
import { editDistance } from '../../units/expectation.ts';
import type { Line, SettingsSection } from './section.ts';
import { identifiableKinds } from './shapes/split-keys.ts';
import { type Place, normalizeSettingName } from './tree.ts';

/** A key that has no effect because it is misspelled or in the wrong place. */
export interface Misspelling {
  readonly setting: string;
  /** The key that the author probably intended. */
  readonly meant: string;
  readonly place: Place;
  /** The configuration of the queue, client or server that contains the key. */
  readonly section: SettingsSection;
}

/** Shorter setting names are never suggested, because a key that resembles one often belongs to another program. */
const minNameLength = 8;
const maxEditDistance = 2;

/** Finds the keys that are misplaced, or are unknown but resemble a known setting. Each is reported once. */
export function findMisspellings(sections: readonly SettingsSection[]): readonly Misspelling[] {
  // `kind.otherKeys` lists the valid keys that the planner ignores. Without that list, a typo looks like any other key.
  const checkableSections = sections.filter(({ kind }) => kind.otherKeys !== undefined);
  const validKeys = new Set(
    sections.flatMap((section) =>
      section.lines.flatMap((line) => (isKnown(section, line) ? [keyOf(line.place, line.label)] : [])),
    ),
  );
  const misplaced = sections.flatMap((section) =>
    section.lines.flatMap(({ label, place, belongs }): Misspelling[] =>
      belongs === undefined ? [] : [{ setting: label, meant: belongs, place, section }],
    ),
  );
  const typos = checkableSections.flatMap((section) =>
    section.lines.flatMap(({ setting, name, label, place }): Misspelling[] => {
      if (setting !== undefined || validKeys.has(keyOf(place, label))) return [];
      const meant = findNearestSetting(section.kind, name);
      return meant === undefined ? [] : [{ setting: label, meant, place, section }];
    }),
  );
  const all = [...misplaced, ...typos];
  const firstByKey = new Map(all.toReversed().map((each) => [keyOf(each.place, each.setting), each]));
  return all.filter((each) => firstByKey.get(keyOf(each.place, each.setting)) === each);
}

const keyOf = ({ file, line }: Place, label: string): string => `${file}:${line}:${label}`;

/** Whether a key is valid for the configured program, even if the planner does not use it. */
const isKnown = ({ kind }: SettingsSection, { setting, name }: Line): boolean =>
  setting !== undefined ||
  identifiableKinds.some((each) => each.kind === kind && each.otherKeys.has(normalizeSettingName(name)));

function isNear(name: string, candidate: string): boolean {
  if (Math.abs(name.length - candidate.length) > maxEditDistance || name.length > 100) return false;
  const distance = editDistance(normalize(name), normalize(candidate));
  return distance > 0 && distance <= maxEditDistance;
}

const normalize = (name: string): string => name.toLowerCase().replaceAll(/[-_]/g, '.');

/** The known setting that an unknown name is probably a misspelling of. */
export const findNearestSetting = (kind: SettingsKind, name: string): string | undefined =>
  kind.settings
    .flatMap(({ names }) => names)
    .find((candidate) => candidate.length >= minNameLength && isNear(name, candidate));
