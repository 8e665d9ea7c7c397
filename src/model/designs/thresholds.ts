import { isValueId } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import { quantity } from '../inputs/profile.ts';
import type { DesignContext, Crossing } from './design.ts';
import { smallInboxLimits } from './key-table.ts';

/** The throughput at which an inbox starts or stops being small. */
export const smallInboxCrossings: readonly Crossing[] = smallInboxLimits.map(({ figure, limit }) => ({
  input: 'workload.throughput',
  larger: figure,
  smaller: limit,
}));

/** Where the partitions of a log can no longer commit as fast as messages arrive. */
export const ceilingFlips: readonly Crossing[] = (['workload.throughput', 'effect.transactionTime'] as const).map(
  (input) => ({
    input,
    larger: 'traffic.peakPerSecond',
    smaller: 'position.ceiling',
    finding: {
      rule: 'position.partition-ceiling',
      appears: 'The partitions cannot keep up: add partitions, or batch messages per transaction.',
      clears: 'The partitions keep up with the peak.',
    },
  }),
);

/** The delay at which a short-window dedup table is as large as an inbox. */
export const keyTableCrossing = (input: InputPath): Crossing => ({
  input,
  larger: 'narrowCheck.peakRows',
  smaller: 'inbox.coveringRows',
});

/** Where a table of the size in this figure fills the disk. */
export const diskFlips = ({ profile }: DesignContext, bytes: string): readonly Crossing[] =>
  quantity(profile, 'inbox.freeDisk') === undefined || !isValueId(bytes)
    ? []
    : (['workload.throughput', 'inbox.window'] as const).map((input) => ({
        input,
        larger: bytes,
        smaller: 'inbox.freeDisk',
        finding: {
          rule: 'inbox.disk-fills-first',
          appears: 'The table no longer fits in {inbox.freeDisk} of disk.',
          clears: 'The table fits in {inbox.freeDisk} of disk.',
        },
      }));
