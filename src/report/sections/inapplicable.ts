import { type DesignVerdict, omitOutbox, type Plan } from '../../model/index.ts';
import { findOwningLibrary, joinWords } from '../../model/inputs.ts';
import type { Paragraph } from '../content.ts';
import { groupBy } from '../group-by.ts';
import { paragraph } from '../template.ts';

/** The reasons that rule a design out, each with the ids of the conditions that then fail. */
const obstacles: Readonly<Record<string, readonly string[]>> = {
  'not for this kind of handler': [
    'effect-is-transactional',
    'effect-is-idempotent',
    'effect-is-in-the-broker',
    'effect-is-an-external-call',
    'handler-applies-the-effect',
    'sink-keeps-a-position',
  ],
  'a lost or repeated message does harm': ['loss-is-acceptable', 'duplicates-are-bearable'],
  'no known support in the source': [
    'source-is-a-log',
    'single-owner',
    'source-has-transactions',
    'broker-offers-it',
    'broker-has-a-window',
  ],
  'not in a serverless function': ['consumer-can-seek'],
  'no known support at the provider': ['provider-has-keys'],
  'messages are not processed in order': ['commits-in-order'],
  'the cluster can fail over': ['stays-on-one-log'],
  'not with this store or library': ['store-has-partitions'],
  'event times can change': ['partition-time-is-stable'],
};

/** Why a design cannot be used for this service, in a few words. Undefined if it merely ranks below another design. */
export function findObstacle({ rejection, conditions }: DesignVerdict): string | undefined {
  // `instead` is set only on a failed condition. It says what the profile has in place of what is required.
  const { id = '', instead } = conditions.find((each) => each.id === rejection?.condition) ?? {};
  return (
    instead && (Object.keys(obstacles).find((words) => obstacles[words]?.includes(id)) ?? 'not with these settings')
  );
}

/** The designs that were not recommended. Two designs that differ only in the producer's outbox are listed once. */
export const listRejected = (plan: Plan): readonly DesignVerdict[] =>
  plan.designs.filter(
    (design, at, all) =>
      // If a library owns the table, it determines the design, so no alternatives are listed.
      findOwningLibrary(plan.profile) === undefined &&
      design.rejected !== undefined &&
      all.findIndex((other) => omitOutbox(plan, other) === omitOutbox(plan, design)) === at,
  );

/** One sentence that names the designs which this service rules out. */
export function describeInapplicable(plan: Plan): readonly Paragraph[] {
  const rejected = listRejected(plan).filter(findObstacle);
  const names = rejected.map(({ name }) => name);
  // A combined design, "A + B", is not listed if A or B is already listed.
  const plain = rejected.filter(({ name }) => !name.split(' + ').some((part) => part !== name && names.includes(part)));
  const groups = groupBy(plain, findObstacle).map(
    (same) => `${joinWords(same.map(({ name }) => name))} (${findObstacle(same[0])})`,
  );
  return groups.length === 0 ? [] : [paragraph(`These designs do not apply: ${groups.join('; ')}.`)];
}
