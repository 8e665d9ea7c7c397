import {
  adviseInterval,
  designOf,
  headlineDeclarations,
  headlineIds,
  listObjections,
  listUnitScale,
  nameChoice,
  type Plan,
  readHeadline,
} from '../model/index.ts';
import { isDuration } from '../model/inputs.ts';
import { printExact } from '../units/index.ts';

/** A choice of the planner, as a profile states it. */
export interface Pin {
  readonly path: string;
  readonly value: string | number;
}

/** What the planner chose for the profile. The cleanup method follows from the design, and is left out. */
export function listChoices({ assessment, decisions, review }: Plan): readonly Pin[] {
  const design = nameChoice(designOf(assessment));
  const chosen = decisions
    .filter(({ kind, input }) => kind === 'chosen' && input !== 'inbox.retention.kind')
    .map(({ input: path, value }): Pin => {
      return { path, value: typeof value === 'number' && isDuration(path) ? printExact(value, 's') : value };
    });
  const isNamed = review?.input === 'design' || review?.input === 'practices.reliesOn';
  if (isNamed || design === undefined) return chosen;
  return [{ path: 'design', value: design }, ...chosen];
}

/**
 * Those choices with the recommended partition interval, and the choice not to batch or shard, which another release
 * could make differently. Fixes are not applied, so `pinned` is the plan that the pins must reproduce.
 */
export function listPins(stated: Plan): { readonly pins: readonly Pin[]; readonly pinned: Plan } {
  const isSelected = stated.assessment.key === stated.recommendation.key;
  const pinned = (isSelected ? adviseInterval(stated, stated)?.plan : undefined) ?? stated;
  const unscaled = listUnitScale(stated.profile, designOf(stated.assessment)).map((path) => ({ path, value: 1 }));
  return { pins: [...listChoices(pinned), ...unscaled], pinned };
}

/** The level of each problem, by its level and rule in words. */
const listProblems = ({ findings, verdict }: Plan): ReadonlyMap<string, string> =>
  new Map(
    [...findings, ...listObjections(verdict)]
      .filter(({ level }) => level !== 'info')
      .map(({ level, rule }) => [`${level} ${rule}`, level]),
  );

/** One way in which a plan answers differently. */
export interface Difference {
  /** A clause, such as `changes the size`. */
  readonly text: string;
  readonly isWarning?: boolean;
}

export function listDifferences(before: Plan, after: Plan): readonly Difference[] {
  if (before.assessment.key !== after.assessment.key)
    return [{ text: `changes the design to ${after.assessment.name}` }];
  const [old, fresh] = [readHeadline(before), readHeadline(after)];
  const [had, has] = [listProblems(before), listProblems(after)];
  const changed = headlineIds.filter((id) => old[id]?.value.toPrecision(9) !== fresh[id]?.value.toPrecision(9));
  const listOnlyIn = (own: typeof had, other: typeof had, verb: string): readonly Difference[] =>
    [...own].flatMap(([name, level]) =>
      other.has(name) ? [] : { text: `${verb} the ${name}`, isWarning: level === 'warning' },
    );
  return [
    ...(changed.length > 0
      ? [{ text: `changes the ${changed.map((id) => headlineDeclarations[id].label).join(', ')}` }]
      : []),
    ...listOnlyIn(has, had, 'adds'),
    ...listOnlyIn(had, has, 'drops'),
  ];
}
