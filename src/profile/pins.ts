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

const listProblems = ({ findings, verdict }: Plan): readonly string[] =>
  [...findings, ...listObjections(verdict)].flatMap(({ level, rule }) => (level === 'info' ? [] : `${level} ${rule}`));

/** How the second plan answers differently, in clauses such as `changes the size`. */
export function listDifferences(before: Plan, after: Plan): readonly string[] {
  if (before.assessment.key !== after.assessment.key) return [`changes the design to ${after.assessment.name}`];
  const [old, fresh] = [readHeadline(before), readHeadline(after)];
  const [had, has] = [new Set(listProblems(before)), new Set(listProblems(after))];
  const changed = headlineIds.filter((id) => old[id]?.value.toPrecision(9) !== fresh[id]?.value.toPrecision(9));
  return [
    ...(changed.length > 0 ? [`changes the ${changed.map((id) => headlineDeclarations[id].label).join(', ')}`] : []),
    ...[...has].filter((each) => !had.has(each)).map((each) => `adds the ${each}`),
    ...[...had].filter((each) => !has.has(each)).map((each) => `drops the ${each}`),
  ];
}
