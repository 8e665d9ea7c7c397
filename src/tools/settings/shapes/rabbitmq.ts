// Reads a RabbitMQ definitions export. Each queue becomes a section, which holds the settings that apply to it.
import { parseSettingValue } from '../parse-value.ts';
import { kindById, type SettingsSection, sectionOf, type UnreadSetting } from '../section.ts';
import { at, entriesOf, itemsOf, mapping, type Node, type SettingEntry, textOf } from '../tree.ts';
import { type DefinedQueue, findRoutes, readVhost } from './rabbitmq-routes.ts';

const definitionKeys =
  /^(?:queues|bindings|users|operator_policies|\w*(?:permissions|parameters)|(?:rabbitmq|product)_\w+)$/;

/**
 * Recognizes a partial export that has queues but no policies, exchanges or version. Applications also have lists named
 * `queues`, so every top-level key must be one that exports use, and some queue must have `name` and `arguments`.
 */
const definesOnlyQueues = (document: Node): boolean =>
  entriesOf(document).every(({ key }) => definitionKeys.test(key)) &&
  itemsOf(at(document, 'queues')).some(
    (queue) => at(queue, 'name') !== undefined && at(queue, 'arguments')?.kind === 'mapping',
  );

/** Whether a document is an export of RabbitMQ's definitions. */
export const isRabbitmqDefinitions = (document: Node): boolean =>
  (at(document, 'queues')?.kind === 'list' || at(document, 'policies')?.kind === 'list') &&
  (at(document, 'policies') !== undefined ||
    at(document, 'vhosts') !== undefined ||
    at(document, 'rabbit_version') !== undefined ||
    at(document, 'exchanges') !== undefined ||
    definesOnlyQueues(document));

/**
 * One section for each queue, with its arguments and matching policies, except for dead-letter and retry queues. An
 * export without queues gives one section for each policy.
 */
export function readDefinitionSections(document: Node): readonly SettingsSection[] {
  const kind = kindById('rabbitmq-queue');
  if (kind === undefined) return [];
  const policies = itemsOf(at(document, 'policies'));
  const operatorPolicies = itemsOf(at(document, 'operator_policies'));
  const queues = itemsOf(at(document, 'queues'));
  const version = entriesOf(document).filter(({ key }) => /^rabbit(?:mq)?_version$/.test(key));
  const definedQueues = queues.map((queue): DefinedQueue => {
    const typeEntries = listTypeEntries(queue, document);
    const type = textOf(at(queue, 'arguments', 'x-queue-type')) ?? textOf(typeEntries.at(-1)?.value) ?? 'classic';
    const policyEntries = [policies, operatorPolicies].flatMap((list) =>
      entriesOf(at(findPolicy(queue, type, list), 'definition')),
    );
    // Later entries take precedence, so arguments override policies. For limits, the smaller value applies instead.
    const body = mapping(
      [...version, ...typeEntries, ...policyEntries, ...entriesOf(at(queue, 'arguments'))],
      queue.place,
    );
    return { name: textOf(at(queue, 'name')) ?? '', vhost: readVhost(queue), body };
  });
  const routes = findRoutes(document, definedQueues);
  const unreadPolicies = [...policies, ...operatorPolicies].flatMap(reportPattern);
  const queueSections = definedQueues.flatMap((queue) => {
    if (routes.isAuxiliary(queue)) return [];
    const { name, vhost, body } = queue;
    // `identity` tells queues apart, because names repeat across virtual hosts and a name that may be secret is
    // dropped.
    const section = { ...sectionOf(kind, body, { name, client: 'definitions' }), unread: unreadPolicies };
    const identity = vhost === '/' ? name : `${vhost}/${name}`;
    return addRetryDelay({ ...section, identity }, routes.findRetryDelay(queue));
  });
  if (queues.length > 0) return queueSections;
  return policies.flatMap((policy): SettingsSection[] => {
    const definition = at(policy, 'definition');
    const name = textOf(at(policy, 'name'));
    if (definition?.kind !== 'mapping' || textOf(at(policy, 'apply-to')) === 'exchanges') return [];
    return [sectionOf(kind, definition, { name, client: 'definitions', place: definition.place })];
  });
}

