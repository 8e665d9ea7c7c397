import { describe, expect, test } from 'vitest';
import { designs } from '../../../src/model/designs/index.ts';
import type { DesignVerdict, Plan } from '../../../src/model/results/plan.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, log, planOf } from '../given.ts';

/** A log whose broker and provider do all that any design asks for, with every practice in order; nearly every design is rejected. */
const inOrder: Given = {
  ...log,
  'effect.harm': 'none',
  'producer.idempotent': 'yes',
  'producer.brokerWindow': '1 h',
  'horizons.producerRetry': '2 min',
  'horizons.redelivery': '5 min',
  'inbox.retention.partitionBy': 'event-time',
  'practices.key': 'business',
  'practices.uniqueness': 'constraint',
  'practices.marker': 'same-transaction',
  'practices.duplicates': 'acknowledged',
  'practices.fence': 'conditional-update',
  'practices.expiry': 'each-key',
  'practices.callResults': 'stored',
  'practices.transactionalId': 'stable-per-instance',
  'practices.readers': 'read-committed',
  'practices.acks': 'all',
  'practices.relayOrder': 'publish-then-mark',
  'outbox.claim': 'lease',
};

const inDatabase: Given = { ...inOrder, 'effect.kind': 'relative', 'effect.transactional': 'yes' };
const unnumbered: Given = { ...inDatabase, 'source.system': 'kinesis' };
const byVersion: Given = { ...inOrder, 'effect.kind': 'versioned' };
const inBroker: Given = { ...inOrder, 'effect.kind': 'broker-write' };
const outside: Given = {
  ...inOrder,
  'effect.kind': 'external-call',
  'effect.transactional': 'no',
  'effect.idempotencyKeyWindow': '24 h',
};

/** What breaks one condition alone, and the value that the reason has to name. */
const breaks: Readonly<Record<string, readonly [change: Given, names: string]>> = {
  'duplicates-are-bearable': [{ 'effect.harm': 'financial' }, '--impact is financial'],
  'loss-is-acceptable': [{ 'effect.harm': 'financial' }, '--impact is financial'],
  'effect-is-idempotent': [{ 'effect.kind': 'append' }, '--effect is insert'],
  'effect-is-transactional': [{ 'effect.transactional': 'no' }, 'effect.transactional is no'],
  'source-is-a-log': [{ 'source.kind': 'queue' }, '(it is a queue)'],
  'store-has-partitions': [{ 'inbox.store': 'mongodb' }, 'MongoDB'],
  'source-has-transactions': [{ 'source.system': 'kinesis' }, 'Kinesis'],
  'no-silent-offset-reset': [{ 'consumer.offsetReset': 'latest' }, 'consumer.offsetReset is latest'],
  'reads-committed': [
    { 'practices.readers': 'read-uncommitted', 'producer.transactional': 'yes' },
    'is read-uncommitted',
  ],
  'commits-in-order': [{ 'practices.handsOff': 'yes' }, 'practices.handsOff is yes'],
  'stays-on-one-log': [{ 'source.failover': 'yes' }, 'source.failover is yes'],
  'short-window-covers-resends': [
    { 'producer.upstreamHorizon': '1 h', 'inbox.shortWindow.length': '1 min' },
    'window (1 min)',
  ],
  'single-owner': [{ 'source.singleOwner': 'no' }, 'source.singleOwner is no'],
  'window-covers-the-horizons': [{ 'inbox.window': '1 min' }, 'The window (1 min) does not cover'],
  'partition-time-is-stable': [
    { 'inbox.retention.partitionBy': 'arrival-time' },
    'inbox.retention.partitionBy is arrival-time',
  ],
  'unique-at-commit': [{ 'practices.uniqueness': 'read-before-write' }, 'practices.uniqueness is read-before-write'],
  'marker-and-effect-together': [{ 'practices.marker': 'after-effect' }, 'practices.marker is after-effect'],
  'position-and-effect-together': [{ 'practices.marker': 'after-effect' }, 'practices.marker is after-effect'],
  'duplicate-is-acknowledged': [{ 'practices.duplicates': 'rejected' }, 'practices.duplicates is rejected'],
  'business-key-before-first-attempt': [{ 'practices.key': 'content-hash' }, 'practices.key is content-hash'],
  'id-is-the-business-key': [{ 'practices.key': 'content-hash' }, 'practices.key is content-hash'],
  'keys-expire': [
    { 'practices.expiry': 'whole-set', 'horizons.producerRetry': '0 s', 'horizons.redelivery': '0 s' },
    'practices.expiry is whole-set',
  ],
  'conditional-update': [{ 'practices.fence': 'none' }, 'practices.fence is none'],
  'producer-is-idempotent': [{ 'practices.acks': 'leader' }, 'practices.acks is leader'],
  'broker-offers-it': [{ 'producer.system': 'kinesis' }, 'Kinesis'],
  'broker-has-a-window': [{ 'producer.brokerWindow': '' }, 'producer.brokerWindow is not set'],
  'broker-window-covers-the-retries': [{ 'producer.brokerWindow': '1 min' }, 'window (1 min)'],
  'publish-then-mark': [{ 'practices.relayOrder': 'mark-then-publish' }, 'is mark-then-publish'],
  'claim-comes-free': [{ 'outbox.claim': 'permanent-mark' }, 'outbox.claim is permanent-mark'],
  'effect-is-in-the-broker': [{ 'effect.kind': 'relative' }, '--effect is update'],
  'readers-read-committed': [{ 'practices.readers': 'read-uncommitted' }, 'is read-uncommitted'],
  'one-transactional-id-an-instance': [{ 'practices.transactionalId': 'shared' }, 'is shared'],
  'effect-is-an-external-call': [{ 'effect.kind': 'append' }, '--effect is insert'],
  'provider-has-keys': [{ 'effect.idempotencyKeyWindow': '' }, '--provider-window is not set'],
  'result-is-stored': [{ 'practices.callResults': 'dropped' }, 'practices.callResults is dropped'],
  'key-window-covers-the-horizons': [{ 'effect.idempotencyKeyWindow': '1 min' }, 'retention (1 min)'],
};

