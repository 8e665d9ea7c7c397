import { expect, it } from 'vitest';
import * as model from '../../../src/model/index.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { countMissed } from '../../../src/report/diagram/missed.ts';
import { type Given, nothing } from '../../model/given.ts';

/** Callers resend for 10 min, at a rate that nobody knows. */
const service: Given = {
  'source.system': 'kafka',
  'effect.system': 'postgres',
  'source.partitions': '48',
  'workload.throughput': '20000/s',
  'consumer.rebalanceRate': '10/day',
  'producer.upstreamHorizon': '10 min',
};

it.each<[string, Given, number | undefined]>([
  ['storedPositionNarrow', {}, 0],
  ['keyedInbox', {}, 0],
  ['keyedInbox', { 'inbox.window': '5 min', 'horizons.outage': 'none', 'consumer.pollInterval': '1 min' }, undefined],
  ['storedPosition', {}, undefined],
])(
  'a cause with an unknown rate affects missed duplicates only if the design does not remove it: %s with %j',
  (key, given, missed) => {
    const flags = Object.entries({ ...service, ...given }).map(([path, text]) => ({ flag: '--set', path, text }));
    const plan = model.plan(loadProfile({ flags }, nothing));
    const counts = plan.designs
      .filter((design) => design.key === key)
      .map((design) => countMissed(plan, design)?.value);
    expect(plan.unknownCauses).not.toEqual([]);
    expect(counts).toEqual([missed]);
  },
);
