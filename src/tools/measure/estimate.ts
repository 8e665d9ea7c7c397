// Computes what the planner predicts for a table that the `measure` command has loaded into a real server.
import { compileSheet, declareTable, evaluateProfile, inputNumber, metricOf } from '../../model/index.ts';
import { inputs, parseField, type Profile, quantity, withValues } from '../../model/inputs.ts';
import { autovacuum } from './churn.ts';
import type { Measurement } from './measure.ts';
import type { MeasuredTable } from './table.ts';

/** The profile as if it stated or measured no row size, so that an earlier result has no effect on the next one. */
export function withoutRowSize(profile: Profile): Profile {
  const path = 'inbox.rowSize';
  const { default: written, unit } = inputs[path];
  const input = { path, written, value: parseField(written, unit) ?? Number.NaN, origin: { kind: 'default' } } as const;
  const unmeasured = withValues(profile, { 'inbox.measured.bytes': undefined });
  return { ...profile, inputs: new Map(unmeasured.inputs).set(path, input) };
}

const moveToServer = ({ profile, store }: MeasuredTable, { model, allocator }: Measurement): Profile =>
  withValues(withoutRowSize(profile), {
    'inbox.store': model?.store ?? store.id,
    ...(model?.storeVersion !== undefined && { 'inbox.storeVersion': model.storeVersion }),
    ...(allocator && { 'inbox.allocator': allocator }),
  });

/**
 * The conditions of the measurement, as variables of the table formulas. With `deletesRows` at 0, the steady-state
 * formulas give the size of a newly loaded table. The cleanup index has no other metric for that size.
 */
const describeLoad = ({ kind, rows, churn }: Measurement): Readonly<Record<string, number>> => ({
  rows,
  sizedRows: rows,
  deletesRows: Number(churn !== undefined),
  dueShare: churn?.batchShare ?? 0,
  waitsForVacuum: Number(churn?.vacuum === 'autovacuum'),
  vacuumLag: autovacuum.share,
  'retention.vacuumThreshold': autovacuum.rows,
  // The emulated autovacuum has no nap during which deletes accumulate.
  deletesPerSecond: 0,
  messagesPerTransaction: 1,
  expires: Number(kind === 'redis'),
  'key.groups': Number.NaN,
});

/** Evaluates the formulas of the table for the rows that were loaded. A metric that it does not have reads as NaN. */
export function estimateLoad(table: MeasuredTable, measurement: Measurement): (name: string) => number {
  const { memory = 0, eviction = 'noeviction' } = measurement.memoryLimit ?? {};
  const profile = withValues(moveToServer(table, measurement), { 'inbox.memory': memory, 'inbox.eviction': eviction });
  const load = describeLoad(measurement);
  const bindings = Object.fromEntries(Object.keys(load).map((name) => [name, name]));
  const spec = { ...table.spec, bindings: { ...table.spec.bindings, ...bindings } };
  const formulas = declareTable(spec, table.store, 'model');
  const compiled = compileSheet(formulas, (id) => !formulas.has(id));
  const results = new Float64Array(compiled.figures.length);
  compiled.evaluate(
    compiled.inputs.map((id) => load[id] ?? inputNumber(profile, id)),
    results,
  );
  return (name) => results[compiled.positions.get(metricOf(spec, name)) ?? -1] ?? Number.NaN;
}

const day = 86_400;

/**
 * The `inbox.rowSize` that gives the table the same peak size as the model of the measured server. A plan multiplies
 * a stated row size by the peak row count, and adds nothing. The result therefore includes the room for a rehash
 * (`spaceFactor`), and excludes any allowance for expired rows, which the peak row count already contains.
 */
export function estimateRowSize(table: MeasuredTable, measurement: Measurement): number {
  const profile = moveToServer(table, measurement);
  const estimate = (values: Readonly<Record<string, number>>): number => {
    const evaluation = evaluateProfile(withValues(profile, values));
    const read = (name: string): number => evaluation.read(metricOf(table.spec, name));
    const live = read('rowSizeIncludesExpired') > 0 ? read('rows') / read('peakRows') : 1;
    return read('bytesPerRow') * read('spaceFactor') * live;
  };
  const planned = estimate({});
  if (Number.isFinite(planned)) return planned;
  // The profile gives no row count, so that of the load is used.
  const window = Math.max(day, quantity(profile, 'inbox.window') ?? 0);
  return estimate({ 'inbox.window': window, 'workload.throughput': measurement.rows / window });
}
