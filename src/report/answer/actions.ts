// What the systems and the design require the reader to do, besides the design's own instructions.
import { contextOf, type Design, listSetup, type Plan, type Requirement } from '../../model/index.ts';
import type { Text } from '../content.ts';

export interface Action {
  /** The step that it joins: on batches and acknowledgements, on how long ids are kept, or on everything else. */
  readonly place: 'progress' | 'retention' | 'setup';
  readonly text: Text;
}

const places: Readonly<Record<string, Action['place']>> = {
  'commits-in-order': 'progress',
  'commit-follows-the-effect': 'progress',
  'prefetch-is-limited': 'progress',
  'event-is-within-the-window': 'retention',
  'rows-outlast-duplicates': 'retention',
};

export const placeAction = ({ id }: Requirement, setup?: ReturnType<typeof listSetup>[number]): Action['place'] =>
  places[id] ?? (setup?.isAboutAcks || setup?.aboveBatch !== undefined ? 'progress' : 'setup');

/** The instruction for the settings that a design and its systems need, unless the profile confirms them. */
export function describeSettings({ profile }: Plan, design: Design): Text | undefined {
  const open = [...listSetup(profile, design), ...design.conditions(contextOf(profile))].filter(
    ({ holds }) => holds !== true,
  );
  const settings = [...new Set(open.flatMap(({ setting }) => setting ?? []))];
  const last = settings.some((setting) => setting.includes(' ')) ? ', and ' : ' and ';
  const clauses = settings.flatMap((setting, at) => {
    // A remark in parentheses is no part of the setting.
    const [code = '', ...aside] = setting.split(/(?= \()/);
    return [at === 0 ? 'Set ' : at === settings.length - 1 ? last : ', ', { code }, ...aside];
  });
  // Without a reset policy, a group that has no committed offsets fails to start.
  const needsOffsets = settings.some((setting) => /^auto\.offset\.reset=(?:none|error)$/.test(setting));
  return clauses.length === 0 ? undefined : [...clauses, `.${needsOffsets ? " Seed a new group's offsets." : ''}`];
}
