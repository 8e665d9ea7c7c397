import type { SystemRecord } from '../../src/systems/system.ts';

/** A plan reads few of the records, so each is a JSON text that is parsed on demand. */
export function printRecords(records: readonly SystemRecord[]): string {
  const entries = records.map(
    (record) => `  [${JSON.stringify(record.id)}, () => JSON.parse(${JSON.stringify(JSON.stringify(record))})],`,
  );
  return `import type { SystemRecord } from '../systems/system.ts';

export const systemRecords: ReadonlyMap<string, () => SystemRecord> = new Map<string, () => SystemRecord>([
${entries.join('\n')}
]);`;
}
