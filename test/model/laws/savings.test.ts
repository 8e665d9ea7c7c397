// No other flag gives a safe plan with a clearly lower bill, unless the summary names it or something as cheap,
// to within 5%.
import { assert, expect, test } from 'vitest';
import { loadProfile, plan, type Plan, renderText } from '../../../src/index.ts';
import { compareDesigns, countShards, listOffers, planCorrected, unprinted } from '../../../src/model/index.ts';
import { printArgument } from '../../../src/profile/input-names.ts';
import { readSummary } from '../../report/plan/summary-parts.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../given.ts';
import { Dice } from '../soundness/services.ts';
import { routes } from './services.ts';

const sources = [...new Set(routes.map(({ source = '' }) => source))];
const stores: readonly Given[] = [
  ...['postgres', 'mysql', 'aurora-postgres', 'dynamodb', 'redis'].map((database) => ({ database })),
  { database: 'postgres', effect: 'insert' },
  { store: 'redis', effect: 'call' },
];

const facts: readonly Given[] = [
  {},
  { 'stable-event-time': 'true' },
  { 'resend-delay': '10min' },
  { 'resend-delay': '3d' },
  { 'resend-delay': 'none' },
  { 'key-order': 'time-ordered' },
  { peak: '3x' },
  { 'inbox.window': '30d' },
  { 'inbox.key.length': '500B' },
];

function drawService(seed: number, route: Given): Given {
  const dice = new Dice(seed);
  return { ...route, throughput: `${dice.between(100, 60_000)}/s`, ...dice.pick(facts), ...dice.pick(facts) };
}

const sampled = Array.from({ length: byEffort(5, 60) }, (_, seed) => {
  const dice = new Dice(seed + 2 ** 40);
  return drawService(seed, { source: dice.pick(['kafka', 'kafka', 'kinesis', 'sqs']), ...dice.pick(stores) });
});
const everyRoute = sources
  .flatMap((source) => stores.map((store) => ({ source, ...store })))
  .map((route, at) => drawService(1000 + at, route));
const services = byEffort(sampled, [...sampled, ...everyRoute]);

const planPriced = (values: Given) => plan(loadProfile({ values: { ...values, cost: 'aws' } }), unprinted);
const readBill = ({ figures }: Plan) => figures.get('cost.total')?.value ?? Infinity;

const listOtherFlags = ({ profile }: Plan): readonly Given[] => [
  ...['inbox-table', 'time-partitioned-inbox', 'stored-offsets', 'stored-offsets-only', 'claim'].map((design) => ({
    design,
  })),
  { design: 'time-partitioned-inbox', 'partition-interval': '1h' },
  { design: 'stored-offsets', 'inbox.shortWindow.retention': 'drop-partitions' },
  // A sender that pushes waits for the response to each message, so nobody can build that batch.
  ...(profile.inputs.get('source.pushes')?.value === true ? [] : [{ 'inbox.messagesPerTransaction': '50' }]),
  ...[2, 4].map((factor) => ({ 'provision.shards': String(factor * countShards(profile)) })),
];

/** The bills that a reader finds: in the rows that catch duplicates, in "Saving", and in a question about a design. */
function listNamedBills(text: string): readonly number[] {
  const { rows, lines } = readSummary(text);
  const read = (label: string) => (lines.get(label) ?? []).join(' ');
  const questions = ['Decide', 'Decide first'].map(read).filter((part) => /--design|--stable-event-time/.test(part));
  return [...rows.filter((row) => !/\b(?:none|unsafe|unusable)\b/.test(row)), read('Saving'), ...questions]
    .flatMap((part) => [...part.replaceAll(/\(\$[\d,.]+ without dedup\)/g, '').matchAll(/\$([\d,]+(?:\.\d+)?)/g)])
    .map(([, amount = '']) => Number(amount.replaceAll(',', '')));
}

test.each(services)('no clear saving is hidden for %j', (values) => {
  const planned = plan(loadProfile({ values: { ...values, cost: 'aws' } }));
  const bill = readBill(planned);
  const named = Math.min(...listNamedBills(renderText(planned)));
  const hidden = listOtherFlags(planned)
    .map((flags) => ({ flags, other: planPriced({ ...values, ...flags }) }))
    .filter(({ other }) => planned.corrected === undefined && other.verdict.safe)
    .map(({ flags, other }) => ({ flags, bill: Math.ceil(readBill(other)) }))
    .filter((other) => other.bill <= Math.min(0.75 * bill, bill - 100) && 1.05 * other.bill < named);
  expect({ bill, named, hidden }).toEqual({ bill, named, hidden: [] });
});

test.each(services)('an offer has the bill of its own plan, with or without --cost, for %j', (values) => {
  const [priced, unpriced] = [{ ...values, cost: 'aws' }, values].map((each) =>
    compareDesigns(plan(loadProfile({ values: each }))),
  );
  assert(priced && unpriced);
  const offers = listOffers(priced, undefined);
  const planFixed = (each: Given) => planCorrected(planPriced(each)) ?? planPriced(each);
  const fixes = planPriced(values).corrected?.changes.map(({ input, value }) => [input, value] as const) ?? [];
  const replanned = offers.map((offer) => {
    const changes = [...fixes, ...Object.entries(offer.values)];
    const flags = Object.fromEntries(changes.map(([path, value]) => [path, printArgument(path, value)]));
    return [readBill(planFixed(values)), readBill(planPriced({ ...values, ...flags }))];
  });
  expect(offers.map(({ bills }) => bills)).toEqual(replanned);
  // The largest size of a priced service can call for more shards, and that is another plan.
  const [kinds, unpricedKinds] = [offers, listOffers(unpriced, undefined)].map((each) => each.map(({ kind }) => kind));
  expect(priced.toBuild?.shards === unpriced.toBuild?.shards ? unpricedKinds : kinds).toEqual(kinds);
});

// A row of the comparison has no bill without --cost, and a long summary has no rows.
test.each<readonly [Given, Given]>([
  [
    { source: 'kinesis', database: 'postgres', throughput: '20000/s' },
    { design: 'stored-offsets', 'inbox.shortWindow.retention': 'drop-partitions' },
  ],
  [
    { source: 'kafka', database: 'mysql', throughput: '2000/s' },
    { design: 'time-partitioned-inbox', 'partition-interval': '1h' },
  ],
])('a design that rests on event times is offered with its bill without --cost, for %j', (values, flags) => {
  const { lines } = readSummary(renderText(plan(loadProfile({ values }))));
  const [now, then] = [values, { ...values, ...flags }].map((each) =>
    Math.round(readBill(planPriced(each))).toLocaleString('en-US'),
  );
  expect(lines.get('Saving')?.join(' ')).toContain(
    `the bill is $${then} instead of $${now} on AWS, if a resend keeps the event's time`,
  );
});
