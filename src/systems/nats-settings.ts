// Maps NATS JetStream settings to profile inputs. The fields of these tables are documented in `setting.ts`.
import {
  citeDefaults,
  deadBeside,
  deliveriesUnlimited,
  forEver,
  type SettingUnit,
  plainly,
  type SettingsKind,
  type SectionView,
  words,
} from './setting.ts';
import { sources } from '../generated/sources.ts';

const documentedDefault = citeDefaults(sources.nats);

/**
 * Declares the stream settings for one configuration format. `durationUnit` is the unit of a bare number: nanoseconds
 * for the server, and seconds for the Terraform provider.
 */
const defineStreamKind = (
  durationUnit: SettingUnit,
  identification: Pick<SettingsKind, 'id' | 'resources' | 'identifyingKeys' | 'commonKeys'>,
): SettingsKind => ({
  ...identification,
  name: 'JetStream stream',
  system: 'jetstream',
  part: 'source',
  // Not reported as unread, because none of these keys can keep a message beyond max_age.
  harmless: /^retention=|marker ttl|allow msg ttl=false/,
  groups: ['config'],
  settings: [
    { ...plainly('max_age', durationUnit, 'source.retention'), none: [0, -1] },
    { ...plainly('max_bytes', 'B', 'source.retentionBytes'), none: [0, -1] },
    { ...plainly('max_msgs', 'count', 'source.retentionCount'), none: [0, -1] },
    {
      ...plainly(['duplicate_window', 'duplicates'], durationUnit, 'producer.brokerWindow'),
      zero: 'default',
      defaults: [documentedDefault('2 min')],
    },
    { ...plainly(['num_replicas', 'replicas'], 'count', 'source.replicas'), zero: 'default' },
    {
      names: ['mirror.name'],
      ignores: /./,
      measure: 'word',
      reads: [{ input: 'source.mirrors', as: (_value, view) => view.has('duplicate_window') || undefined }],
    },
    {
      names: ['no_ack'],
      measure: 'switch',
      reads: [{ input: 'source.confirmsPublish', as: (value) => (value === true ? false : undefined) }],
    },
  ],
  fills: () => ({ 'source.system': 'jetstream', 'producer.system': 'jetstream', 'source.kind': 'queue' }),
});

/**
 * With `ack_policy: none`, a message counts as acknowledged on delivery and is never redelivered. Returns `ack_policy`
 * in that case, as the setting that disables the redelivery settings.
 */
const findDisabledAcks = (view: SectionView): string | undefined =>
  String(view.value('ack_policy')).toLowerCase() === 'none' ? 'ack_policy' : undefined;

/** Declares the consumer settings for one configuration format, with the units of its bare numbers. */
const defineConsumerKind = (
  durationUnit: SettingUnit,
  durationListUnit: SettingUnit,
  identification: Pick<SettingsKind, 'id' | 'resources' | 'identifyingKeys'>,
): SettingsKind => ({
  ...identification,
  name: 'JetStream consumer',
  system: 'jetstream',
  part: 'consumer',
  // Not reported as unread: the expiry of a fetch request, and the state fields in the output of `consumer info`.
  harmless: /max (?:request )?expires|^ack floor|^num /,
  groups: ['config'],
  settings: [
    {
      names: ['stream_name', 'stream_id', 'stream'],
      measure: 'word',
      refers: 'stream',
      ifMissing: () => 'source.retention',
    },
    {
      ...plainly('ack_wait', durationUnit, 'source.lease'),
      zero: 'default',
      dead: (view) => findDisabledAcks(view) ?? deadBeside('backoff')(view),
      defaults: [documentedDefault('30 s')],
    },
    plainly('backoff', durationListUnit, 'source.backoff'),
    {
      names: ['max_deliver', 'max_delivery'],
      measure: 'count',
      reads: [{ input: 'source.deliveries', as: (value) => (Number(value) > 0 ? value : undefined) }, forEver],
      zero: -1,
      dead: findDisabledAcks,
      absent: (view) => (findDisabledAcks(view) === undefined ? -1 : undefined),
      unlimited: deliveriesUnlimited,
      defaults: [documentedDefault('-1')],
    },
    {
      names: ['max_ack_pending'],
      measure: 'count',
      // A negative value removes the server's limit. The client's buffer still applies, so the prefetch stays unset.
      reads: [{ input: 'consumer.prefetch', as: (value) => (Number(value) < 0 ? undefined : value) }],
      zero: 'default',
      dead: findDisabledAcks,
      defaults: [documentedDefault('1000')],
    },
    {
      names: ['ack_policy'],
      ignores: /^(?:explicit|all)$/i,
      measure: 'word',
      reads: [{ input: 'practices.progress', as: words({ none: 'on-receipt' }) }],
      // The server's default is `none`, so assume it for raw configuration, which is the kind with identifying keys.
      // Assume nothing for Terraform and Kubernetes resources, whose tools may default to `explicit`.
      absent: () => (identification.identifyingKeys === undefined ? undefined : 'none'),
      defaults: [documentedDefault('none in raw JSON, explicit in most clients')],
    },
  ],
  fills: () => ({ 'source.system': 'jetstream', 'source.kind': 'queue' }),
});

export const jetstreamStreamKind = defineStreamKind('ns', {
  id: 'jetstream-stream',
  resources: ['jetstream.nats.io/Stream'],
  identifyingKeys: ['duplicate_window', 'max_msgs_per_subject', 'num_replicas'],
  commonKeys: ['num_replicas'],
});

export const jetstreamConsumerKind = defineConsumerKind('ns', 'times ns', {
  id: 'jetstream-consumer',
  identifyingKeys: ['ack_wait', 'max_ack_pending', 'ack_policy', 'deliver_policy'],
});

export const jetstreamConsumerResourceKind = defineConsumerKind('ns', 'times ns', {
  id: 'jetstream-consumer-resource',
  resources: ['jetstream.nats.io/Consumer'],
});

export const jetstreamStreamInSecondsKind = defineStreamKind('s', {
  id: 'jetstream-stream-in-seconds',
  resources: ['jetstream_stream'],
});

export const jetstreamConsumerInSecondsKind = defineConsumerKind('s', 'times s', {
  id: 'jetstream-consumer-in-seconds',
  resources: ['jetstream_consumer'],
});
