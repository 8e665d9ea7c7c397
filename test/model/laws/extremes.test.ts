// If a window, retention, timeout or limit shrinks towards nothing, a design that depends on it loses its tick.
import { expect, test } from 'vitest';
import type { Plan } from '../../../src/index.ts';
import { designOf } from '../../../src/model/index.ts';
import { inputs } from '../../../src/model/inputs/index.ts';
import type { InputDeclaration } from '../../../src/model/inputs/input.ts';
import { applies } from '../../../src/model/inputs/profile.ts';
import { hasTrait } from '../../../src/model/inputs/system.ts';
import { libraries } from '../../../src/systems/libraries.ts';
import { combine, rotateCases, sampleCases } from '../../sample-cases.ts';
import type { Given } from '../given.ts';
import { healthy } from '../soundness/healthy.ts';
import { listProblems, planQuickly } from '../soundness/matrix.ts';
import { routes } from './services.ts';

interface Limit {
  readonly path: string;
  /** Whether a service loses or repeats messages without it. This follows from what its design is, not from any rule. */
  readonly binds: (base: Plan) => boolean;
  /** The ordinary event that reaches it. */
  readonly event?: Given;
  /** The only problems that a very large value may add, other than those of capacity. */
  readonly ifLarge?: RegExp;
}

const isDesign =
  (pattern: RegExp) =>
  ({ selected }: Plan) =>
    pattern.test(selected.key);
const has =
  (path: string, value?: unknown) =>
  ({ profile }: Plan) =>
    profile.inputs.has(path) && (value === undefined || profile.inputs.get(path)?.value === value);
const always = () => true;
/** An impact of none accepts lost and repeated messages, but not a consumer that stalls. */
const hasImpact = (base: Plan) => !has('effect.harm', 'none')(base);
const hasInbox = isDesign(/Inbox|^claim/);
const hasDedupTable = isDesign(/Narrow|Unnumbered|^outboxStored/);
const hasKeysInRows = isDesign(/^uniqueRow|Upsert/);
const work = { 'consumer.workTime': '10ms' };
const outage = { 'horizons.outage': '1min' };

/** Whatever keeps a message for longer lets its duplicate come later. */
const lateDuplicate =
  /^window\.\w*-?not-covered|^provider\.(?:key-window|results)|^design\.(?:unsuitable|requirement)|^broker\.dead-letters-expire/;
/** A timeout beyond the retention also lets a message expire before its retry. */
const longTimeout = new RegExp(
  `${lateDuplicate.source}|^lease\\.|lock|^consumer\\.session|^claim\\.|^transaction\\.|^delivery\\.not-retried`,
);

const limits: readonly Limit[] = [
  {
    path: 'inbox.window',
    binds: (base) => hasInbox(base) || (hasKeysInRows(base) && base.figures.has('warehouse.mergeBytes')),
    ifLarge: /^window\.retention-first/,
  },
  { path: 'inbox.rowRetention', binds: (base) => hasInbox(base) || hasKeysInRows(base) },
  { path: 'inbox.countLimit', binds: hasInbox },
  { path: 'inbox.sizeLimit', binds: hasInbox },
  { path: 'inbox.shortWindow.length', binds: hasDedupTable },
  {
    path: 'producer.keyLifetime',
    binds: isDesign(/Inbox|^claim|Narrow|Unnumbered|^outboxStored|^external|^uniqueRow|Upsert/),
  },
  { path: 'effect.idempotencyKeyWindow', binds: isDesign(/^external/) },
  { path: 'inbox.claim.expiry', binds: isDesign(/^claim/), event: work, ifLarge: /^claim\./ },
  {
    path: 'source.deliveries',
    binds: (base) => hasImpact(base) && !has('source.deliveries', 1)(base),
    event: { 'horizons.deadLetter': 'none', 'consumer.crashRate': '1/day' },
    ifLarge: lateDuplicate,
  },
  ...['source.retention', 'source.retentionCount', 'source.retentionBytes', 'source.idleExpiry'].map((path) => ({
    path,
    binds: hasImpact,
    event: { ...outage, 'source.messageSize': '1kB' },
    ifLarge: lateDuplicate,
  })),
  {
    // Without any outage, it must outlast the first retry. A broker that sees the connection close retries at once.
    path: 'source.retention',
    binds: (base) =>
      has('source.lease')(base) &&
      !hasTrait(base.profile, 'source', 'holds-until-disconnect') &&
      !has('effect.harm', 'none')(base) &&
      !has('source.deliveries', 1)(base) &&
      !has('source.pushes', true)(base),
    event: { 'consumer.crashRate': '1/day' },
    ifLarge: lateDuplicate,
  },
  {
    path: 'source.offsetsRetention',
    binds: (base) => hasImpact(base) && designOf(base.selected).id !== 'stored-position',
    event: outage,
  },
  { path: 'source.transactionalIdExpiration', binds: isDesign(/Transactions/), event: outage },
  {
    path: 'source.transactionMaximum',
    binds: isDesign(/Transactions/),
    event: { 'producer.transactionTimeout': '1min' },
  },
  {
    path: 'source.producerIdExpiration',
    binds: isDesign(/^storedPosition(?:Idem.*)?$/),
    event: { 'horizons.producerRetry': '2min' },
  },
  { path: 'source.lease', binds: always, event: { ...work, 'consumer.leaseRenewal': '0s' }, ifLarge: longTimeout },
  { path: 'source.leaseMaximum', binds: has('source.lease'), event: work },
  { path: 'producer.transactionTimeout', binds: isDesign(/Transactions/), event: work, ifLarge: longTimeout },
  {
    path: 'inbox.idleTransactionTimeout',
    binds: (base) => isDesign(/Inbox|^stored/)(base) && has('effect.system', 'postgres')(base),
    event: work,
  },
  {
    path: 'outbox.claimLease',
    binds: isDesign(/^outbox/),
    event: { 'outbox.publishTime': '1ms', 'outbox.batch': '100', 'outbox.relays': '2' },
    ifLarge: lateDuplicate,
  },
  ...[
    'source.consumerTimeout',
    'consumer.functionTimeout',
    'consumer.timeLimit',
    'consumer.shutdownTimeout',
    'consumer.sessionTimeout',
    'consumer.pollInterval',
  ].map((path) => ({
    path,
    binds: always,
    event: work,
    ifLarge: longTimeout,
  })),
];

