import { describe, expect, test } from 'vitest';
import { inputAt } from '../../src/model/inputs/index.ts';
import { plan } from '../../src/model/plan/plan.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { fillTemplate } from '../../src/report/template.ts';
import { findSystem, type Role, type System, systemIds } from '../../src/systems/index.ts';
import { type Given, nothing, planOf, withoutKind } from '../model/given.ts';

const everyRole = systemIds.flatMap((id): [string, Role, System][] => {
  const system = findSystem(id);
  return system === undefined ? [] : system.roles.map((role) => [id, role, findSystem(id, role) ?? system]);
});

describe.each(everyRole)('%s as %s', (id, role, system) => {
  const defaults = system.defaults[role] ?? [];
  const variant = defaults.flatMap(({ onlyWhen, onlyWith }): [string, string][] => {
    const duration = onlyWith?.find((path) => /Timeout$|^horizons/.test(path));
    if (duration !== undefined) return [[duration, '30 s']];
    return onlyWhen === undefined ? [] : [[onlyWhen.path, onlyWhen.is[0] ?? '']];
  });
  const flags = [...Object.entries({ [`${role}.system`]: id, 'workload.throughput': '100/s' }), ...variant];
  const load = (given: typeof flags) =>
    loadProfile({ flags: given.map(([path, text]) => ({ flag: '--set', path, text })) }, nothing);
  const [profile, plain] = [load(flags), load(flags.slice(0, 2))];
  const planned = plan(profile);

  if (defaults.length > 0)
    test('supplies its defaults, with the system as their origin', () => {
      for (const { path, value, fact, onlyWhen, onlyWith } of defaults) {
        const input = ((onlyWhen ?? onlyWith) ? profile : plain).inputs.get(path);
        expect(inputAt(path), path).toBeDefined();
        expect(input?.written, path).toBe(value);
        expect(input?.origin, path).toMatchObject({ kind: 'system', system: id, fact });
      }
    });

  test('is in the plan, with the duplicates that it removes and the limit of its guarantee', () => {
    expect(planned.profile.systems).toEqual({
      [role]: expect.objectContaining({ id, name: system.name, hops: system.hops, boundary: system.boundary }),
    });
  });

  test('gets a finding if and only if its published defaults disagree', () => {
    const finding = planned.findings.find(({ rule }) => rule === 'inputs.state-window');
    expect(finding !== undefined).toBe((system.unsettled ?? []).length > 0);
    for (const { path } of (system.unsettled ?? []).slice(0, 1)) expect(finding?.advice).toContain(path);
  });

  if (defaults.length > 0)
    test('reports only its unverified or derived defaults as assumed', () => {
      const finding = planned.findings.find(({ rule }) => rule === 'inputs.assumed');
      for (const { path, fact } of defaults) {
        const grade = system.facts.find((candidate) => candidate.id === fact)?.grade;
        const applies =
          planned.profile.inputs.has(path) && countsIn(path, planned.profile.inputs.get('source.kind')?.value);
        const isAssumed = (grade === 'memory' || grade === 'derived') && applies;
        expect(finding?.message.includes(`${path} `) ?? false, path).toBe(isAssumed);
      }
    });
});

function countsIn(path: string, kind: unknown): boolean {
  const condition = inputAt(path)?.onlyWhen;
  if (condition?.path !== 'source.kind') return true;
  return typeof kind === 'string' && condition.is.includes(kind);
}

test('Service Bus asks for its window, because the published defaults disagree', () => {
  const planned = planOf({ 'producer.system': 'service-bus', design: 'broker-dedup' });
  const finding = planned.findings.find(({ rule }) => rule === 'inputs.state-window');
  expect(finding?.level).toBe('warning');
  expect(fillTemplate(finding?.message ?? '', planned)).toContain('Set the window explicitly');
  expect(finding?.message).toContain('1 min or 10 min');
  const stated = planOf({ 'producer.system': 'service-bus', 'producer.brokerWindow': '10 min' });
  expect(stated.findings.map(({ rule }) => rule)).not.toContain('inputs.state-window');
});

test.each([
  ['kafka', 'broker.window-is-a-session'],
  ['pulsar', 'broker.window-is-a-sequence'],
  ['rabbitmq-stream', 'broker.window-is-a-sequence'],
  ['sqs-fifo-high-throughput', 'broker.narrow-scope'],
  ['redis-streams', 'broker.count-limit-first'],
  ['service-bus', 'broker.dedup-not-switched-on'],
])('%s gets the finding for its kind of dedup window: %s', (system, rule) => {
  const findings = planOf({ 'producer.system': system, 'producer.retryRate': '0.1%' }).findings.map(
    (finding) => finding.rule,
  );
  expect(findings).toContain(rule);
});

test('an outage of two days outlasts the default retention of Event Hubs', () => {
  const given = { 'source.system': 'event-hubs', 'horizons.outage': '2 d' };
  const rulesOf = (values: Given): string[] => plan(withoutKind(values)).findings.map(({ rule }) => rule);
  expect(rulesOf(given)).toContain('outage.exceeds-retention');
  expect(rulesOf({ ...given, 'source.retention': '7 d' })).not.toContain('outage.exceeds-retention');
});

test('a stated value overrides the default of a system', () => {
  const planned = planOf({ 'source.system': 'sqs-standard', 'source.lease': '5 min' });
  expect(planned.profile.inputs.get('source.lease')).toMatchObject({ value: 300, origin: { kind: 'flag' } });
});
