import { describe, expect, test } from 'vitest';
import { loadProfile, plan, type ProfileValues, renderText } from '../../../src/index.ts';
import { runRules, tryChange } from '../../../src/model/diagnosis/change.ts';
import { planBriefly } from '../../../src/model/index.ts';

const day = 86_400;
const planOf = (values: ProfileValues) => plan(loadProfile({ values }));
const listIds = (problems: readonly { id: string }[]) => problems.map(({ id }) => id);
const listProblems = (values: ProfileValues) =>
  planOf(values).findings.flatMap(({ rule, level }) => (level === 'info' ? [] : rule));

describe.each([runRules, planBriefly])('tryChange with $name', (planWith) => {
  const inbox = { source: 'sqs', database: 'postgres', throughput: '50/s', design: 'inbox-table', redrive: '3d' };
  const tryWindow = (values: ProfileValues, seconds: number) =>
    tryChange<ReturnType<typeof planWith>>(planOf({ ...inbox, ...values }), { 'inbox.window': seconds }, planWith);

  test('reports the finding that a change adds or removes', () => {
    expect(listIds(tryWindow({ window: '7d' }, day).added)).toContain('window.not-covered');
    const longer = tryWindow({ window: '1d' }, 7 * day);
    expect([longer.added, listIds(longer.removed)]).toEqual([[], expect.arrayContaining(['window.not-covered'])]);
  });

  test('reports a window that falls further short, although its finding stays the same', () => {
    expect(tryWindow({ window: '2d' }, day).added).toMatchObject([{ kind: 'protection', id: 'deadLetter' }]);
  });

  test('reports a window that falls further short of the assumed resend delay', () => {
    expect(listIds(tryWindow({ window: '8min' }, 240).added)).toContain('upstream');
  });

  test('reports a finding that the profile would accept', () => {
    const accept = [{ rule: 'window.not-covered', reason: 'Kept from last year' }];
    expect(listIds(tryWindow({ window: '7d', accept }, day).added)).toContain('window.not-covered');
  });
});

describe('a shorter resend window', () => {
  const offsets = {
    source: 'kafka',
    database: 'postgres',
    throughput: '2000/s',
    design: 'stored-offsets',
    'resend-window': '7d',
    'resend-delay': '10min',
    redrive: '3d',
    cost: 'aws',
  };

  test('is the saving if cleanup retains the keys of dead letters', () => {
    expect(planOf(offsets).cost?.saving).toMatchObject({ input: 'inbox.shortWindow.length', value: '12 min' });
    expect(listProblems({ ...offsets, 'resend-window': '12min' })).toEqual(listProblems(offsets));
  });

  test.each(['mysql', 'redis', 'dynamodb'])(
    'is no saving with keys in %s, where a redrive would outlast it',
    (store) => {
      const planned = planOf({ ...offsets, store });
      expect(listProblems({ ...offsets, store, 'resend-window': '12min' })).toContain('window.redrive-not-covered');
      expect(planned.cost?.saving?.input).not.toBe('inbox.shortWindow.length');
      expect(renderText(planned, { full: true, width: 500 })).not.toContain('Shorten the resend window');
    },
  );
});