/** The other windows, retentions, timeouts and limits, and why a small one takes no tick by itself. */
const exceptions: readonly (readonly [RegExp, string])[] = [
  [
    /^producer\.(?:broker|requestTimeout)/,
    'It adds only resends. No design with a tick relies on the broker to remove those.',
  ],
  [
    /^consumer\.retryLimit$|^source\.deadLetterRetention$/,
    'A failed message is kept only if there are dead letters and someone reads them, which other inputs state.',
  ],
  [/^outbox\.rowRetention$/, 'Cleanup removes only rows that were published.'],
  [/^consumer\.batchWindow$/, 'It is a wait, so a shorter one is safer.'],
  [/^inbox\.measured\.retention$/, 'It is a measurement of inbox.window.'],
];

const declarations = new Map(
  Object.entries<InputDeclaration>(inputs).flatMap(([path, input]) =>
    input.kind === 'quantity' ? [[path, input] as const] : [],
  ),
);

test('every window, retention, timeout and limit is tried or has a reason', () => {
  const paths = [...declarations.keys()].filter((path) =>
    /(?:window|retention|timeout|limit|lease|expiry|expiration|lifetime|maximum)$/i.test(path),
  );
  expect(
    paths.filter(
      (path) => !limits.some((each) => each.path === path) && !exceptions.some(([pattern]) => pattern.test(path)),
    ),
  ).toEqual([]);
});

function listExtremes(path: string) {
  const { unit = '' } = declarations.get(path) ?? {};
  return unit === 's'
    ? ['1ms', '3650d']
    : ['1', '1000000000000'].map((count) => count + (unit.startsWith('B') ? 'B' : ''));
}

/** The fixes for the unsafe defaults of some clients. */
const safeDefaults = { 'practices.progress': 'after-effect', 'practices.streamsGuarantee': 'exactly-once' };

const named: readonly Given[] = [
  ...routes.map((route) => ({ ...route, ...safeDefaults })),
  ...combine(['log', 'queue'], ['update', 'insert', 'call']).map(([source, effect]) => ({ source, effect })),
  ...libraries.map(({ id }) => ({ source: 'queue', library: id })),
];

/** The design is stated, so that the planner cannot avoid the limit by recommending another. */
const services = [...Object.values(healthy), ...named.map((each) => ({ ...each, throughput: '5/s' }))].flatMap(
  (values) => {
    const base = planQuickly(values);
    const { id, choices: [design = id] = [] } = designOf(base.selected);
    return base.verdict.safe ? { values: { design, ...values }, base } : [];
  },
);

const trials = combine(services, limits).filter(
  ([{ base }, { path, binds }]) => applies(base.profile, path) && binds(base),
);

test('every limit applies to at least one service', () => {
  expect(limits.filter((limit) => !trials.some(([, each]) => each === limit))).toEqual([]);
});

const ofCapacity = /^store\.|^cleanup\.|^design\.table-exceeds/;

test.each(
  sampleCases(
    rotateCases(trials, ([service, { path }]) => [service, `${designOf(service.base.selected).id} ${path}`]).map(
      ([{ values }, limit]) => [limit.path, values, limit] as const,
    ),
    2,
  ),
)('%s in %j', (path, values, { event, ifLarge }) => {
  const known = listProblems(planQuickly({ ...values, ...event })).map(({ message }) => message);
  const [small = [], large = []] = listExtremes(path).map((value) =>
    listProblems(planQuickly({ ...values, ...event, [path]: value })).flatMap(({ rule, message }) =>
      known.includes(message) ? [] : rule,
    ),
  );
  expect(small).not.toEqual([]);
  expect(large.filter((rule) => !ofCapacity.test(rule) && ifLarge?.test(rule) !== true)).toEqual([]);
});

const unlimited = services.filter(
  ({ base }) => hasInbox(base) && applies(base.profile, 'source.deliveries') && !has('source.deliveries')(base),
);

test.each(
  sampleCases(
    rotateCases(
      combine(
        unlimited.map(({ values }) => values),
        ['15min', '2h', '1d'],
        ['5', '1000'],
      ),
    ),
    2,
  ),
)('%j with a window of %s is no less safe with a limit of %s deliveries', (values, window, limit) => {
  const list = (more: Given) =>
    listProblems(planQuickly({ ...values, 'inbox.window': window, ...more })).map(({ rule }) => rule);
  // The finding on a known delay also stands for the assumed resend, because its fix covers both.
  const withoutLimit = list({}).flatMap((rule) =>
    rule === 'window.not-covered' ? [rule, 'window.resend-not-covered'] : rule,
  );
  expect(withoutLimit).toEqual(expect.arrayContaining(list({ 'source.deliveries': limit })));
});
