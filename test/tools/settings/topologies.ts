// One RabbitMQ topology, written in each format that declares one.
import type { Files } from './write-files.ts';

type Values = Readonly<Record<string, string | number>>;

export interface Topology {
  readonly queues: Readonly<
    Record<string, { readonly arguments?: Values; readonly durable?: boolean; readonly autoDelete?: boolean }>
  >;
  readonly exchanges?: Readonly<Record<string, { readonly type: string; readonly arguments?: Values }>>;
  readonly bindings?: readonly (readonly [source: string, destination: string, key: string, headers?: Values])[];
  readonly policies?: Readonly<Record<string, Policy>>;
}

export interface Policy {
  readonly pattern: string;
  readonly definition: Values;
  readonly priority?: number;
  readonly applyTo?: string;
  readonly isOperators?: boolean;
}

function listResources({ queues, exchanges = {}, bindings = [], policies = {} }: Topology) {
  return {
    queues: Object.entries(queues).map(([name, own]) => ({
      name,
      durable: true,
      autoDelete: false,
      arguments: {},
      ...own,
    })),
    exchanges: Object.entries(exchanges).map(([name, own]) => ({ name, durable: true, arguments: {}, ...own })),
    bindings: bindings.map(([source, destination, key, headers]) => ({
      source,
      destination,
      key,
      ...(headers && { arguments: headers }),
      type: destination in exchanges ? 'exchange' : 'queue',
    })),
    policies: Object.entries(policies).map(([name, own]) => ({
      name,
      priority: 0,
      applyTo: 'all',
      isOperators: false,
      ...own,
    })),
  };
}

/** The definitions that the broker imports. */
export function toDefinitions(topology: Topology, vhost = '/'): object {
  const { queues, exchanges, bindings, policies } = listResources(topology);
  return {
    rabbit_version: '4.1.0',
    queues: queues.map(({ autoDelete, ...rest }) => ({ ...rest, vhost, auto_delete: autoDelete })),
    exchanges: exchanges.map((each) => ({ ...each, vhost })),
    bindings: bindings.map(({ key, type, ...rest }) => ({
      ...rest,
      vhost,
      routing_key: key,
      destination_type: type,
    })),
    policies: policies.flatMap(({ isOperators, applyTo, ...rest }) =>
      isOperators ? [] : { ...rest, vhost, 'apply-to': applyTo },
    ),
    parameters: policies.flatMap(({ isOperators, applyTo, name, ...rest }) =>
      isOperators ? { component: 'operator_policy', vhost, name, value: { ...rest, 'apply-to': applyTo } } : [],
    ),
  };
}

const writeDefinitions = (topology: Topology): Files => ({
  'infra/definitions.json': JSON.stringify(toDefinitions(topology), undefined, 1),
});

/** One file for each kind of resource. */
function writeManifests(topology: Topology): Files {
  const { queues, exchanges, bindings, policies } = listResources(topology);
  const write = (kind: string, name: string, spec: object): string =>
    `---\napiVersion: rabbitmq.com/v1beta1\nkind: ${kind}\nmetadata: { name: the-${name.replaceAll('.', '-')} }\nspec:\n${Object.entries(
      { ...spec, rabbitmqClusterReference: { name: 'main' } },
    )
      .map(([key, value]) => `  ${key}: ${JSON.stringify(value)}\n`)
      .join('')}`;
  return {
    'infra/queues.yaml': queues.map((each) => write('Queue', each.name, each)).join(''),
    'infra/exchanges.yaml': exchanges.map((each) => write('Exchange', each.name, each)).join(''),
    'infra/bindings.yaml': bindings
      .map(({ key, type, ...rest }) =>
        write('Binding', rest.destination, { ...rest, destinationType: type, routingKey: key }),
      )
      .join(''),
    'infra/policies.yaml': policies
      .map(({ isOperators, ...rest }) => write(isOperators ? 'OperatorPolicy' : 'Policy', rest.name, rest))
      .join(''),
  };
}

/** A name that the topology declares is written as a reference. */
function writeTerraform(topology: Topology): Files {
  const { queues, exchanges, bindings, policies } = listResources(topology);
  const label = (name: string): string => name.replaceAll(/\W/g, '_');
  const refer = (name: string | number): string => {
    const type = queues.some((each) => each.name === name)
      ? 'queue'
      : exchanges.some((each) => each.name === name)
        ? 'exchange'
        : undefined;
    return type === undefined ? JSON.stringify(name) : `rabbitmq_${type}.${label(String(name))}.name`;
  };
  const map = (values: Values): string =>
    `{\n${Object.entries(values)
      .map(([key, value]) => `"${key}" = ${key.endsWith('exchange') ? refer(value) : JSON.stringify(value)}\n`)
      .join('')}}`;
  const write = (type: string, name: string, body: string): string =>
    `resource "rabbitmq_${type}" "${label(name)}" {\nvhost = "/"\n${body}\n}\n`;
  return {
    'infra/queues.tf': queues
      .map((each) =>
        write(
          'queue',
          each.name,
          `name = "${each.name}"\nsettings {\ndurable = ${each.durable}\nauto_delete = ${each.autoDelete}\narguments_json = jsonencode(${map(each.arguments)})\n}`,
        ),
      )
      .join(''),
    'infra/exchanges.tf': exchanges
      .map((each) =>
        write(
          'exchange',
          each.name,
          `name = "${each.name}"\nsettings {\ntype = "${each.type}"\narguments = ${map(each.arguments)}\n}`,
        ),
      )
      .join(''),
    'infra/bindings.tf': bindings
      .map((each, index) =>
        write(
          'binding',
          `b${index}`,
          `source = ${refer(each.source)}\ndestination = ${refer(each.destination)}\ndestination_type = "${each.type}"\nrouting_key = "${each.key}"${each.arguments ? `\narguments = ${map(each.arguments)}` : ''}`,
        ),
      )
      .join(''),
    'infra/policies.tf': policies
      .map((each) =>
        write(
          each.isOperators ? 'operator_policy' : 'policy',
          each.name,
          `name = "${each.name}"\npolicy {\npattern = ${JSON.stringify(each.pattern)}\npriority = ${each.priority}\napply_to = "${each.applyTo}"\ndefinition = ${map(each.definition)}\n}`,
        ),
      )
      .join(''),
  };
}

export const formats = [
  ['definitions', writeDefinitions],
  ['the topology operator', writeManifests],
  ['Terraform', writeTerraform],
] as const;
