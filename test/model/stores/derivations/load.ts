import { type Inputs, onlyWith } from '../../absence.ts';
import { countRelayCommits, type Table } from '../../tables/derivation.ts';

/** Each batch of keys makes the table's own commits once. */
export function countCommits({ of, role, inserts }: Table): number {
  if (role.endsWith('outbox')) return countRelayCommits(of, inserts);
  const batches = inserts / of('messagesPerTransaction');
  return batches * of('ownCommits');
}

/** An offset update costs log bytes and CPU, but no pages. */
export function deriveOffsetLoad({ updates }: Table, logBytes: number, cpuUnits: number): Inputs {
  const none = onlyWith(updates, 0);
  return {
    walPerSecond: logBytes * updates,
    cpuUnitsPerSecond: cpuUnits * updates,
    fullPageImagesPerSecond: none,
    pageReadsPerSecond: none,
    pageWritesPerSecond: none,
    vacuumReadsPerSecond: none,
  };
}
