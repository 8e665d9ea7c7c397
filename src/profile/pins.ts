import {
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

/** A value that the planner chose, in the format in which a profile can state it so that it no longer changes. */
export interface Pin {
  readonly path: string;
  readonly value: string | number;
}

/** What the planner chose for the profile. The cleanup method follows from the design, and is left out. */
export function listChoices({ selected, decisions, review }: Plan): readonly Pin[] {
  const design = nameChoice(designOf(selected));
  const chosen = decisions
    .filter(({ kind, input }) => kind === 'chosen' && input !== 'inbox.retention.kind')
    .map(({ input: path, value }): Pin => {
      return { path, value: typeof value === 'number' && isDuration(path) ? printExact(value, 's') : value };
    });
  const isNamed = review?.input === 'design' || review?.input === 'practices.reliesOn';
  if (isNamed || design === undefined) return chosen;
  return [{ path: 'design', value: design }, ...chosen];
}

/** The values that make a plan reproducible in a later release: `listChoices`, and a batch size and shard count of 1. */
export const listPins = (planned: Plan): readonly Pin[] => [
  ...listChoices(planned),
  ...listUnitScale(planned.profile, designOf(planned.selected)).map((path) => ({ path, value: 1 })),
];

/** Maps each warning and failure of a plan, named as `LEVEL RULE`, to its level. */
const listProblems = ({ findings, verdict }: Plan): ReadonlyMap<string, string> =>
  new Map(
    [...findings, ...listObjections(verdict)]
      .filter(({ level }) => level !== 'info')
      .map(({ level, rule }) => [`${level} ${rule}`, level]),
  );

/** One difference between the results of two plans. */
export interface Difference {
  /** A clause, such as `changes the size`. */
  readonly text: string;
  readonly isWarning?: boolean;
}

export function listDifferences(before: Plan, after: Plan): readonly Difference[] {
  if (before.selected.key !== after.selected.key) return [{ text: `changes the design to ${after.selected.name}` }];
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
