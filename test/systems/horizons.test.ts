// Every source that a user can name says how late a message can come again, or that this is not known.
import { describe, expect, test } from 'vitest';
import { loadProfile, plan } from '../../src/index.ts';
import { systemNames } from '../../src/generated/names.ts';
import { knowsOnlyTimeout, replaysWithoutEnd, unprinted } from '../../src/model/index.ts';
import { findQuotedFact } from '../../src/model/inputs.ts';
import { findSystem, listNames } from '../../src/systems/index.ts';

const [hour, day] = [3600, 86_400];
const planOf = (values: Record<string, string>) =>
  plan(loadProfile({ values: { database: 'postgres', throughput: '5/s', ...values } }), unprinted);
const read = (values: Record<string, string>, id: string) => planOf(values).figures.get(id)?.value;
const failures = (values: Record<string, string>) =>
  planOf(values)
    .findings.filter(({ level }) => level === 'failure')
    .map(({ rule }) => rule);

const spellings = systemNames
  .filter(({ system = '', name }) => name === undefined && findSystem(system)?.roles.includes('source'))
  .map(({ words }) => words[0]);
const sources = [...new Set([...listNames('source').keys(), ...spellings])];

describe.each(sources)('%s', (source) => {
  const { profile, figures } = planOf({ source });
  const value = (id: string) => figures.get(id)?.value;
  const own = ['redelivery', 'replay', 'deadLetter'].map((id) => value(`horizon.${id}`) ?? 0);
  const horizon = knowsOnlyTimeout(profile, value) ? 0 : Math.max(...own);

  test('has either a horizon or the reason why it is unknown', () => {
    const isKnown = horizon > 0 || replaysWithoutEnd(profile);
    expect(findQuotedFact(profile.systems?.source, 'unknown-horizon') === undefined).toBe(isKnown);
  });

  test('gets a window that covers its horizon', () => {
    expect(value('window.effective')).toBeGreaterThanOrEqual(horizon);
  });
});

describe('retry schedules', () => {
  const sum = (retries: number, wait: (n: number) => number) =>
    Array.from({ length: retries }, (_, n) => wait(n)).reduce((total, each) => total + each);
  // The longest wait before retry n, from 0, as the source of each product computes it.
  const schedules = [
    ['oban', 19, (n: number) => 1.1 * (15 + 2 ** (n + 1))],
    ['asynq', 25, (n: number) => n ** 4 + 15 + 29 * (n + 1)],
    ['dramatiq', 20, (n: number) => Math.min(2 * 15 * 2 ** n, 7 * day)],
    ['hangfire', 10, (n: number) => n ** 4 + 15 + 29 * (n + 1)],
    ['cloud-tasks', 99, (n: number) => Math.min(0.1 * 2 ** n, hour)],
  ] as const;
  const roundUp = (seconds: number) => (seconds > day ? Math.ceil(seconds / day) * day : Math.ceil(seconds / 60) * 60);

  test.each(schedules)('%s: the horizon is the sum of the waits, also with fewer retries', (source, retries, wait) => {
    expect(read({ source }, 'horizon.redelivery')).toBe(roundUp(sum(retries, wait)));
    for (const limit of [retries, 7])
      expect(read({ source, 'consumer.retryLimit': `${limit}` }, 'horizon.redelivery')).toBe(roundUp(sum(limit, wait)));
  });

  test('a capped backoff goes on after 100 retries', () => {
    expect(read({ source: 'cloud-tasks', 'source.deliveries': '1000' }, 'horizon.redelivery')).toBe(
      roundUp(sum(999, schedules[4][2])),
    );
  });

  test.each([
    ['oban', 21],
    ['asynq', 28],
    ['dramatiq', 54],
    ['sidekiq', 28],
    ['event-grid', 8],
    ['hangfire', 7],
  ])('%s gets %i d, which leaves a week for a redrive', (source, days) => {
    expect(read({ source }, 'window.effective')).toBe(days * day);
  });

  test.each([
    ['oban', '7 d'],
    ['asynq', '7 d'],
    ['dramatiq', '30 d'],
    ['event-grid', '1 h'],
    ['rocketmq', '1 h'],
    ['azure-storage-queues', '1 d'],
    ['iot-hub', '1 h'],
    ['rabbitmq-stream', '1 h'],
    ['kurrentdb', '30 d'],
  ])('%s fails with a stated window of %s', (source, window) => {
    expect(failures({ source, design: 'inbox-table', window })).toEqual(['window.not-covered']);
  });

  test('the fix for a short window is the window that the planner would choose', () => {
    for (const source of ['oban', 'kafka', 'sqs', 'sqs-fifo']) {
      const { corrected } = planOf({ source, design: 'inbox-table', window: '1 h' });
      expect(corrected?.changes).toMatchObject([
        { input: 'inbox.window', value: read({ source }, 'window.effective') },
      ]);
    }
  });
});

describe('a log that deletes nothing', () => {
  test.each(['rabbitmq-stream', 'kurrentdb'])('%s gets stored offsets, until replays have a limit', (source) => {
    expect(planOf({ source }).recommendation.design).toBe('stored-offsets');
    const busy = { source, throughput: '3000/s', window: '3 d', 'stable-event-time': 'true' };
    expect(planOf(busy).recommendation.design).toBe('stored-offsets');
    expect(planOf({ source, replay: '7 d' }).recommendation.design).toBe('inbox-table');
    expect(planOf({ source, 'source-retention': '7 d' }).recommendation.design).toBe('inbox-table');
  });
});
