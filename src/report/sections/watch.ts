import { listSpecs } from '../../ddl/design.ts';
import {
  countDatabases,
  limitClaimAge,
  limitLag,
  limitOutboxAge,
  limitRate,
  limitSize,
} from '../../ddl/health/limits.ts';
import { readMetric } from '../../ddl/schedule.ts';
import type { Plan } from '../../model/index.ts';
import { quantity } from '../../model/inputs.ts';
import { printQuantity, type Unit } from '../../units/index.ts';
import { omitUndefined } from '../template.ts';

const describeLimit = (subject: string, value: number | undefined, unit: Unit, end = ''): string | undefined =>
  value === undefined ? undefined : `${subject} over ${printQuantity(value, unit)}${end}`;

/** The main alert thresholds of the selected design, the most urgent first. */
export function listWatched(plan: Plan): readonly string[] {
  const table = listSpecs(plan).find(({ role }) => role !== 'offsets');
  if (table === undefined || readMetric(plan, table, 'insertsPerSecond') === undefined) return [];
  const lag = limitLag(plan);
  const perShard = countDatabases(plan, table) > 1 ? ' per shard' : '';
  return omitUndefined([
    describeLimit('lag', lag, 's'),
    describeLimit('outbox age', limitOutboxAge(plan), 's'),
    describeLimit('open claims', limitClaimAge(plan, table), 's'),
    // A lag limit means that keys expire only as consumers advance. The table then grows with the lag, whose alert
    // fires first, so the size is omitted.
    lag === undefined ? describeLimit('size', limitSize(plan, table), 'B', perShard) : undefined,
    describeLimit('mean rate', limitRate(plan, quantity(plan.profile, 'workload.throughput') ?? 0), 'msg/s'),
  ]);
}
