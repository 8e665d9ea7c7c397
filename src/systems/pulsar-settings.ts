// Maps Pulsar broker settings to profile inputs. The fields of this table are documented in `setting.ts`.
import { citeDefaults, disabledWhen, directSetting, type SettingsKind } from './setting.ts';
import { sources } from '../generated/sources.ts';

const documentedDefault = citeDefaults(sources.pulsar);

/** The settings in `broker.conf` or `standalone.conf`. */
export const pulsarBrokerKind: SettingsKind = {
  id: 'pulsar-broker',
  name: 'Pulsar broker',
  system: 'pulsar',
  part: 'broker',
  identifyingKeys: [
    'brokerDeduplicationEnabled',
    'brokerDeduplicationProducerInactivityTimeoutMinutes',
    'managedLedgerDefaultAckQuorum',
  ],
  prefixes: ['PULSAR_PREFIX_'],
  // Not reported as unread: a retention or expiration time of 0, which disables the feature.
  harmlessKeys: /(?:retention|expiration) time.*=0$/,
  settings: [
    {
      names: ['brokerDeduplicationEnabled'],
      measure: 'switch',
      question: (value) =>
        value === false
          ? { input: 'producer.brokerWindow', why: 'disabled on the broker, but a namespace or topic can enable it' }
          : undefined,
      defaults: [documentedDefault('false')],
    },
    {
      ...directSetting('brokerDeduplicationProducerInactivityTimeoutMinutes', 'min', 'producer.brokerWindow'),
      disabledBy: disabledWhen('brokerDeduplicationEnabled', false),
      defaults: [documentedDefault('360')],
    },
    { ...directSetting('ttlDurationDefaultInSeconds', 's', 'source.retention'), noLimitValues: [0] },
  ],
  impliedInputs: () => ({ 'source.system': 'pulsar', 'producer.system': 'pulsar', 'source.kind': 'queue' }),
};
