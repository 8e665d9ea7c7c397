import type { InputDeclaration } from './input.ts';

export const workload = {
  'workload.throughput': {
    kind: 'quantity',
    unit: 'msg/s',
    label: 'throughput',
    note: 'Mean rate of unique messages, used to size storage.',
    example: '2000 msg/s',
    positive: true,
  },
  'workload.peakFactor': {
    kind: 'quantity',
    unit: '1',
    label: 'peak factor',
    note: 'Peak throughput divided by mean throughput.',
    example: '3',
    default: '1',
    positive: true,
  },
  'workload.handlers': {
    kind: 'quantity',
    unit: '1',
    label: 'handlers',
    note: 'Handlers or consumer groups that each need their own dedup state.',
    example: '2',
    default: '1',
    positive: true,
    whole: true,
  },
  'workload.alsoStatedAs': {
    kind: 'quantities',
    unit: 'msg/s',
    label: 'throughput from other sources',
    note: 'The same throughput as reported elsewhere, such as on a dashboard. The plan flags discrepancies.',
    example: '[1.6M/h, 4M in 3 h]',
  },
} as const satisfies Record<string, InputDeclaration>;
