// Describes modules of the Terraform registry by the plain resources that a call creates, because their source is not
// downloaded. The tables follow the current major versions, and also have the output names of earlier ones.
import { generatedSuffix } from '../text-parts.ts';
import { at, type Node, textOf } from '../tree.ts';

/** Whether a boolean argument that defaults to false is true. Undefined if the files do not determine it. */
export type IsOn = (argument: string) => boolean | undefined;

/**
 * Where an attribute gets its value: an argument, with dots for the keys of an object; an argument that the module
 * converts, to undefined if the result is not known; a resource of the same call; or a default of the module.
 */
export type Source =
  | string
  | { readonly argument: string; readonly convert: (text: string, isOn: IsOn) => string | undefined }
  | { readonly resource: string }
  | { readonly value: number };

/** A boolean argument that must have the value `is` for something to be created. */
export interface Switch {
  readonly argument: string;
  readonly is: boolean;
  readonly byDefault: boolean;
}

export interface RegistryResource {
  readonly type: string;
  /** `this` is named after the call. Of several rows with one label, the first that is not switched off applies. */
  readonly label: string;
  readonly when?: Switch;
  /** The map or list argument with one item for each instance. The sources are then keys of that item. */
  readonly each?: string;
  /** For each attribute, the first source that is set applies. */
  readonly attributes: Readonly<Record<string, readonly Source[]>>;
  /** The resource also gets every argument that the table does not mention, under the same name. */
  readonly takesRest?: true;
  /** An attribute without which the provider cannot create the resource. */
  readonly requires?: string;
}

export interface RegistryModule {
  /** The switches of the whole call. */
  readonly when: readonly Switch[];
  readonly resources: readonly RegistryResource[];
  /** By the label of a resource, the outputs that identify it. */
  readonly outputs: Readonly<Record<string, RegExp>>;
}

const unlessFalse = (argument: string): Switch => ({ argument, is: true, byDefault: true });
const unlessTrue = (argument: string): Switch => ({ argument, is: false, byDefault: false });
const ifTrue = (argument: string): Switch => ({ argument, is: true, byDefault: false });

const passOn = (...names: readonly string[]): RegistryResource['attributes'] =>
  Object.fromEntries(names.map((name) => [name, [name]]));

const inheritInDlq = (...names: readonly string[]): RegistryResource['attributes'] =>
  Object.fromEntries(names.map((name) => [name, [`dlq_${name}`, name]]));

/** The modules add the `.fifo` that AWS requires. With `use_name_prefix`, the provider completes the name. */
const deriveName = (argument: string, fifo: string, suffix = ''): Source => ({
  argument,
  convert: (text, isOn) => {
    const [isPrefix, isFifo] = [isOn('use_name_prefix'), isOn(fifo)];
    if (isPrefix === undefined || isFifo === undefined) return undefined;
    return `${text.replace(/\.fifo$/, '')}${suffix}${isPrefix ? `-${generatedSuffix}` : ''}${isFifo ? '.fifo' : ''}`;
  },
});

const [target, receives] = ['redrive_policy.deadLetterTargetArn', 'redrive_policy.maxReceiveCount'];
const queueSettings = [
  'visibility_timeout_seconds',
  'message_retention_seconds',
  'content_based_deduplication',
  'deduplication_scope',
  'fifo_throughput_limit',
];

const sqs: RegistryModule = {
  when: [unlessFalse('create')],
  resources: [
    {
      type: 'aws_sqs_queue',
      label: 'this',
      attributes: { name: [deriveName('name', 'fifo_queue')], ...passOn('fifo_queue', ...queueSettings) },
      takesRest: true,
    },
    {
      type: 'aws_sqs_queue',
      label: 'dlq',
      when: ifTrue('create_dlq'),
      attributes: {
        name: [deriveName('dlq_name', 'fifo_queue'), deriveName('name', 'fifo_queue', '-dlq')],
        ...passOn('fifo_queue'),
        ...inheritInDlq(...queueSettings),
      },
    },
    {
      type: 'aws_sqs_queue_redrive_policy',
      label: 'redrive',
      when: ifTrue('create_dlq'),
      attributes: {
        queue_url: [{ resource: 'this' }],
        [target]: [target, { resource: 'dlq' }],
        [receives]: [receives, { value: 5 }],
      },
    },
    {
      type: 'aws_sqs_queue_redrive_policy',
      label: 'redrive',
      attributes: { queue_url: [{ resource: 'this' }], ...passOn(target, receives) },
      requires: target,
    },
    {
      type: 'aws_sqs_queue_policy',
      label: 'policy',
      when: ifTrue('create_queue_policy'),
      attributes: {
        queue_url: [{ resource: 'this' }],
        'policy.statements': ['queue_policy_statements'],
        'policy.source': ['source_queue_policy_documents'],
        'policy.override': ['override_queue_policy_documents'],
      },
    },
  ],
  outputs: {
    this: /^(?:(?:this_)?sqs_)?queue_(?:arn|arn_static|id|name|url)$/,
    dlq: /^dead_letter_queue_(?:arn|arn_static|id|name|url)$/,
  },
};

