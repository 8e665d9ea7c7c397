import { atomicityRules } from './atomicity.ts';
import { brokerSettingsRules } from './broker-settings.ts';
import { brokerRules } from './broker.ts';
import { clientSettingsRules } from './client-settings.ts';
import { configurationRules } from './configuration.ts';
import { consumerRules } from './consumers.ts';
import { deadlineRules } from './deadlines.ts';
import { dedupSettingsRules } from './dedup-settings.ts';
import { designRules } from './design.ts';
import { horizonRules } from './horizons.ts';
import { inboxRules } from './inbox.ts';
import { inputRules } from './inputs.ts';
import { keyRules } from './keys.ts';
import { leaseRules } from './leases.ts';
import { loadRules } from './load.ts';
import { lossRules } from './loss.ts';
import { outboxRules } from './outbox.ts';
import { producerSettingsRules } from './producer-settings.ts';
import { producerRules } from './producer.ts';
import { progressRules } from './progress.ts';
import { queueSettingsRules } from './queue-settings.ts';
import { relianceRules } from './reliance.ts';
import { retentionRules } from './retention.ts';
import type { Rule, SettingsRule } from './rule.ts';
import { dedupTableRules } from './dedup-table.ts';
import { secondEffectRules } from './second-effect.ts';
import { storeSettingsRules } from './store-settings.ts';
import { storeRules } from './stores.ts';
import { systemRules } from './systems.ts';
import { tableCapacityRules } from './table-capacity.ts';
import { tableSchemaRules } from './table-schema.ts';
import { tableStatisticsRules } from './table-statistics.ts';
import { transactionRules } from './transactions.ts';
import { uncleanedRules } from './uncleaned.ts';
import { windowRules } from './window.ts';

/** The rules that read only inputs. They can check the settings in a configuration file as well as a whole profile. */
export const settingsRules: readonly SettingsRule[] = [
  ...clientSettingsRules,
  ...producerSettingsRules,
  ...brokerSettingsRules,
  ...queueSettingsRules,
  ...dedupSettingsRules,
  ...storeSettingsRules,
  ...configurationRules,
];

/** Every rule, in the order in which findings of one level are listed. */
export const rules: readonly Rule[] = [
  ...deadlineRules,
  ...lossRules,
  ...secondEffectRules,
  ...designRules,
  ...windowRules,
  ...dedupTableRules,
  ...tableStatisticsRules,
  ...tableSchemaRules,
  ...tableCapacityRules,
  ...uncleanedRules,
  ...loadRules,
  ...inboxRules,
  ...storeRules,
  ...brokerRules,
  ...retentionRules,
  ...leaseRules,
  ...consumerRules,
  ...horizonRules,
  ...relianceRules,
  ...keyRules,
  ...progressRules,
  ...atomicityRules,
  ...producerRules,
  ...transactionRules,
  ...outboxRules,
  ...systemRules,
  ...settingsRules,
  ...inputRules,
];
