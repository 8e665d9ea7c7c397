import { describe, expect, test } from 'vitest';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { renderMarkdown } from '../../../src/report/note/design-note.ts';
import { presetSources } from '../../profile/presets.ts';
import type { Given } from '../given.ts';

/** The plan of these values alone, over a preset where one is named. */
function planned(given: Given, preset?: string): Plan {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ flags, ...(preset !== undefined && { preset }) }, presetSources));
}

const horizonOf = ({ horizons }: Plan, id: string) => horizons.find((horizon) => horizon.id === id);
const minutes = 60;
const days = 86_400;

const sqs: Given = {
  'workload.throughput': '10/s',
  'source.lease': '600 s',
  'source.deliveries': '4',
  'source.retention': '14 d',
  'source.deadLetterRetention': '14 d',
  'inbox.window': '30 min',
};

describe('stated values override the catalogue and presets', () => {
  test.each<[about: string, given: Given, preset: string | undefined, id: string, seconds: number]>([
    [
      'SQS FIFO, a lease of 10 min, 4 deliveries',
      { 'source.system': 'sqs-fifo', ...sqs },
      undefined,
      'redelivery',
      40 * minutes,
    ],
    [
      'SQS FIFO, dead letters whose age begins anew',
      { 'source.system': 'sqs-fifo', ...sqs },
      undefined,
      'deadLetter',
      28 * days,
    ],
    [
      'SQS standard, dead letters that keep their age',
      { 'source.system': 'sqs-standard', ...sqs },
      undefined,
      'deadLetter',
      14 * days,
    ],
    [
      'a preset of 10 min',
      { 'source.lease': '600 s', 'source.deliveries': '10' },
      'sqs-to-postgres',
      'redelivery',
      100 * minutes,
    ],
    ['a preset of 7 d of replay', { 'source.retention': '14 d' }, 'payments-ledger', 'replay', 14 * days],
    [
      'a stated horizon below its ingredients',
      { ...sqs, 'source.kind': 'queue', 'horizons.redelivery': '5 min' },
      undefined,
      'redelivery',
      40 * minutes,
    ],
    [
      'a stated dead-letter horizon below its ingredients',
      { ...sqs, 'source.system': 'sqs-fifo', 'horizons.deadLetter': '7 d' },
      undefined,
      'deadLetter',
      28 * days,
    ],
    [
      'a stated horizon over what a preset says',
      { 'horizons.redelivery': '2 min' },
      'sqs-to-postgres',
      'redelivery',
      120,
    ],
    [
      'a replay that goes back less far than the log',
      { 'workload.throughput': '1/s', 'source.kind': 'log', 'source.retention': '7 d', 'horizons.replay': '1 d' },
      undefined,
      'replay',
      days,
    ],
    [
      'a stated horizon above its ingredients',
      { ...sqs, 'source.kind': 'queue', 'horizons.redelivery': '50 min' },
      undefined,
      'redelivery',
      50 * minutes,
    ],
  ])('%s', (_about, given, preset, id, seconds) => {
    expect(horizonOf(planned(given, preset), id)?.seconds).toBe(seconds);
  });

  test('a window shorter than the derived maximum delays is not covered', () => {
    const { findings } = planned({ 'source.system': 'sqs-fifo', ...sqs });
    expect(findings.map(({ rule }) => rule)).toContain('window.not-covered');
  });

  test.each(['horizons.redelivery', 'horizons.deadLetter'])(
    '%s is reported if it is shorter than other inputs imply',
    (path) => {
      const disagrees = (seconds: string): boolean =>
        planned({ ...sqs, 'source.system': 'sqs-fifo', [path]: seconds }).findings.some(
          ({ rule }) => rule === 'inputs.disagree',
        );
      expect(disagrees('5 min')).toBe(true);
      expect(disagrees('28 d')).toBe(false);
    },
  );

  test('a delay that a preset sets to none stays absent, whatever retention is stated', () => {
    expect(horizonOf(planned({ 'source.retention': '60 d' }, 'analytics-read-model'), 'replay')).toBeUndefined();
  });
});

describe('an assumption', () => {
  const kafka = planned({ 'workload.throughput': '100/s', 'inbox.window': '7 d', 'source.system': 'kafka' });

  test('never confirms a window, and is named in the verdict', () => {
    expect(kafka.horizons.map(({ assumed }) => assumed?.length)).not.toContain(undefined);
    expect(renderMarkdown(kafka, undefined, { full: true })).toMatch(
      /a manual replay \| 7 d \| covered if --source-retention is 7 d/,
    );
    expect(renderMarkdown(kafka, undefined, { full: true })).not.toContain('✓ covered');
    const condition = kafka.designs
      .flatMap(({ conditions }) => conditions)
      .find(({ id }) => id === 'window-covers-the-horizons');
    expect(condition).toMatchObject({ holds: undefined });
  });

  test('does not report a window as too long until the outage, replay and dead-letter delays are stated', () => {
    const long: Given = { 'workload.throughput': '1/s', 'inbox.window': '365 d', 'horizons.producerRetry': '1 min' };
    const rules = (given: Given): readonly string[] => planned({ ...long, ...given }).findings.map(({ rule }) => rule);
    expect(rules({})).not.toContain('window.far-too-long');
    expect(rules({ 'horizons.outage': 'none', 'horizons.replay': 'none' })).not.toContain('window.far-too-long');
    expect(rules({ 'horizons.outage': 'none', 'horizons.replay': 'none', 'horizons.deadLetter': 'none' })).toContain(
      'window.far-too-long',
    );
  });
});

test('a maximum delay of none has no verdict and no metric', () => {
  const stated = planned({ 'workload.throughput': '1/s', 'horizons.outage': 'none', 'horizons.replay': '1 d' });
  expect(stated.horizons.map(({ id }) => id)).toEqual(['replay']);
  expect(stated.figures.has('horizon.outage')).toBe(false);
  expect(renderMarkdown(stated, undefined, { full: true })).toMatch(/`outage` \| none/);
});

test.each([
  ['practices.marker', 'after-effect'],
  ['practices.uniqueness', 'read-before-write'],
])('no window covers anything where %s is %s', (path, word) => {
  const open = planned({ 'workload.throughput': '1/s', 'horizons.replay': '1 d', [path]: word });
  expect(horizonOf(open, 'replay')).toMatchObject({ covered: false, unprotectedBy: path });
  expect(open.findings.map(({ rule }) => rule)).not.toContain('window.not-covered');
});

test('existing rows have a size even without a throughput', () => {
  const { figures } = planned({ 'inbox.rowsToday': '100M', 'inbox.rowSize': '120 B' });
  expect(figures.get('inbox.bytesToday')?.value).toBe(12e9);
});
