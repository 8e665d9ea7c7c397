// Maps NATS JetStream settings to profile inputs. The fields of these tables are documented in `setting.ts`.
import {
  citeDefaults,
  disabledIfSet,
  findUnlimitedDeliveries,
  endlessRedeliveryMapping,
  type SettingUnit,
  directSetting,
  type SettingsKind,
  type SectionView,
  mapWords,
} from './setting.ts';
import { sources } from '../generated/sources.ts';

const documentedDefault = citeDefaults(sources.nats);

/**
 * Declares the stream settings for one configuration format. `durationUnit` is the unit of a bare number: nanoseconds
 * for the server, and seconds for the Terraform provider.
 */
const defineStreamKind = (
  durationUnit: SettingUnit,
  identification: Pick<SettingsKind, 'id' | 'resources' | 'identifyingKeys' | 'ambiguousKeys'>,
): SettingsKind => ({
  ...identification,
  name: 'JetStream stream',
  system: 'jetstream',
  part: 'source',
  // Not reported as unread, because none of these keys can keep a message beyond max_age.
  harmlessKeys: /^retention=|marker ttl|allow msg ttl=false/,
  groups: ['config'],
  settings: [
    { ...directSetting('max_age', durationUnit, 'source.retention'), noLimitValues: [0, -1] },
    { ...directSetting('max_bytes', 'B', 'source.retentionBytes'), noLimitValues: [0, -1] },
    { ...directSetting('max_msgs', 'count', 'source.retentionCount'), noLimitValues: [0, -1] },
    {
      ...directSetting(['duplicate_window', 'duplicates'], durationUnit, 'producer.brokerWindow'),
      zero: 'default',
      // The server shortens this default to a lower max_age, and a mirror has none.
      defaults: [
        documentedDefault(
          '2 min',
          undefined,
          ({ has, value }) => !has('mirror.name') && !(Number(value('max_age')) > 0 && Number(value('max_age')) < 120),
        ),
      ],
    },
    { ...directSetting(['num_replicas', 'replicas'], 'count', 'source.replicas'), zero: 1 },
    {
      names: ['mirror.name'],
      ignoredValues: /./,
      measure: 'word',
      reads: [{ input: 'source.mirrors', convert: (_value, view) => view.has('duplicate_window') || undefined }],
    },
    {
      names: ['no_ack'],
      measure: 'switch',
      reads: [{ input: 'source.confirmsPublish', convert: (value) => (value === true ? false : undefined) }],
    },
  ],
  impliedInputs: () => ({ 'source.system': 'jetstream', 'producer.system': 'jetstream', 'source.kind': 'queue' }),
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
  harmlessKeys: /max (?:request )?expires|^ack floor|^num /,
  groups: ['config'],
  settings: [
    {
      names: ['stream_name', 'stream_id', 'stream'],
      measure: 'word',
      relation: 'stream',
      unknownIfMissing: () => 'source.retention',
    },
    {
      ...directSetting('ack_wait', durationUnit, 'source.lease'),
      zero: 'default',
      disabledBy: (view) => findDisabledAcks(view) ?? disabledIfSet('backoff')(view),
      defaults: [documentedDefault('30 s')],
    },
    directSetting('backoff', durationListUnit, 'source.backoff'),
    {
      names: ['max_deliver', 'max_delivery'],
      measure: 'count',
      reads: [
        { input: 'source.deliveries', convert: (value) => (Number(value) > 0 ? value : undefined) },
        endlessRedeliveryMapping,
      ],
      zero: -1,
      disabledBy: findDisabledAcks,
      unlimitedInput: findUnlimitedDeliveries,
      defaults: [documentedDefault('-1')],
    },
    {
      names: ['max_ack_pending'],
      measure: 'count',
      // A negative value removes the server's limit. The client's buffer still applies, so the prefetch stays unset.
      reads: [{ input: 'consumer.prefetch', convert: (value) => (Number(value) < 0 ? undefined : value) }],
      zero: 'default',
      disabledBy: findDisabledAcks,
      defaults: [documentedDefault('1000')],
    },
    {
      names: ['ack_policy'],
      ignoredValues: /^(?:explicit|all)$/i,
      measure: 'word',
      reads: [{ input: 'practices.progress', convert: mapWords({ none: 'on-receipt' }) }],
      // Raw configuration is the kind with identifying keys. Terraform and Kubernetes may default to `explicit`.
      defaults: [
        documentedDefault(
          'none',
          'raw JSON; explicit in most clients',
          () => identification.identifyingKeys !== undefined,
        ),
      ],
    },
  ],
  impliedInputs: () => ({ 'source.system': 'jetstream', 'source.kind': 'queue' }),
});

export const jetstreamStreamKind = defineStreamKind('ns', {
  id: 'jetstream-stream',
  resources: ['jetstream.nats.io/Stream'],
  identifyingKeys: ['duplicate_window', 'max_msgs_per_subject', 'num_replicas'],
  ambiguousKeys: ['num_replicas'],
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
