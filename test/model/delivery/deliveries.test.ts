import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { inputNumber } from '../../../src/model/evaluation/input-values.ts';
import {
  countDeliveriesWithin,
  listDeliveryTimeouts,
  findFirstLongEnough,
  computeLastDeliveryTime,
  countPeakDeliveries,
} from '../../../src/model/delivery/deliveries.ts';
import { type Given, log, profileOf } from '../given.ts';

const intervalsOf = (given: Given) => listDeliveryTimeouts(profileOf(given));
const numberOf = (given: Given, name: string) => inputNumber(profileOf(given), name);

/** Times at which a broker hands a message out again while nobody settles it, walked through one after the other. */
function startsOf(intervals: readonly number[], until: number): readonly number[] {
  const starts = [0];
  for (let at = 0; ;) {
    at += intervals[Math.min(starts.length, intervals.length) - 1] ?? Number.NaN;
    if (!(at < until)) return starts;
    starts.push(at);
  }
}

const curve = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 5 });

describe('intervals between deliveries', () => {
  test.each<[what: string, given: Given, intervals: readonly number[]]>([
    ['the lease', { 'source.lease': '30 s' }, [30]],
    ['the curve, in the place of the lease', { 'source.lease': '30 s', 'source.backoff': '[1 s, 5 s]' }, [1, 5]],
    ['as long as the client renews', { 'source.lease': '30 s', 'consumer.leaseRenewal': '5 min' }, [300]],
    ['never less than the lease', { 'source.lease': '30 s', 'consumer.leaseRenewal': '10 s' }, [30]],
    [
      'no longer than the broker lets a lease grow',
      { 'source.lease': '30 s', 'consumer.leaseRenewal': '1 d', 'source.leaseMaximum': '12 h' },
      [43_200],
    ],
    [
      'bare where a renewal comes too late',
      { 'source.lease': '30 s', 'consumer.leaseRenewal': '5 min', 'consumer.renewEvery': '30 s' },
      [30],
    ],
    [
      'without end where only the pace of renewals is known',
      { 'source.lease': '30 s', 'consumer.renewEvery': '9 s' },
      [Infinity],
    ],
    ['none of a log', { ...log, 'source.backoff': '[1 s]' }, []],
    ['none where nobody gives a lease', {}, []],
  ])('are %s', (_, given, intervals) => {
    expect(intervalsOf(given)).toEqual(intervals);
  });
});

describe('the deliveries that start before processing ends', () => {
  test('match a step-by-step simulation', () => {
    fc.assert(
      fc.property(curve, fc.integer({ min: 1, max: 400 }), (intervals, work) => {
        expect(countDeliveriesWithin(intervals, work)).toBe(startsOf(intervals, work).length);
      }),
    );
  });

  test('are one if the processing time equals the visibility timeout, despite floating-point error', () => {
    expect(countDeliveriesWithin([30], 30)).toBe(1);
    expect(countDeliveriesWithin([0.1], 0.3)).toBe(3);
    expect(countDeliveriesWithin([0.1], 0.1 + 0.2)).toBe(3);
  });

  test('are unbounded with an interval of 0, and one with an infinite interval', () => {
    expect(countDeliveriesWithin([0], 1)).toBe(Infinity);
    expect(countDeliveriesWithin([Infinity], 1e9)).toBe(1);
  });
});

test('firstLongEnough finds the first delivery whose timeout covers the processing time', () => {
  expect(findFirstLongEnough([1, 5, 30], 8)).toBe(3);
  expect(findFirstLongEnough([2, 9, 4], 9)).toBe(2);
  expect(findFirstLongEnough([1, 5], 8)).toBe(Infinity);
});

test('mostWithin counts the deliveries in the busiest period of a given length', () => {
  fc.assert(
    fc.property(curve, fc.integer({ min: 1, max: 200 }), fc.integer({ min: 1, max: 12 }), (intervals, span, most) => {
      const starts = startsOf([...intervals, ...Array(12).fill(intervals.at(-1) ?? 1)], 1000).slice(0, most);
      const counts = starts.map((from) => starts.filter((at) => at >= from && at < from + span).length);
      expect(countPeakDeliveries(intervals, span, most)).toBe(Math.max(...counts));
    }),
  );
});

