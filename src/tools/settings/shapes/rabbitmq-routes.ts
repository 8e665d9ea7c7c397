// Where the queues of exported RabbitMQ definitions send their dead letters.
import { isDeadLetterName } from '../../../systems/setting.ts';
import { at, itemsOf, type Node, type SettingEntry, type SettingMapping, textOf } from '../tree.ts';

export interface DefinedQueue {
  readonly name: string;
  readonly vhost: string;
  /** The settings from the queue's policies, followed by the queue's own `x-` arguments. */
  readonly body: SettingMapping;
}

interface Routes {
  /** Whether the queue only stores dead letters, or only delays messages for a retry. */
  readonly isAuxiliary: (queue: DefinedQueue) => boolean;
  /** The longest message TTL among the delay queues that dead-letter into this queue. */
  readonly findRetryDelay: (queue: DefinedQueue) => SettingEntry | undefined;
}

const listEntries = ({ body }: DefinedQueue, name: string): readonly SettingEntry[] =>
  body.entries.filter(({ key }) => key === name || key === `x-${name}`);

const readDeadLetter = (queue: DefinedQueue, word: string): string | undefined =>
  textOf(listEntries(queue, `dead-letter-${word}`).at(-1)?.value);

const compareValues = (one: SettingEntry, other: SettingEntry): number =>
  Number(textOf(one.value)) - Number(textOf(other.value));

const findTtl = (queue: DefinedQueue): SettingEntry | undefined =>
  listEntries(queue, 'message-ttl').toSorted(compareValues)[0];

export const readVhost = (node: Node): string => textOf(at(node, 'vhost')) ?? '/';

const identify = (node: Node, key: string): string => `${readVhost(node)}\n${textOf(at(node, key)) ?? ''}`;

function groupPairs<Key, Value>(pairs: readonly (readonly [Key, Value])[]): ReadonlyMap<Key, readonly Value[]> {
  const groups = new Map<Key, Value[]>();
  for (const [key, value] of pairs) {
    const group = groups.get(key) ?? [];
    group.push(value);
    groups.set(key, group);
  }
  return groups;
}

/**
 * Whether a routing key may match a binding pattern. Only the text before the first and after the last wildcard is
 * compared, so false matches are possible, but no true match is missed.
 */
function mayMatch(pattern: string, key: string): boolean {
  if (!pattern.includes('*') && !pattern.includes('#')) return pattern === key;
  const parts = pattern.split(/\.?[*#]\.?/);
  return key.startsWith(parts[0] ?? '') && key.endsWith(parts.at(-1) ?? '');
}

const isNamedForDelay = ({ name }: DefinedQueue): boolean => /retry|wait|delay|backoff/i.test(name);

export function findRoutes(document: Node, queues: readonly DefinedQueue[]): Routes {
  const byName = new Map(queues.map((queue) => [`${queue.vhost}\n${queue.name}`, queue]));
  const types = new Map(
    itemsOf(at(document, 'exchanges')).map((each) => [identify(each, 'name'), textOf(at(each, 'type'))]),
  );
  const bindings = itemsOf(at(document, 'bindings')).flatMap((each) => {
    const queue = byName.get(identify(each, 'destination'));
    return queue === undefined
      ? []
      : { queue, exchange: identify(each, 'source'), key: textOf(at(each, 'routing_key')) ?? '#' };
  });
  const byExchange = groupPairs(bindings.map((each) => [each.exchange, each]));
  const byQueue = groupPairs(bindings.map((each) => [each.queue, each]));
  const listTargets = (queue: DefinedQueue): readonly DefinedQueue[] => {
    const [name, key] = [readDeadLetter(queue, 'exchange'), readDeadLetter(queue, 'routing-key')];
    if (name === undefined) return [];
    if (name === '') return [byName.get(`${queue.vhost}\n${key}`) ?? []].flat();
    const exchange = `${queue.vhost}\n${name}`;
    const bound = byExchange.get(exchange) ?? [];
    // Without a dead-letter routing key, a message keeps its original key, so the queue's own binding keys are used.
    const keys = key === undefined ? (byQueue.get(queue) ?? []).map((each) => each.key) : [key];
    const matching = bound.filter((binding) =>
      keys.some((each) => mayMatch(binding.key, each) || mayMatch(each, binding.key)),
    );
    const reachesAll = /fanout|headers/.test(types.get(exchange) ?? '') || (key === undefined && matching.length === 0);
    return (reachesAll ? bound : matching).map((each) => each.queue).filter((each) => each !== queue);
  };
  const targets = new Map(queues.map((queue) => [queue, listTargets(queue)]));
  // Whether `queue` is a delay queue for `target`: it holds messages for its TTL, then dead-letters them to `target`.
  // If both have a TTL, the delay queue is the one with a name such as "retry", or else the one with the shorter TTL.
  const isDelayQueueFor = (queue: DefinedQueue, target: DefinedQueue): boolean => {
    const [own, other] = [findTtl(queue), findTtl(target)];
    if (own === undefined || (other !== undefined && isNamedForDelay(target) && !isNamedForDelay(queue))) return false;
    if (isNamedForDelay(queue) && !isNamedForDelay(target) && !isDeadLetterName(target.name)) return true;
    return targets.get(target)?.includes(queue) === true && (other === undefined || compareValues(own, other) < 0);
  };
  const delayRoutes = [...targets].flatMap(([queue, all]) =>
    all.filter((target) => isDelayQueueFor(queue, target)).map((target) => [target, queue] as const),
  );
  const delayQueuesByTarget = groupPairs(delayRoutes);
  const delayQueues = new Set(delayRoutes.map(([, queue]) => queue));
  const others = queues.filter((queue) => !delayQueues.has(queue));
  const exchanges = new Set(others.map((queue) => `${queue.vhost}\n${readDeadLetter(queue, 'exchange')}`));
  const reached = new Set(others.flatMap((queue) => targets.get(queue) ?? []));
  const keepsDeadLetters = (queue: DefinedQueue): boolean =>
    reached.has(queue) &&
    !delayQueuesByTarget.has(queue) &&
    targets.get(queue)?.some((target) => targets.get(target)?.includes(queue)) !== true &&
    (byQueue.get(queue) ?? []).every(({ exchange }) => exchanges.has(exchange));
  return {
    isAuxiliary: (queue) => delayQueues.has(queue) || keepsDeadLetters(queue),
    findRetryDelay: (queue) =>
      (delayQueuesByTarget.get(queue) ?? [])
        .flatMap((each) => findTtl(each) ?? [])
        .toSorted(compareValues)
        .at(-1),
  };
}
