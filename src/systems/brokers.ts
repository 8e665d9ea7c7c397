// Decides which brokers' settings apply to a source, for `--from`, the profile key `from` and `--set`. A system is a
// broker, client or service in the built-in catalog, and its record is its catalog entry.
import { systemNames } from '../generated/names.ts';
import type { SystemName } from '../model/inputs.ts';
import { findFamily, findRecord, findSystem } from './index.ts';

/** The queue, client or server that some settings configure, as far as the settings reveal it. */
export interface Configured {
  readonly system: string | undefined;
  /** `queue` or `log`. */
  readonly kind?: string | undefined;
}

/**
 * The id of the broker that a system runs on. All clients and modes of a broker have the same id, and so share
 * settings.
 */
export const findBroker = (id: string): string => findRecord(id)?.broker ?? findFamily(findSystem(id)?.clientOf ?? id);

/** Finds a product that has an id but no catalog entry, because a generic entry for similar products covers it. */
const findProduct = (id: string): SystemName | undefined => systemNames.find(({ words }) => words[0] === id);

const findDefault = (id: string, input: string): string | undefined =>
  findSystem(id)?.defaults.source?.find(({ path }) => path === input)?.value;

export const findSourceKind = (id: string = ''): string | undefined => findDefault(id, 'source.kind');

/** Whether system `id` can deliver its messages into the configured queue or log of another broker. */
export function canDeliverTo(id: string, { system, kind = findSourceKind(system) }: Configured): boolean {
  // A product does not inherit `deliversTo` from the generic entry that covers it.
  const { deliversTo = [] } = findRecord(id) ?? findProduct(id) ?? {};
  return deliversTo.some((target) => target === kind || (system !== undefined && target === findBroker(system)));
}

/** Whether a source is a sender, such as a webhook, that can have a queue behind it. */
export const pushesIntoQueues = (id: string): boolean =>
  canDeliverTo(id, { system: undefined, kind: 'queue' }) &&
  (findDefault(id, 'source.pushes') ?? findProduct(id)?.sets?.['source.pushes']) === 'true';