/** The module limits the timeout of a Lambda@Edge function to 30 s. */
function limitAtEdge(seconds: string, isOn: IsOn): string | undefined {
  const isLimited = Number(seconds) > 30 && isOn('lambda_at_edge');
  return isLimited === undefined ? undefined : isLimited ? '30' : seconds;
}

const lambda: RegistryModule = {
  when: [unlessFalse('create'), unlessFalse('create_function'), unlessTrue('create_layer')],
  resources: [
    {
      type: 'aws_lambda_function',
      label: 'this',
      // The module's default timeout is that of Lambda.
      attributes: { ...passOn('function_name'), timeout: [{ argument: 'timeout', convert: limitAtEdge }] },
    },
    {
      type: 'aws_lambda_event_source_mapping',
      label: 'mapping',
      // Despite its name, this argument also switches the event source mappings.
      when: unlessFalse('create_unqualified_alias_allowed_triggers'),
      each: 'event_source_mapping',
      attributes: {
        function_name: [{ resource: 'this' }],
        'destination_config.on_failure.destination_arn': ['destination_arn_on_failure'],
        ...passOn('event_source_arn', 'enabled', 'batch_size', 'maximum_batching_window_in_seconds'),
        ...passOn('function_response_types', 'starting_position', 'parallelization_factor', 'topics', 'queues'),
        ...passOn(
          'maximum_retry_attempts',
          'maximum_record_age_in_seconds',
          'document_db_event_source_config',
          'filter_criteria',
        ),
      },
    },
  ],
  outputs: { this: /^(?:this_)?lambda_function_(?:arn|arn_static|name|qualified_arn)$/ },
};

const sns: RegistryModule = {
  when: [unlessFalse('create'), unlessFalse('create_sns_topic')],
  resources: [
    {
      type: 'aws_sns_topic',
      label: 'this',
      attributes: {
        name: [deriveName('name', 'fifo_topic')],
        ...passOn('fifo_topic', 'content_based_deduplication', 'fifo_throughput_scope', 'archive_policy'),
      },
    },
    {
      type: 'aws_sns_topic_subscription',
      label: 'subscription',
      when: unlessFalse('create_subscription'),
      each: 'subscriptions',
      attributes: {
        topic_arn: [{ resource: 'this' }],
        ...passOn('protocol', 'endpoint', 'raw_message_delivery', 'filter_policy', 'filter_policy_scope'),
        ...passOn('delivery_policy', 'redrive_policy', 'replay_policy'),
      },
    },
  ],
  outputs: { this: /^(?:(?:this_)?sns_)?topic_(?:arn|id|name)$/ },
};

const pubsub: RegistryModule = {
  when: [],
  resources: [
    {
      type: 'google_pubsub_topic',
      label: 'this',
      attributes: { message_retention_duration: ['topic_message_retention_duration'] },
    },
    ...['pull_subscriptions', 'push_subscriptions'].map((each): RegistryResource => ({
      type: 'google_pubsub_subscription',
      label: each,
      when: unlessFalse('create_subscriptions'),
      each,
      attributes: { topic: [{ resource: 'this' }] },
      takesRest: true,
    })),
  ],
  outputs: { this: /^(?:topic|id|uri)$/ },
};

const registryModules: ReadonlyMap<string, RegistryModule> = new Map([
  ['terraform-aws-modules/sqs/aws', sqs],
  ['terraform-aws-modules/lambda/aws', lambda],
  ['terraform-aws-modules/sns/aws', sns],
  ['terraform-google-modules/pubsub/google', pubsub],
  ['terraform-google-modules/pubsub/google//modules/sub', pubsub],
]);

/**
 * The registry name of a call's module, even if its source is a mirror or its git repository. For example,
 * `github.com/terraform-aws-modules/terraform-aws-sqs` gives `terraform-aws-modules/sqs/aws`. A submodule keeps its
 * `//PATH`, because it has other arguments.
 */
export function readRegistryName(call: Node): string {
  const source = (textOf(at(call, 'source')) ?? '').replace(/\?.*/, '').replace(/\/\/\.?$/, '');
  const [, owner, provider, name, path = ''] =
    /([\w-]+)\/terraform-([a-z]+)-([\w-]+?)(?:\.git)?(\/\/.*)?$/.exec(source) ?? [];
  return owner === undefined ? source.replace(/^[\w-]+(?:\.[\w-]+)+\//, '') : `${owner}/${name}/${provider}${path}`;
}

export const findRegistryModule = (call: Node): RegistryModule | undefined =>
  registryModules.get(readRegistryName(call));
