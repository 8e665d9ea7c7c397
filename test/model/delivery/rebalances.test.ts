import { describe, expect, test } from 'vitest';
import { SplitMix64 } from '../../../src/model/explore/draws.ts';
import { type Given, planOf } from '../given.ts';
import { holdsFigures } from './figures.ts';

/** A group that reads a log and is rebalanced once a day. */
const group: Given = {
  'source.kind': 'log',
  'workload.throughput': '400/s',
  'consumer.rebalanceRate': '1/day',
  'consumer.gracefulShare': '0%',
};
const timer: Given = { ...group, 'consumer.commitInterval': '1 s' };
const eager: Given = { ...timer, 'consumer.assignment': 'eager', 'consumer.commitsOnRevoke': 'no' };

describe('a rebalance replays what was applied and not committed', () => {
  holdsFigures([
    ['half an interval of a timer', timer, { 'rebalance.replayMean': 200, 'rebalance.replayWorst': 400 }],
    [
      'half of a count',
      { ...group, 'consumer.commitEvery': '200 msg' },
      { 'rebalance.replayMean': 99.5, 'rebalance.replayWorst': 199 },
    ],
    [
      'nothing after a commit of each message',
      { ...group, 'consumer.commitBy': 'each' },
      { 'duplicates.rebalance': 0, 'duplicates.rebalanceWorst': 0 },
    ],
    [
      'the arrivals of 5 ms where nobody says how long a commit takes',
      { ...group, 'consumer.commitBy': 'fetch', 'consumer.fetch': '500 msg', 'consumer.instances': '1' },
      { 'commit.fetched': undefined, 'rebalance.replayMean': 400 * 0.005 },
    ],
    [
      'everywhere in an eager group that does not commit when it gives up its partitions',
      { ...eager, 'consumer.instances': '2' },
      { 'duplicates.rebalance': 200 },
    ],
    [
      'and everywhere but at the member that left in good order',
      { ...eager, 'consumer.instances': '4', 'consumer.gracefulShare': '100%' },
      { 'duplicates.rebalance': 150 },
    ],
    [
      'of one member where the others commit first',
      { ...timer, 'consumer.assignment': 'eager', 'consumer.commitsOnRevoke': 'yes', 'consumer.instances': '4' },
      { 'duplicates.rebalance': 50 },
    ],
    [
      'of one member where the others keep their partitions, and of the fullest at worst',
      { ...timer, 'consumer.assignment': 'cooperative', 'consumer.instances': '4', 'source.partitions': '6' },
      { 'rebalance.replayMean': 50, 'rebalance.replayWorst': (400 * 2) / 6 },
    ],
    [
      'everything where nobody counted the members',
      { ...timer, 'consumer.assignment': 'cooperative' },
      { 'rebalance.replayMean': 200 },
    ],
    [
      'as much as the group consumes while it catches up',
      { ...timer, 'consumer.drainRate': '1200/s' },
      { 'rebalance.replayWhileCatchingUp': 1200, 'rebalance.replayWhileCatchingUpMean': 600 },
    ],
  ]);
});

describe('a timer and a count', () => {
  const both: Given = { ...group, 'consumer.commitInterval': '60 s', 'consumer.commitEvery': '10,000 msg' };
  holdsFigures([
    [
      'commit by the timer below the rate where the count is full first',
      { ...both, 'workload.throughput': '100/s' },
      { 'commit.countFrom': 166.7, 'rebalance.replayMean': 3000, 'rebalance.replayWorst': 6000 },
    ],
    [
      'by the count above it, be it at peak only',
      { ...both, 'workload.throughput': '100/s', 'workload.peakFactor': '2' },
      { 'rebalance.replayMean': 3000, 'rebalance.replayWorst': 9999 },
    ],
    [
      'and by bytes where those come first',
      { ...both, 'consumer.commitBytes': '5 MB', 'source.messageSize': '1 kB' },
      { 'rebalance.replayMean': 2499.5, 'commit.countFrom': 5000 / 60 },
    ],
  ]);
});

describe('commits after each fetch', () => {
  const fetch: Given = { ...group, 'consumer.commitBy': 'fetch', 'consumer.fetch': '500 msg' };

  /** A loop that takes 1 ms a message, and 8 ms to commit and ask for more. */
  const loop = (throughput: string): Given => ({
    ...fetch,
    'workload.throughput': throughput,
    'consumer.instances': '1',
    'consumer.workTime': '1 ms',
    'consumer.acknowledgeTime': '8 ms',
  });

  holdsFigures([
    ['replay next to nothing of a quiet topic', loop('100/s'), { 'rebalance.replayMean': 0.8 }],
    [
      'replay half a fetch of a backlog',
      loop('1000/s'),
      { 'rebalance.replayMean': 249.5, 'rebalance.replayWorst': 500 },
    ],
    [
      'replay a full fetch only at worst where the load is not known',
      fetch,
      { 'rebalance.replayMean': 400 * 0.005, 'rebalance.replayWorst': 500 },
    ],
    [
      'are what kafkajs does beside its timer',
      {
        ...timer,
        'source.system': 'kafkajs',
        'consumer.fetch': '500 msg',
        'consumer.instances': '1',
        'consumer.workTime': '10 us',
        'consumer.acknowledgeTime': '0.25 ms',
      },
      { 'rebalance.replayMean': 0.1 },
    ],
    [
      'are an interval of nothing',
      { ...group, 'consumer.commitInterval': '0 s', 'consumer.fetch': '100 msg' },
      { 'rebalance.replayWorst': 100 },
    ],
  ]);

  // Simulated values that came with the formula: 0.8 at a tenth of the load, 106 at 0.96, 249.5 in a backlog.
  test.each([0.1, 0.5, 0.8, 0.96])('replay what a simulated loop has not committed at a load of %d', (load) => {
    const planned = planOf(loop(`${load * 1000}/s`)).figures.get('rebalance.replayMean')?.value ?? Number.NaN;
    const counted = simulated(load);
    expect(planned / counted, `planned ${planned}, simulated ${counted}`).toBeGreaterThan(0.85);
    expect(planned / counted, `planned ${planned}, simulated ${counted}`).toBeLessThan(1.15);
  });
});

/** What a loop has applied and not committed at a random moment; times in those of one message, a commit takes eight. */
function simulated(load: number): number {
  const random = new SplitMix64(4);
  const pause = (): number => -Math.log(1 - random.next()) / load;
  let [now, next, waiting, uncommitted] = [0, pause(), 0, 0];
  const until = 2_000_000;
  const arrive = (): void => {
    for (; next <= now; next += pause()) waiting += 1;
  };
  while (now < until) {
    arrive();
    if (waiting === 0) {
      now = next;
      arrive();
    }
    const fetched = Math.min(500, waiting);
    waiting -= fetched;
    // While the k-th is worked on, k - 1 are applied; while the commit is under way, all of them.
    uncommitted += (fetched * (fetched - 1)) / 2 + 8 * fetched;
    now += fetched + 8;
  }
  return uncommitted / now;
}
