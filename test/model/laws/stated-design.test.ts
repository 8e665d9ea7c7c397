// Stating a design leaves the recommended design as it is.
import { expect, test } from 'vitest';
import { loadProfile } from '../../../src/index.ts';
import { configure } from '../../../src/model/recommend/decision.ts';
import { combine, rotateCases, sampleCases } from '../../sample-cases.ts';
import type { Given } from '../given.ts';
import { designNames, routes } from './services.ts';

const recommend = (values: Given) => configure(loadProfile({ values })).choice.recommended.key;

/** Designs whose name also states a fact about the service. */
const exceptions: readonly { reason: string; design: RegExp; recommends: RegExp }[] = [
  {
    reason: 'Whoever sends an idempotency key knows that the provider accepts one.',
    design: /-key$/,
    recommends: /^externalKey/,
  },
  {
    reason: 'The name says that the handler writes by key, where the planner only assumed a counter.',
    design: /^natural-idempotence$/,
    recommends: /^idempotentUpsert$/,
  },
];

const loads: readonly Given[] = [
  ...['20/s', '2000/s', '20000/s', '300000/s'].map((throughput) => ({ throughput })),
  // With stored offsets as the design, the short name window also sets the window of their dedup table, as released.
  { throughput: '6000/s', 'inbox.window': '1d', partitions: '12' },
  ...['call', 'insert', 'upsert', 'publish'].map((effect) => ({ throughput: '8000/s', effect })),
];

test.each(sampleCases(rotateCases(combine(routes, loads)), 3))('%j with %j', (route, load) => {
  const open = recommend({ ...route, ...load });
  const changed = designNames.flatMap((name) => {
    const key = recommend({ ...route, ...load, design: name });
    const isExempt = exceptions.some(({ design, recommends }) => design.test(name) && recommends.test(key));
    return key === open || isExempt ? [] : `${name}: ${key} instead of ${open}`;
  });
  expect(changed).toEqual([]);
});
