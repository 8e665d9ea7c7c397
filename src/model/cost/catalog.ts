import { InputError } from '../../errors/input-error.ts';
import { listPriceFiles } from '../../generated/prices.ts';
import { findClosestMatch, findWord } from '../../units/index.ts';
import type { PriceEntry, PriceSource, ServiceEntry } from '../inputs/price-file.ts';
import { type BillingModel, GiB, type Instance, type Price, type Service } from '../inputs/prices.ts';
import { findStore } from '../stores/index.ts';

/** What one file says about one service. */
interface Layer {
  readonly id: string;
  readonly entry: ServiceEntry;
  readonly file: PriceSource;
  readonly isBuiltIn: boolean;
}

const defaultHours = 730;

function reject({ file, id }: Layer, path: readonly string[], message: string): never {
  throw new InputError([file.faultAt(['services', id, ...path], message)]);
}

/** The built-in services with the user's overrides, followed by the user's own services. */
export function buildCatalog(own?: PriceSource): readonly Service[] {
  if (own !== undefined) checkCurrency(own);
  const builtIn = listPriceFiles().map((content): PriceSource => ({
    name: `prices/${content.provider}.yaml`,
    content,
    faultAt: (path, message) => ({ place: `built-in prices ${path.join('.')}`, message }),
  }));
  const layers = [...builtIn, ...(own ? [own] : [])].flatMap((file) =>
    Object.entries(file.content.services ?? {}).map(([id, entry]) => ({ id, entry, file, isBuiltIn: file !== own })),
  );
  const stacks = new Map<string, readonly Layer[]>();
  return layers.flatMap((first) => {
    if (stacks.has(first.id)) return [];
    const known = [...stacks.keys()];
    const parent = first.entry.extends && (findWord(first.entry.extends, known) ?? first.entry.extends);
    const inherited =
      parent === undefined
        ? []
        : (stacks.get(parent) ?? reject(first, ['extends'], `"${parent}" is not a built-in or earlier service`));
    const stack = [...inherited, ...layers.filter(({ id }) => id === first.id)];
    const service = mergeService(first, stack, own, known);
    stacks.set(first.id, stack);
    return [{ ...service, ...(parent !== undefined && { extends: parent }) }];
  });
}

function checkCurrency({ content: { currency = 'USD', exchangeRate }, faultAt }: PriceSource): void {
  if (currency !== 'USD' && exchangeRate === undefined) {
    const message = `mixed currencies: this file is in ${currency}, but built-in prices and budgets are in USD. Set exchangeRate to the USD value of 1 ${currency}.`;
    throw new InputError([faultAt(['currency'], message)]);
  }
  if (currency === 'USD' && (exchangeRate ?? 1) !== 1) {
    throw new InputError([faultAt(['exchangeRate'], 'needs a currency other than USD')]);
  }
}

function mergeService(first: Layer, stack: readonly Layer[], own: PriceSource | undefined, known: string[]): Service {
  const merged = stack.reduce<ServiceEntry>(
    (below, { entry }) => ({ ...below, ...entry, rules: { ...below.rules, ...entry.rules } }),
    {},
  );
  const { billing, stores, note, rules = {}, discount = own?.content.discount ?? 0 } = merged;
  const last = stack.at(-1) ?? first;
  if (billing === undefined || stores === undefined) {
    const meant = findClosestMatch(first.id, known);
    const hint = meant === undefined ? '' : ` Did you mean ${meant}?`;
    return reject(first, [], `unknown service. A new service needs "billing" and "stores", or "extends".${hint}`);
  }
  const unsupported = stores.find((store) => !canBill(billing, store));
  if (unsupported !== undefined) reject(last, ['stores'], `billing "${billing}" does not apply to ${unsupported}`);
  const prices: Service['prices'] = Object.fromEntries(
    stack.flatMap((layer) =>
      Object.entries(layer.entry.prices ?? {}).map(([name, price]) => [
        name,
        toPrice(layer, ['prices', name], price, discount),
      ]),
    ),
  );
  const instances = mergeInstances(stack, prices, discount);
  const sizes = instances.map(({ name }) => name);
  const baseInstance =
    merged.baseInstance &&
    (findWord(merged.baseInstance, sizes) ??
      reject(last, ['baseInstance'], `"${merged.baseInstance}" is not among the instances`));
  const region = stack.findLast(({ file }) => file.content.region !== undefined)?.file.content.region;
  return {
    id: first.id,
    name: last.entry.name ?? first.entry.name ?? first.id,
    provider: first.file.content.provider ?? 'custom',
    ...(region !== undefined && { region }),
    billing,
    stores,
    hoursPerMonth: own?.content.hoursPerMonth ?? defaultHours,
    prices,
    instances,
    ...(baseInstance !== undefined && { baseInstance }),
    rules,
    ...(note !== undefined && { note }),
  };
}