/** The entries other than arguments that set a queue's type, in rising precedence: vhost default, then `type`. */
function listTypeEntries(queue: Node, document: Node): readonly SettingEntry[] {
  const vhost = itemsOf(at(document, 'vhosts')).find((each) => textOf(at(each, 'name')) === textOf(at(queue, 'vhost')));
  return [at(vhost, 'metadata'), vhost, queue]
    .flatMap((node) => entriesOf(node))
    .filter(({ key }) => key === 'default_queue_type' || key === 'type');
}

/**
 * Records the TTL of a queue's retry queue as its retry delay, and reports the retry loop as unbounded. Each pass
 * through the retry queue resets the delivery count, so only the consumer's code can end the loop.
 */
function addRetryDelay(section: SettingsSection, ttl: SettingEntry | undefined): SettingsSection {
  if (ttl === undefined) return section;
  const { key: setting, place } = ttl;
  const seconds = parseSettingValue(ttl.value, 'ms');
  const hasRetryDelay = section.lines.some(({ name }) => name.endsWith('delayed-retry-min'));
  const reason = 'it returns messages to their queue, and only the consumer code limits how often';
  return {
    ...section,
    derived:
      typeof seconds === 'number' && !hasRetryDelay
        ? [{ input: 'source.retryDelays', value: [seconds], setting, place }]
        : [],
    unread: [
      ...(section.unread ?? []),
      { setting: 'the end of a retry loop', place, reason, input: 'horizons.redelivery' },
    ],
  };
}

/** The queue type that each value of a policy's `apply-to` selects. `true` selects all types. */
const queueTypeByTarget = {
  queues: true,
  all: true,
  quorum_queues: 'quorum',
  classic_queues: 'classic',
  streams: 'stream',
} as const;

/** RabbitMQ rejects a longer queue name. */
const maxQueueNameLength = 255;

/** The matching policy with the highest priority. RabbitMQ applies only that one. */
function findPolicy(queue: Node, type: string, policies: readonly Node[]): Node | undefined {
  const name = textOf(at(queue, 'name')) ?? '';
  const matchingPolicies = policies.filter((policy) => {
    const target = Object.entries(queueTypeByTarget).find(
      ([word]) => word === (textOf(at(policy, 'apply-to')) ?? 'all'),
    )?.[1];
    const vhost = textOf(at(policy, 'vhost'));
    if (target === undefined || (target !== true && target !== type)) return false;
    return (
      (vhost === undefined || vhost === textOf(at(queue, 'vhost'))) &&
      compilePattern(policy)?.test(name.slice(0, maxQueueNameLength)) === true
    );
  });
  const priority = (policy: Node): number => Number(textOf(at(policy, 'priority')) ?? 0);
  return matchingPolicies.toSorted((left, right) => priority(right) - priority(left))[0];
}

/**
 * Compiles a policy's pattern. Returns undefined if it is invalid, long or has nested repetition, because a pattern
 * from an untrusted file could cause catastrophic backtracking.
 */
function compilePattern(policy: Node): RegExp | undefined {
  const pattern = textOf(at(policy, 'pattern')) ?? '';
  if (pattern.length > 200 || /[+*}]\)?[+*{]|\([^)]*[+*][^)]*\)[+*{]/.test(pattern)) return undefined;
  try {
    return new RegExp(pattern);
  } catch {
    return undefined;
  }
}

const reportPattern = (policy: Node): readonly UnreadSetting[] =>
  compilePattern(policy) === undefined && textOf(at(policy, 'apply-to')) !== 'exchanges'
    ? [{ setting: 'a policy', place: policy.place, reason: 'its pattern is too long or too complex to evaluate' }]
    : [];
