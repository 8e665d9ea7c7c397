import type { Plan } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import { type KeyTable, scheduleKeys, scheduleDedupTable, type SqlTable } from './schedule.ts';
import { shortenPaths } from '../profile/input-names.ts';

/** Keys outside a SQL database. One table holds them all, because each key has its own expiry. */
export interface Keys extends KeyTable {
  /** The shorter window of messages that upstream cannot resend. */
  readonly otherSeconds: number | undefined;
}

export function readKeys(plan: Plan, table: SqlTable): Keys {
  const [keys = scheduleKeys(plan, table), other] =
    table.spec.role === 'dedup-table' ? scheduleDedupTable(plan, table) : [];
  return { ...keys, otherSeconds: other?.windowSeconds };
}

export const describeRetention = ({ windowSeconds, otherSeconds, missingInput }: Keys): string =>
  `Dedup window: ${printQuantity(windowSeconds, 's')}` +
  (otherSeconds === undefined
    ? '.'
    : `, or ${printQuantity(otherSeconds, 's')} for a message that upstream cannot resend.`) +
  (missingInput === undefined
    ? ''
    : ` This window is an assumption: set ${shortenPaths(missingInput)} and print it again.`);
