// A warning passes CI unless the gate sees it, so each one declares a risk or has a reason not to.
import { expect, test } from 'vitest';
import { compareProtection } from '../../../src/gate/regressions.ts';
import { assessProtection, plan, unprinted } from '../../../src/model/index.ts';
import { rules } from '../../../src/model/rules/index.ts';
import { profileOf } from '../given.ts';
import { ruleCases } from './cases.ts';
import { settingsRuleCases } from './settings-cases.ts';

const reasons: Readonly<Record<string, readonly string[]>> = {
  'The gate compares the effective window with the delays.': [
    'provider.key-window-too-short',
    'table.retention-below-window',
    'window.count-limit-first',
    'window.eviction-first',
    'window.resend-not-covered',
    'window.retention-first',
  ],
  'The gate takes this risk from the design or the queue.': [
    'broker.redelivers-forever',
    'design.keys-in-another-store',
  ],
  'It says that an input is unknown or doubtful, and nothing of what happens to messages.': [
    'inputs.ambiguous',
    'inputs.disagree',
    'inputs.rows-disagree',
    'inputs.state-window',
    'lease.not-read',
    'observed.unexplained',
    'settings.misspelled',
    'settings.not-read',
    'settings.nothing-read',
    'settings.timespan-in-days',
    'store.unknown',
    'store.utilization-unused',
    'table.cleanup-unknown',
    'table.inactive',
    'table.stale-statistics',
    'table.window-measured',
    'window.resend-delay-unknown',
  ],
  'It delays messages, and neither loses nor repeats them.': [
    'consumer.below-load',
    'consumer.idle-handlers',
    'consumer.member-id',
    'inbox.idle-transaction-never-ends',
    'outbox.relay-behind',
    'outbox.relay-too-slow',
    'transaction.one-a-message',
    'transaction.partitions-not-verified',
    'transaction.two-phase-commit',
  ],
  'It concerns the size or load of a store.': [
    'cleanup.budget-below-batch',
    'cleanup.cycle-exceeds-interval',
    'inbox.cleanup-unsupported',
    'outbox.dead-rows',
    'position.dead-rows',
    'position.flush-ceiling',
    'store.index-exceeds-memory',
    'store.interleaved-streams',
    'store.large-in-memory',
    'store.limit-exceeded',
    'store.near-capacity',
    'store.row-far-above-model',
    'table.cleanup-behind',
    'table.id-runs-out',
    'table.no-cleanup-index',
    'window.partition-far-longer',
  ],
};

/** The rules that do not say in their description that they can also warn. */
const alsoWarn = new Set(['consumer.below-load', 'outbox.relay-too-slow']);

const warnings = rules.filter(({ id, level, when }) => level === 'warning' || /warning/.test(when) || alsoWarn.has(id));

test('every rule that can warn declares a risk, or has a reason not to', () => {
  const withoutRisk = warnings.filter(({ risk }) => risk === undefined).map(({ id }) => id);
  expect(withoutRisk.toSorted()).toEqual(Object.values(reasons).flat().toSorted());
});

test.each(
  [...ruleCases, ...settingsRuleCases].filter(({ rule }) => warnings.some(({ id, risk }) => id === rule && risk)),
)('the gate sees the risk of $rule unless it is a note', ({ rule, speaks, silent }) => {
  const planned = plan(profileOf(speaks), unprinted);
  const head = assessProtection(planned);
  const isProblem = planned.findings.some((finding) => finding.rule === rule && finding.level !== 'info');
  const own = head.risks.filter((risk) => risk.rules?.includes(rule));
  // More traffic alone is no regression, so both sides have the same.
  const traffic = Object.fromEntries(Object.entries(speaks).filter(([path]) => path.startsWith('workload.')));
  const base = { ...assessProtection(plan(profileOf({ ...silent, ...traffic }), unprinted)), risks: [] };
  const messages = compareProtection(base, { ...head, risks: own }).regressions.map(({ message }) => message);
  expect(own.some(({ text }) => messages.join().includes(text))).toBe(isProblem);
});
