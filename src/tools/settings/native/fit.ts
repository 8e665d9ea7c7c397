// A native setting name in `--set` can exist in several brokers or clients, and each such meaning is a `Candidate`.
// This module judges whether a candidate fits the systems that the profile names.
import { findEngine, findStore } from '../../../model/index.ts';
import { findSystem } from '../../../systems/index.ts';
import { canDeliverTo, findBroker, findSourceKind } from '../../../systems/brokers.ts';
import type { Candidate } from './candidates.ts';
import { findImpliedInputs } from './evaluate.ts';

/** The text of inputs by path; only those that name systems and stores matter here. */
export type SystemInputs = ReadonlyMap<string, string>;

/** How a candidate relates to the systems of a profile. `implies` holds the inputs that the candidate would add. */
export type Fit =
  /** The profile names the candidate's system, or one with the same broker. */
  | { readonly is: 'named' }
  /** The profile neither names nor contradicts the candidate's system. */
  | { readonly is: 'possible'; readonly implies: SystemInputs }
  /** The candidate belongs to another broker that the source delivers into, such as a queue behind a webhook. */
  | { readonly is: 'behind'; readonly implies: SystemInputs }
  /** The input at `path` names another system. */
  | { readonly is: 'foreign'; readonly path: string };

export const listNamedSystems = (inputs: SystemInputs): readonly string[] =>
  ['source.system', 'producer.system', 'effect.system'].flatMap((path) => inputs.get(path) ?? []);

/** @param others the candidates of the other `--set` flags, which can change the system that this candidate implies */
export function judgeFit(candidate: Candidate, inputs: SystemInputs, others: readonly Candidate[] = []): Fit {
  const { kind } = candidate;
  const store = kind.part === 'store' ? findStore(kind.system) : undefined;
  if (store !== undefined) return judgeStore(candidate, store.id, inputs);
  const filled = findImpliedInputs(candidate, others).inputs;
  const implies = new Map(
    Object.entries(filled).flatMap(([path, text]) =>
      text === undefined || inputs.has(path) ? [] : [[path, text] as const],
    ),
  );
  if (kind.part === 'producer') return judgeProducer(kind.system, inputs, implies);

  const source = inputs.get('source.system');
  const { 'source.system': needs, 'source.kind': neededKind } = filled;
  const isBehind =
    source !== undefined &&
    canDeliverTo(source, { system: needs, kind: neededKind }) &&
    [undefined, neededKind].includes(inputs.get('source.kind'));
  const judgeOther = (path: string): Fit => (isBehind ? { is: 'behind', implies } : { is: 'foreign', path });
  if (source !== undefined && needs !== undefined)
    return findBroker(source) === findBroker(needs) ? { is: 'named' } : judgeOther('source.system');
  const sourceKind = inputs.get('source.kind') ?? findSourceKind(source);
  if (neededKind !== undefined && sourceKind !== undefined && neededKind !== sourceKind)
    return judgeOther(source === undefined ? 'source.kind' : 'source.system');
  if (listNamedSystems(inputs).some((system) => isSameProduct(system, candidate))) return { is: 'named' };
  if (source !== undefined || needs !== undefined) implies.delete('source.kind');
  return { is: 'possible', implies };
}

/**
 * Whether a candidate belongs to `system`. Functions and supporting resources (`link`) match any system of their
 * broker: Lambda settings are registered under `sqs-standard`, but apply to every SQS mode. Other settings, such as
 * those of a framework, match only their own system and its variants (`<system>-*`).
 */
const isSameProduct = (system: string, { kind }: Candidate): boolean =>
  kind.part === 'link' || kind.part === 'function'
    ? findBroker(system) === findBroker(kind.system)
    : system === kind.system || system.startsWith(`${kind.system}-`);

/**
 * Judges a setting of a producer. If the profile's producer is not a broker client, as with an outbox relay, it
 * publishes to the source, so the setting is compared with `source.system`.
 */
function judgeProducer(system: string, inputs: SystemInputs, implies: SystemInputs): Fit {
  const producer = inputs.get('producer.system');
  if (producer !== undefined && findBroker(producer) === findBroker(system)) return { is: 'named' };
  const path = findSystem(producer ?? '')?.roles.includes('source') === true ? 'producer.system' : 'source.system';
  const stated = inputs.get(path);
  if (stated === undefined || canDeliverTo(system, { system: stated })) return { is: 'possible', implies };
  if (findBroker(stated) === findBroker(system)) return { is: 'named' };
  return canDeliverTo(stated, { system }) ? { is: 'behind', implies } : { is: 'foreign', path };
}

/** The input that names the store which a setting is about. */
export const findStorePath = ({ lines }: Candidate): 'inbox.store' | 'outbox.store' =>
  lines[0]?.setting?.reads?.[0]?.input.startsWith('outbox.') === true ? 'outbox.store' : 'inbox.store';

function judgeStore(candidate: Candidate, store: string, inputs: SystemInputs): Fit {
  const isOutbox = findStorePath(candidate) === 'outbox.store';
  const paths = isOutbox ? ['outbox.store'] : ['inbox.store', 'effect.system'];
  const path = paths.find(
    (each) => (each === 'effect.system' ? findStore(inputs.get(each)) : inputs.get(each)) !== undefined,
  );
  if (path === undefined) return { is: 'possible', implies: new Map(isOutbox ? [] : [['inbox.store', store]]) };
  return findEngine(inputs.get(path))?.id === store ? { is: 'named' } : { is: 'foreign', path };
}
