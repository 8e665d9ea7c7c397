import * as v from 'valibot';
import { count, described, designKey, flag, number, text, texts } from './document.ts';

const money = described(v.nullable(number), 'USD per month; null if unknown.');
const isLowerBound = described(flag, 'The retention of the short-window dedup table is not set.');
const weaker = described(flag, 'The guarantee is weaker than that of keys committed with the effect.');

const resources = {
  dataBytes: v.exactOptional(number),
  diskBytes: v.exactOptional(described(number, 'Peak size with headroom, per node.')),
  memoryBytes: v.exactOptional(described(number, 'The hot index, or all keys of an in-memory store.')),
  walPerSecond: v.exactOptional(number),
  peakWriteUnits: v.exactOptional(number),
  replicas: v.exactOptional(number),
  instance: v.exactOptional(text),
  monthly: v.exactOptional(money),
  isLowerBound,
};

const growth = v.object({
  perYear: number,
  projections: v.array(v.object({ month: count, throughput: number, ...resources })),
  firstLimit: v.exactOptional(v.object({ month: count, limit: text, text })),
});

export const provisioning = described(
  v.object({
    headroom: number,
    designs: v.array(
      v.object({ key: designKey, name: text, selected: flag, weaker, ...resources, growth: v.exactOptional(growth) }),
    ),
  }),
  'The resources of each design that keeps data in the dedup store.',
);

const serviceCost = { service: text, design: text, monthly: money, isLowerBound, weaker };

const line = v.object({
  component: described(text, 'instance, storage, writes, or effectSurcharge, which is not part of the total.'),
  label: text,
  quantity: v.nullable(number),
  unit: text,
  unitPrice: v.nullable(number),
  monthly: money,
});

export const cost = described(
  v.object({
    ...serviceCost,
    serviceName: text,
    currency: text,
    basis: described(text, 'The dates and region of the prices.'),
    lines: v.array(line),
    problem: v.exactOptional(described(text, 'Why the cost is unknown.')),
    instance: v.exactOptional(v.object({ name: text, reason: text, nearStep: v.exactOptional(text) })),
    saving: v.exactOptional(v.object({ input: text, value: text, text, monthly: number })),
    notes: texts,
    notSized: texts,
    services: v.array(v.object(serviceCost)),
  }),
  'What the recommended or chosen design adds to the bill. Present if cost.service is set.',
);
