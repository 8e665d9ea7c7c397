import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import * as library from '../../src/index.ts';
import { locateRelease } from './releases.ts';
import { describeService, serviceGrid } from './stated-services.ts';

const recorded = v.parse(
  v.record(v.string(), v.string()),
  JSON.parse(readFileSync(locateRelease('d42d6b7/stated-services.json'), 'utf8')),
);

/** The problems that 0.6.0 reported wrongly, by the services that had them. Each needs a line in the changelog. */
const corrections: readonly (readonly [services: RegExp, rules: RegExp])[] = [
  // The capacities that a preset assumes grow with the rate. A provider's limit does not.
  [
    /^preset (?!notifications|pubsub)/,
    /drain\.never-ends|consumer\.drain-too-slow|window\.not-covered|cleanup\.cannot-keep-up|position\.\w+-ceiling/,
  ],
  // These products run a listed engine.
  [/^store \w+ (?:elasticache|supabase)/, /store\.unknown/],
];

function correct(name: string): string {
  const [design, tick, ...problems] = (recorded[name] ?? '').split(', ');
  const left = problems.filter(
    (each) => !corrections.some(([services, rules]) => services.test(name) && rules.test(each)),
  );
  // ElastiCache is Redis, which has limits that an unknown store did not.
  if (name.includes('elasticache')) return correct(name.replace('elasticache', 'redis'));
  // Keys now last for the stated hour, and their TTL runs on during an assumed outage of one hour.
  const added = /^store (?:kafka|kinesis) (?:redis|dynamodb) update .* 1h$/.test(name)
    ? ['warning window.resend-not-covered']
    : [];
  // This preset has no tick at any rate, because its design leaves duplicates.
  const isSafe = left.length === 0 && problems.length > 0 && !name.includes('flink-to-kafka');
  return [design, isSafe ? 'tick' : tick, ...left, ...added].join(', ');
}

test('the record has every service', () => {
  expect(Object.keys(recorded)).toEqual([...serviceGrid.keys()]);
});

test.each([...serviceGrid])('%s has the design and the verdict of 0.6.0, or a listed correction', (name, load) => {
  expect(describeService(library, load)).toBe(correct(name));
});
