import { evaluateProfile, type Plan } from '../../model/index.ts';
import { isOpen, withValues } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import type { Inline } from '../content.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';

/** The duplicates of one rebalance or crash, which need no rate. */
export interface Interruption {
  /** The metric of the cause, which is unknown. */
  readonly figure: string;
  /** Such as `about 5,000`. */
  readonly count: string;
  /** Such as `per rebalance`. */
  readonly per: string;
  /** What gives the daily count. */
  readonly flag: Inline;
}

const printAbout = (count: number): string =>
  count < 1 ? 'fewer than 1' : `about ${printEstimate(Number(Math.round(count).toPrecision(3)), '1')}`;

function countCrash({ profile }: Plan): Pick<Interruption, 'count' | 'per'> | undefined {
  const { read } = evaluateProfile(withValues(profile, { 'consumer.crashRate': 1 }));
  const count = read('crash.duplicates');
  if (!(count > 0)) return undefined;
  // The default of one message at a time says nothing about the service.
  const isUnknown = isOpen(profile, 'consumer.concurrency') && count === read('crash.mostRunning');
  return isUnknown ? { count: 'up to 1', per: 'per worker per crash' } : { count: printAbout(count), per: 'per crash' };
}

/** A client that commits after each poll is taken to have full polls, unless its load is known. */
export const assumesBacklog = ({ figures }: Plan): boolean =>
  (figures.get('commit.ofBacklog')?.value ?? 0) > 0 && !figures.has('commit.fetched');

/** Undefined if the plan has a rate for them. */
export function describeInterruption(plan: Plan): Interruption | undefined {
  const cause = plan.unknownCauses.find(
    ({ inputs }) => inputs.length === 1 && inputs[0]?.match(/(?:rebalance|crash)Rate$/),
  );
  if (cause === undefined) return undefined;
  const { figure } = cause;
  if (figure === 'duplicates.rebalance') {
    const count = plan.figures.get('rebalance.replayMean')?.value;
    return count === undefined
      ? undefined
      : {
          figure,
          count: printAbout(count),
          per: `per rebalance${assumesBacklog(plan) ? ' during a backlog, and fewer otherwise' : ''}`,
          flag: { code: nameFlagOrKey('consumer.rebalanceRate') },
        };
  }
  const count = countCrash(plan);
  return count === undefined ? undefined : { figure, ...count, flag: { code: nameFlagOrKey('consumer.crashRate') } };
}
