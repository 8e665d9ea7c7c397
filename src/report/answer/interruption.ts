import { evaluateProfile, inputNumber, type Plan } from '../../model/index.ts';
import { hasTrait, isOpen, isStated, type Profile, withValues } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import type { Inline } from '../content.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';

/** The number of duplicates that one crash causes. Reports show it when the crash rate is unknown. */
export interface Interruption {
  /** The id of the metric that cannot be computed without the rate, such as `duplicates.rebalance`. */
  readonly figure: string;
  /** The profile and the metric from which `mean` was computed. */
  readonly source: { readonly profile: Profile; readonly metric: string };
  readonly mean: number;
  /** Such as `about 5,000`. */
  readonly count: string;
  /** Such as `per crash`. */
  readonly per: string;
  /** The count assumes that one instance carries all the traffic. */
  readonly isOfAllTraffic?: boolean;
  /** The flag or profile key that sets the crash rate, which the user needs for a daily count. */
  readonly flag: Inline;
}

const printAbout = (count: number): string =>
  count < 1 ? 'fewer than 1' : `about ${printEstimate(Number(Math.round(count).toPrecision(3)), '1')}`;

type Count = Pick<Interruption, 'source' | 'mean' | 'count' | 'per' | 'isOfAllTraffic'>;

function countOnQueue({ profile }: Plan): Count | undefined {
  const source = { profile: withValues(profile, { 'consumer.crashRate': 1 }), metric: 'crash.duplicates' } as const;
  const { read } = evaluateProfile(source.profile);
  const count = read(source.metric);
  // The default of one message at a time says nothing about the service.
  const isUnknown = isOpen(profile, 'consumer.concurrency') && count === read('crash.mostRunning');
  return count > 0 && !isUnknown ? { source, mean: count, count: printAbout(count), per: 'per crash' } : undefined;
}

const commitInputs = [
  'consumer.commitBy',
  'consumer.commitInterval',
  'consumer.commitEvery',
  'consumer.commitBytes',
] as const;

function countOnLog({ figures, profile }: Plan): Count | undefined {
  const [mean, worst = 0] = ['Mean', 'Worst'].map((name) => figures.get(`rebalance.replay${name}`)?.value);
  // A system that reads the log itself resumes from its own checkpoints, not from the commits of a client.
  const isUnknown = hasTrait(profile, 'effect', 'own-consumer') && !isStated(profile, 'consumer.commitInterval');
  if (mean === undefined || isUnknown) return undefined;
  const metric = 'rebalance.replayMean';
  const isOfAllTraffic =
    isOpen(profile, 'consumer.instances') &&
    (isOpen(profile, 'source.partitions') || inputNumber(profile, 'source.partitions') > 1) &&
    evaluateProfile(withValues(profile, { 'consumer.instances': 2, 'source.partitions': 2 })).read(metric) <
      evaluateProfile(withValues(profile, { 'source.partitions': 2 })).read(metric);
  const counted = { source: { profile, metric }, mean, count: printAbout(mean), isOfAllTraffic };
  const { source } = profile.systems ?? {};
  // The source has no known rule for committing offsets, and the profile sets none. The checkpoint interval is then a
  // guess, so the text names it. No checkpoint is saved before a rebalance either, so every restart counts.
  if (
    source !== undefined &&
    source.commits === undefined &&
    !profile.inputs.has('consumer.batch') &&
    commitInputs.every((path) => isOpen(profile, path))
  ) {
    const interval = printEstimate(inputNumber(profile, 'consumer.commitInterval'), 's');
    return { ...counted, per: `per restart, with ${interval} checkpoints` };
  }
  const backlog = figures.has('commit.ofBacklog') ? ` (up to ${printEstimate(worst, '1')} in a backlog)` : '';
  const others = inputNumber(profile, 'rebalance.gracefulReplay') > 0 ? ' or rebalance' : ', none per graceful stop';
  return { ...counted, per: `per crash${backlog}${others}` };
}

/** Undefined if the plan has a rate for crashes. */
export function describeInterruption(plan: Plan): Interruption | undefined {
  const cause = plan.unknownCauses.find(
    ({ inputs }) => inputs.length === 1 && inputs[0]?.match(/(?:rebalance|crash)Rate$/),
  );
  if (cause === undefined || plan.profile.inputs.has('consumer.crashRate')) return undefined;
  const { figure } = cause;
  const count = (figure === 'duplicates.rebalance' ? countOnLog : countOnQueue)(plan);
  return count && { figure, ...count, flag: { code: nameFlagOrKey('consumer.crashRate') } };
}
