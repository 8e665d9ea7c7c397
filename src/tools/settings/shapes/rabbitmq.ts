// Reads a RabbitMQ definitions export. Each queue, exchange, binding, policy and virtual host becomes a section.
import { rabbitmqQueueKind, rabbitmqTopologyKinds } from '../../../systems/rabbitmq-settings.ts';
import { type SettingsSection, sectionOf } from '../section.ts';
import { at, entriesOf, itemsOf, mapping, type Node, textOf } from '../tree.ts';

const definitionKeys = /^(?:queues|bindings|users|\w*(?:permissions|parameters)|(?:rabbitmq|product)_\w+)$/;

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

const kindsByList = {
  vhosts: rabbitmqTopologyKinds.vhost,
  policies: rabbitmqTopologyKinds.policy,
  parameters: rabbitmqTopologyKinds.operatorPolicy,
  bindings: rabbitmqTopologyKinds.binding,
  queues: rabbitmqQueueKind,
};

export function readDefinitionSections(document: Node): readonly SettingsSection[] {
  const version = entriesOf(document).filter(({ key }) => /^rabbit(?:mq)?_version$/.test(key));
  // An exchange shows that it routes to no queue only in an export that lists bindings.
  const lists = { ...kindsByList, ...(at(document, 'bindings') && { exchanges: rabbitmqTopologyKinds.exchange }) };
  return Object.entries(lists).flatMap(([list, kind]) =>
    itemsOf(at(document, list)).flatMap((item) => {
      if (list === 'parameters' && textOf(at(item, 'component')) !== 'operator_policy') return [];
      const [name, vhost = '/'] = [textOf(at(item, 'name')), textOf(at(item, 'vhost'))];
      const body = mapping([...version, ...entriesOf(item)], item.place);
      // `identity` tells queues apart, because names repeat across virtual hosts and one that may be secret is dropped.
      return { ...sectionOf(kind, body, { name, client: 'definitions' }), identity: `${vhost}/${name}` };
    }),
  );
}
