import { findEngine, findStore } from '../../../model/index.ts';
import { findSystem } from '../../../systems/index.ts';
import { canDeliverTo, findBroker, findSourceKind } from '../../../systems/brokers.ts';
import type { Candidate } from './candidates.ts';
import { findImpliedInputs } from './evaluate.ts';

/** The text of inputs by path; only those that name systems and stores matter here. */
export type SystemInputs = ReadonlyMap<string, string>;

/** How a meaning of a setting relates to the systems of a profile. */
export type Fit =
  | { readonly is: 'named' }
  /** Nothing contradicts it, and it adds these inputs. */
  | { readonly is: 'possible'; readonly implies: SystemInputs }
  /** It is of another broker, into which the source can deliver. */
  | { readonly is: 'behind'; readonly implies: SystemInputs }
  /** The input at `path` names another system. */
  | { readonly is: 'foreign'; readonly path: string };

export const listNamedSystems = (inputs: SystemInputs): readonly string[] =>
  ['source.system', 'producer.system', 'effect.system'].flatMap((path) => inputs.get(path) ?? []);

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

/** Lambda is filed under SQS and serves all its modes. A framework is named only by its own records. */
const isSameProduct = (system: string, { kind }: Candidate): boolean =>
  kind.part === 'link' || kind.part === 'function'
    ? findBroker(system) === findBroker(kind.system)
    : system === kind.system || system.startsWith(`${kind.system}-`);

/** A producer that is not a broker's client, such as an outbox relay, publishes to the source. */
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
