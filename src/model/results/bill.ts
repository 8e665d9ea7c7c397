import * as v from 'valibot';
import { components } from './cost.ts';
import { described, flag, number, type Shape, text, texts } from './fields.ts';
import { designIdentity } from './named-design.ts';

/** In USD per month; null is unknown. */
const money = v.nullable(number);

export type CostLine = Shape<typeof costLine>;

const costLine = v.object({
  component: v.picklist(components),
  label: text,
  quantity: v.nullable(number),
  unit: text,
  unitPrice: v.nullable(number),
  monthly: money,
});

/** The single change that lowers the added cost most: set `input` to `value`. `text` describes the change. */
export type Saving = Shape<typeof saving>;

const saving = v.object({
  input: text,
  value: text,
  text,
  monthly: described(number, 'The fall in cost.monthly.'),
  usageMonthly: described(number, 'The fall in cost.usageMonthly.'),
});

export type ServiceCost = Shape<typeof serviceCost>;

const serviceCost = v.object({
  service: text,
  ...v.pick(designIdentity, ['design', 'name']).entries,
  monthly: described(
    money,
    'The bill less the bill without dedup, in USD per month. An amount is null if it is unknown.',
  ),
  usageMonthly: described(money, 'The share of the machine and storage, without the steps between sizes.'),
  totalMonthly: described(money, 'The whole bill, as cost.total.'),
  price: v.exactOptional(described(money, 'Among services: the same as monthly.')),
  isLowerBound: described(flag, 'Whether the price leaves out a part of the design, such as the load of a unique key.'),
  weaker: described(flag, 'The guarantee is weaker than that of keys committed with the effect.'),
});

export type InstanceChoice = Shape<typeof instanceChoice>;

const instanceChoice = v.object({
  name: text,
  reason: described(text, 'Names the limit, such as memory, that decided the instance size.'),
  nearStep: v.exactOptional(described(text, 'Present if slightly more or less load would select another size.')),
});

export const costEstimate = v.object({
  ...serviceCost.entries,
  serviceName: text,
  currency: v.literal('USD'),
  basis: described(text, 'The dates and region of the prices.'),
  lines: v.array(costLine),
  problem: v.exactOptional(described(text, 'Why the cost is unknown.')),
  instance: v.exactOptional(instanceChoice),
  saving: v.exactOptional(saving),
  notes: texts,
  notSized: described(texts, 'What the estimate leaves out.'),
  services: described(v.array(serviceCost), 'If a provider was named: its services, the safest first, then by price.'),
});

/** The monthly cost of the selected design. */
export interface CostEstimate extends Shape<typeof costEstimate> {
  /** The parts of `basis` and `problem`, for a text with less room. They are not in JSON. */
  readonly parts: { readonly sources: readonly PriceSource[]; readonly unpriced?: Unpriced };
}

/** Whose prices were used: the provider's or the user's. */
export interface PriceSource {
  readonly owner: 'list' | 'your';
  /** Set if the prices of a bill are from several regions. */
  readonly regions?: string;
  /** Such as `2024-11`, or `2024-06 to 2024-11`. */
  readonly dates?: string;
}

/** Why a design has no price, in sentences. */
export interface Unpriced {
  /** Starts in lower case, because `CostEstimate.problem` prefixes it with where `cost.service` was set. */
  readonly reason: string;
  readonly detail?: string;
  readonly fix?: string;
}