/** Only a review of the code, or of the business, can tell. */
const neverBroken = [
  'sink-keeps-a-position',
  'duplicates-are-found-and-undone',
  'effect-has-a-key',
  'event-is-within-the-window',
  'event-in-the-business-transaction',
  'order-is-kept-or-versioned',
  'retries-end',
];

/** An empty text takes a value away. */
const without = (given: Given): Given => Object.fromEntries(Object.entries(given).filter(([, text]) => text !== ''));

const plans = new Map<string, Plan>();

function planned(given: Given): Plan {
  const key = JSON.stringify(given);
  const known = plans.get(key) ?? planOf(without(given));
  plans.set(key, known);
  return known;
}

const verdictOn = (given: Given, name: string): DesignVerdict | undefined =>
  planned(given).designs.find((design) => design.name === name);

const broken = ({ conditions }: DesignVerdict): readonly string[] =>
  conditions.filter(({ holds }) => holds === false).map(({ id }) => id);

const behindOutbox = [inDatabase, unnumbered].map((given): Given => ({ ...given, 'outbox.restartRate': '1/day' }));
const profiles = [inDatabase, unnumbered, byVersion, inBroker, outside, ...behindOutbox];

/** The first profile in which all that a design asks for holds. */
const homeOf = (name: string): Given | undefined =>
  profiles.find((given) => {
    const verdict = verdictOn(given, name);
    return verdict !== undefined && broken(verdict).length === 0;
  });

const conditions = Object.values(designs).flatMap(({ name }) => {
  const home = homeOf(name);
  return ((home && verdictOn(home, name)?.conditions) ?? []).map(({ id }) => ({ name, home, id }));
});

const rejections = conditions.flatMap(({ name, home, id }) => {
  const [change, names] = breaks[id] ?? [];
  if (change === undefined || names === undefined) return [];
  const given = { ...home, ...change };
  const verdict = verdictOn(given, name);
  // A combination is not judged if one of its parts is unavailable, and a design may be chosen despite a condition.
  if (verdict?.rejected === undefined) return [];
  return [{ name, id, names, failed: broken(verdict), reason: fillTemplate(verdict.rejected, planned(given)) }];
});

describe('if exactly one condition fails, the rejection quotes it and the value that breaks it', () => {
  test.each(rejections)('$name: $id', ({ id, names, failed, reason }) => {
    expect(failed).toContain(id);
    expect(reason).toContain(names);
    expect(reason.match(/It requires|does not cover/g)).toHaveLength(1);
    expect(reason.match(/(?:It requires|,|, and) that |does not cover/g)).toHaveLength(failed.length);
  });

  test('every condition has a case, unless no profile can break it', () => {
    expect(conditions.map(({ id }) => id).filter((id) => !(id in breaks) && !neverBroken.includes(id))).toEqual([]);
  });

  test('every condition that a profile can break is the reason somewhere', () => {
    expect(new Set(rejections.map(({ id }) => id))).toEqual(new Set(Object.keys(breaks)));
  });
});