function canBill(billing: BillingModel, store: string): boolean {
  if (findStore(store)?.medium === 'memory') return billing.startsWith('cache-');
  return (store === 'dynamodb' ? ['requests', 'provisioned'] : ['instance', 'shared-storage']).includes(billing);
}

function toPrice(layer: Layer, path: readonly string[], entry: PriceEntry, discount: number): Price {
  const { content, name } = layer.file;
  const { currency: expected = 'USD', exchangeRate = 1 } = content;
  const stated = typeof entry === 'object' ? entry : { amount: entry === 'unknown' ? Number.NaN : entry };
  const { amount, currency = expected, date = content.date, source = content.source ?? name } = stated;
  if (currency !== expected) {
    reject(
      layer,
      [...path, 'currency'],
      `mixed currencies: this price is in ${currency}, but the file is in ${expected}`,
    );
  }
  return {
    amount: amount * exchangeRate * (1 - discount),
    source,
    ...(date !== undefined && { date }),
    ...(content.region !== undefined && { region: content.region }),
    isListPrice: layer.isBuiltIn && discount === 0,
  };
}

interface Size extends Omit<NonNullable<ServiceEntry['instances']>[string], 'hourly'> {
  readonly memoryGiB: number;
  readonly hourly: Price | undefined;
}

function mergeInstances(stack: readonly Layer[], prices: Service['prices'], discount: number): readonly Instance[] {
  const sizes = new Map<string, Size>();
  const scaling = stack.findLast(({ entry }) => entry.rules?.instanceFactor !== undefined);
  for (const [depth, layer] of stack.entries()) {
    const isInherited = scaling !== undefined && depth < stack.indexOf(scaling);
    const factor = isInherited ? (scaling.entry.rules?.instanceFactor ?? 1) : 1;
    for (const [name, { memoryGiB, hourly, ...limits }] of Object.entries(layer.entry.instances ?? {})) {
      const below = sizes.get(name);
      const price = hourly === undefined ? undefined : toPrice(layer, ['instances', name, 'hourly'], hourly, discount);
      sizes.set(name, {
        ...below,
        ...limits,
        memoryGiB: memoryGiB ?? below?.memoryGiB ?? reject(layer, ['instances', name], 'a new size needs memoryGiB'),
        hourly: price === undefined ? below?.hourly : { ...price, amount: price.amount * factor },
      });
    }
  }
  const unknown: Price = { amount: Number.NaN, source: 'not in the price file', isListPrice: false };
  const { vcpu: perCpu = unknown, memory: perGiB = unknown } = prices;
  return Array.from(sizes, ([name, { memoryGiB, vcpu = Number.NaN, iops, bandwidthMBps, hourly }]) => ({
    name,
    memory: memoryGiB * GiB,
    vcpus: vcpu,
    iops: iops ?? Number.NaN,
    bandwidth: (bandwidthMBps ?? Number.NaN) * 1e6,
    hourly: hourly ?? { ...perCpu, amount: vcpu * perCpu.amount + memoryGiB * perGiB.amount },
  })).toSorted((one, other) => one.memory - other.memory);
}
