// Maps PostgreSQL and Redis server settings in configuration files to planner inputs. A default with the grade `memory`
// is unverified: it has not been checked against the source that it names.
import { disabledWhen, directSetting, type SettingDefault, type SettingsKind, mapWords } from './setting.ts';
import { sources } from '../generated/sources.ts';

const postgres = (value: string): readonly SettingDefault[] => [
  { value, source: 'PostgreSQL documentation, server configuration', grade: 'memory' },
];

export const postgresKind: SettingsKind = {
  id: 'postgresql',
  name: 'PostgreSQL server',
  system: 'postgres',
  part: 'store',
  resources: [
    'aws_db_parameter_group',
    'aws_rds_cluster_parameter_group',
    'AWS::RDS::DBParameterGroup',
    'google_sql_database_instance',
    'azurerm_postgresql_flexible_server_configuration',
  ],
  groups: ['Parameters'],
  identifyingKeys: [
    'max_slot_wal_keep_size',
    'checkpoint_timeout',
    'autovacuum_vacuum_scale_factor',
    'idle_in_transaction_session_timeout',
    'wal_level',
    'shared_buffers',
  ],
  settings: [
    {
      ...directSetting('max_slot_wal_keep_size', 'MB', 'outbox.slotCap'),
      noLimitValues: [-1],
      defaults: postgres('-1'),
    },
    { ...directSetting('checkpoint_timeout', 's', 'inbox.checkpointInterval'), defaults: postgres('5min') },
    {
      ...directSetting('autovacuum_vacuum_scale_factor', 'share', 'inbox.retention.vacuumScaleFactor'),
      disabledBy: disabledWhen('autovacuum', false),
      defaults: postgres('0.2'),
    },
    {
      ...directSetting('autovacuum_vacuum_threshold', 'count', 'inbox.retention.vacuumThreshold'),
      disabledBy: disabledWhen('autovacuum', false),
      defaults: postgres('50'),
    },
    { ...directSetting('autovacuum', 'switch', 'inbox.autovacuum'), defaults: postgres('on') },
    {
      ...directSetting('idle_in_transaction_session_timeout', 'ms', 'inbox.idleTransactionTimeout'),
      defaults: postgres('0'),
    },
  ],
};

export const redisKind: SettingsKind = {
  id: 'redis',
  name: 'Redis server',
  system: 'redis-set',
  part: 'store',
  store: 'redis',
  resources: [
    'aws_elasticache_parameter_group',
    'AWS::ElastiCache::ParameterGroup',
    'google_redis_instance',
    'azurerm_redis_cache',
  ],
  groups: ['redis_configs', 'redis_configuration', 'Properties'],
  identifyingKeys: ['maxmemory', 'maxmemory-policy', 'appendonly', 'appendfsync'],
  settings: [
    { ...directSetting('maxmemory', 'redis bytes', 'inbox.memory'), noLimitValues: [0] },
    {
      names: ['maxmemory-policy'],
      measure: 'word',
      reads: [
        {
          input: 'inbox.eviction',
          convert: mapWords(
            Object.fromEntries(
              [
                'noeviction',
                'allkeys-lru',
                'allkeys-lfu',
                'allkeys-random',
                'volatile-lru',
                'volatile-lfu',
                'volatile-random',
                'volatile-ttl',
              ].map((policy) => [policy, policy]),
            ),
          ),
        },
      ],
      defaults: [{ value: 'noeviction', source: sources.redisConf, grade: 'official' }],
    },
    {
      ...directSetting('appendonly', 'switch', 'inbox.appendOnly'),
      defaults: [{ value: 'no', source: sources.redisConf, grade: 'memory' }],
    },
    {
      names: ['appendfsync'],
      measure: 'word',
      reads: [
        { input: 'inbox.fsync', convert: mapWords({ always: 'always', everysec: 'everysec', no: 'no', false: 'no' }) },
      ],
      disabledBy: disabledWhen('appendonly', false),
      defaults: [{ value: 'everysec', source: sources.redisConf, grade: 'memory' }],
    },
  ],
};
