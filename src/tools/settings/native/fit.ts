import { findStore } from '../../../model/index.ts';
import { findSystem } from '../../../systems/index.ts';
import { findFamily } from '../links.ts';
import type { Candidate } from './candidates.ts';
import { findImpliedInputs } from './evaluate.ts';

/** The text of inputs by path; only those that name systems and stores matter here. */
export type SystemInputs = ReadonlyMap<string, string>;

/** How a meaning of a setting relates to the systems of a profile. */
export type Fit =
  | { readonly is: 'named' }
  /** Nothing contradicts it, and it adds these inputs. */
  | { readonly is: 'possible'; readonly implies: SystemInputs }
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
  const possible: Fit = { is: 'possible', implies };
  if (kind.part === 'producer') return judgeProducer(kind.system, inputs) ?? possible;

  const source = inputs.get('source.system');
  const { 'source.system': needs, 'source.kind': neededKind } = filled;
  if (source !== undefined && needs !== undefined) {
    return findFamily(source) === findFamily(needs) ? { is: 'named' } : { is: 'foreign', path: 'source.system' };
  }
  const sourceKind = inputs.get('source.kind') ?? findSourceKind(source);
  if (neededKind !== undefined && sourceKind !== undefined && neededKind !== sourceKind) {
    return { is: 'foreign', path: source === undefined ? 'source.kind' : 'source.system' };
  }
  if (listNamedSystems(inputs).some((system) => isSameProduct(system, candidate))) return { is: 'named' };
  if (source !== undefined || needs !== undefined) implies.delete('source.kind');
  return possible;
}

/** Lambda is filed under SQS and serves all its modes. A framework is named only by its own records. */
const isSameProduct = (system: string, { kind }: Candidate): boolean =>
  kind.part === 'link' || kind.part === 'function'
    ? findFamily(system) === findFamily(kind.system)
    : system === kind.system || system.startsWith(`${kind.system}-`);

const findSourceKind = (system: string | undefined): string | undefined =>
  findSystem(system ?? '')?.defaults.source?.find(({ path }) => path === 'source.kind')?.value;

/** A producer that is not a broker's client, such as an outbox relay, publishes to the source. */
function judgeProducer(system: string, inputs: SystemInputs): Fit | undefined {
  const family = findFamily(system);
  const producer = inputs.get('producer.system');
  if (producer !== undefined && findFamily(producer) === family) return { is: 'named' };
  const path = findSystem(producer ?? '')?.roles.includes('source') === true ? 'producer.system' : 'source.system';
  const broker = inputs.get(path);
  if (broker === undefined) return undefined;
  if (findFamily(broker) === family) return { is: 'named' };
  // SNS cannot be a source; it delivers to SQS.
  if (family === 'sns' && findFamily(broker) === 'sqs') return undefined;
  return { is: 'foreign', path };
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
  return findStore(inputs.get(path))?.id === store ? { is: 'named' } : { is: 'foreign', path };
}