/** When deliveries begin that each wait for their interval and for one of so many handlers, found step by step. */
function lastStart(intervals: readonly number[], deliveries: number, handlers: number, work: number): number {
  const busyUntil = Array<number>(handlers).fill(0);
  let start = 0;
  for (let delivery = 0; delivery < deliveries; delivery += 1) {
    const due = delivery === 0 ? 0 : start + (intervals[Math.min(delivery, intervals.length) - 1] ?? Number.NaN);
    const handler = busyUntil.indexOf(Math.min(...busyUntil));
    start = Math.max(due, busyUntil[handler] ?? 0);
    busyUntil[handler] = start + work;
  }
  return start;
}

describe('the last delivery', () => {
  const handlers = fc.integer({ min: 1, max: 6 });
  const deliveries = fc.integer({ min: 2, max: 40 });
  const work = fc.integer({ min: 0, max: 200 });

  test('starts at the time that a simulation of the handlers gives', () => {
    fc.assert(
      fc.property(curve, deliveries, handlers, work, (intervals, count, free, seconds) => {
        expect(computeLastDeliveryTime(intervals, count, free, seconds)).toBe(
          lastStart(intervals, count, free, seconds),
        );
      }),
    );
  });

  test('never begins earlier with a longer interval or one more delivery', () => {
    const longer = fc.nat({ max: 30 });
    fc.assert(
      fc.property(curve, deliveries, handlers, work, longer, (intervals, count, free, seconds, more) => {
        const before = computeLastDeliveryTime(intervals, count, free, seconds);
        for (const [changed] of intervals.entries()) {
          const grown = intervals.map((interval, index) => (index === changed ? interval + more : interval));
          expect(computeLastDeliveryTime(grown, count, free, seconds)).toBeGreaterThanOrEqual(before);
        }
        expect(computeLastDeliveryTime(intervals, count + 1, free, seconds)).toBeGreaterThanOrEqual(before);
      }),
    );
  });

  test('is computed quickly for any number of deliveries', () => {
    expect(computeLastDeliveryTime([30], 1e9, 2, 10)).toBe(30 * (1e9 - 1));
    expect(computeLastDeliveryTime([10], 1e6 + 1, 2, 40)).toBeCloseTo(20 * 1e6, -2);
    expect(computeLastDeliveryTime([30], Infinity, 1, 0)).toBe(Infinity);
  });
});

test.each<[name: string, given: Given, value: number]>([
  ['lease.waits', { 'source.lease': '30 s', 'source.deliveries': '5' }, 120],
  ['lease.waits', { 'source.backoff': '[1 s, 5 s, 30 s]', 'source.deliveries': '6' }, 96],
  ['lease.waits', { 'source.lease': '30 s', 'source.deliveries': '1' }, Number.NaN],
  ['lease.waits', { 'source.lease': '30 s' }, Number.NaN],
  ['lease.waits', { 'source.lease': '30 s', 'source.leaseCheck': '10 s', 'source.deliveries': '4' }, 120],
  [
    'lease.waits',
    {
      'source.backoff': '[1 s, 5 s, 30 s]',
      'source.deliveries': '5',
      'consumer.slowTime': '8 s',
      'consumer.instances': '1',
    },
    8 + 8 + 30 + 30,
  ],
  ['lease.lastWait', { 'source.backoff': '[1 s, 5 s]', 'source.deliveries': '1', 'source.leaseCheck': '2 s' }, 3],
  ['lease.lastWait', { 'source.backoff': '[1 s, 5 s]', 'source.deliveries': '9', 'source.leaseCheck': '2 s' }, 7],
  ['lease.copiesOfSlow', { 'source.lease': '30 s', 'consumer.slowTime': '900 s' }, 30],
  [
    'lease.copiesOfSlow',
    { 'source.lease': '30 s', 'consumer.slowTime': '900 s', 'source.lateAcknowledgement': 'refused' },
    Infinity,
  ],
  [
    'lease.copiesOfWork',
    {
      'source.backoff': '[1 s, 5 s, 30 s]',
      'consumer.workTime': '8 s',
      'source.lateAcknowledgement': 'until-redelivered',
    },
    3,
  ],
])('%s', (name, given, value) => {
  expect(numberOf(given, name)).toBe(value);
});
