import type { InputDeclaration } from './input.ts';

/** Growth, provisioning and prices. */
export const cost = {
  'workload.growth': {
    kind: 'quantity',
    unit: 'share/year',
    label: 'growth per year',
    note: 'Compound yearly growth of the throughput. Adds a projection for 12, 24 and 36 months.',
    example: '40%',
  },
  'provision.headroom': {
    kind: 'quantity',
    unit: 'share',
    label: 'disk headroom',
    note: 'Free disk space on top of the peak size; 20% if not set.',
    example: '30%',
  },
  'provision.replicas': {
    kind: 'quantity',
    unit: '1',
    label: 'replicas of the dedup store',
    note: 'Standbys or replicas in addition to the primary; 1 if not set.',
    example: '2',
    whole: true,
  },
  'cost.service': {
    kind: 'text',
    label: 'service to price',
    note: 'Estimate the monthly cost on aws-rds, aws-aurora, aws-dynamodb, aws-elasticache, gcp-cloud-sql, gcp-memorystore or your own service. Use aws or gcp to compare services and their variants.',
    example: 'aws-rds',
  },
  'cost.prices': {
    kind: 'text',
    label: 'price file',
    note: 'A YAML or JSON file that overrides prices or adds services. `dedup-planner schema prices` prints its schema.',
    example: 'prices.yaml',
  },
  'cost.utilization': {
    kind: 'quantity',
    unit: 'share',
    label: 'target utilization of DynamoDB',
    note: 'The fraction of provisioned DynamoDB capacity in use at peak; provision.utilization if not set.',
    example: '50%',
    positive: true,
  },
  'cost.effectWriteUnits': {
    kind: 'quantity',
    unit: '1',
    label: 'write units of the effect',
    note: 'DynamoDB write units per effect outside a transaction; 1 if not set. Use 0 if the effect already runs in a transaction.',
    example: '2',
  },
  'cost.existing.instance': {
    kind: 'text',
    label: 'existing instance',
    note: 'The database instance that the effect needs without dedup. Only an upgrade counts as dedup cost. If the keys are in Redis, it can name the cache node that you already run, and the summary says whether they fit in it.',
    example: 'db.r6g.xlarge',
  },
  'cost.existing.storage': {
    kind: 'quantity',
    unit: 'B',
    label: 'existing storage',
    note: 'Database storage without dedup. Counts toward cost.total, and toward the size of the volume.',
    example: '400 GiB',
  },
  'cost.existing.operations': {
    kind: 'quantity',
    unit: '1',
    perSecond: true,
    label: 'existing operations per second',
    note: 'Provisioned IOPS on RDS, I/Os per second on Aurora, or read units per second on DynamoDB, without this consumer. Counts toward cost.total.',
    example: '14000',
  },
} as const satisfies Record<string, InputDeclaration>;
