// Decides which brokers' settings apply to a source. `--from`, the key `from` and `--set` all go through here.
import { systemNames } from '../generated/names.ts';
import type { SystemName } from '../model/inputs.ts';
import { findFamily, findRecord, findSystem } from './index.ts';

/** What settings show of the queue, client or server that they configure. Either part can be unknown. */
export interface Configured {
  readonly system: string | undefined;
  /** `queue` or `log`. */
  readonly kind?: string | undefined;
}

/** The broker of a system. Its clients and modes share their settings. */
export const findBroker = (id: string): string => findRecord(id)?.broker ?? findFamily(findSystem(id)?.clientOf ?? id);

/** A product in a class of systems has an id, but no record of its own. */
const findProduct = (id: string): SystemName | undefined => systemNames.find(({ words }) => words[0] === id);

const findDefault = (id: string, input: string): string | undefined =>
  findSystem(id)?.defaults.source?.find(({ path }) => path === input)?.value;

export const findSourceKind = (id: string = ''): string | undefined => findDefault(id, 'source.kind');

/** Whether the messages of a system can pass through what the settings configure, although that is another broker. */
export function canDeliverTo(id: string, { system, kind = findSourceKind(system) }: Configured): boolean {
  // A product does not inherit this from its class.
  const { deliversTo = [] } = findRecord(id) ?? findProduct(id) ?? {};
  return deliversTo.some((target) => target === kind || (system !== undefined && target === findBroker(system)));
}

/** Whether a source is a sender, such as a webhook, that can have a queue behind it. */
export const pushesIntoQueues = (id: string): boolean =>
  canDeliverTo(id, { system: undefined, kind: 'queue' }) &&
  (findDefault(id, 'source.pushes') ?? findProduct(id)?.sets?.['source.pushes']) === 'true';
