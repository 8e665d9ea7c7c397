import type { Column } from '../model/inputs.ts';
import { plan, type Plan } from '../model/index.ts';
import { loadProfile } from '../profile/index.ts';
import type { Measurement } from './measure.ts';
import type { PartSize } from './store.ts';

/** Figures by the part of a row: fresh, and in the steady state. */
const figures: Readonly<Record<PartSize['role'], readonly [fresh: string, steady: string]>> = {
  heap: ['inbox.freshHeapBytesPerRow', 'inbox.heapBytesPerRow'],
  'unique index': ['inbox.freshUniqueIndexBytesPerRow', 'inbox.uniqueIndexBytesPerRow'],
  'secondary indexes': ['inbox.freshSecondaryIndexBytesPerRow', 'inbox.secondaryIndexBytesPerRow'],
  all: ['inbox.freshBytesPerRow', 'inbox.steadyBytesPerRow'],
};

/** Bytes a row by the model of the store, for each part and for `all`; undefined where it has no such part. */
function modelledBytesPerRow(request: Measurement): (role: PartSize['role']) => number | undefined {
  const planned = planOf(request);
  const index = request.churn === undefined ? 0 : 1;
  return (role) => planned.figures.get(figures[role][index])?.value;
}

/** The plan of a window of one day that holds as many rows as were loaded. */
function planOf({ kind, shape, rows, churn, allocator, model, memoryLimit }: Measurement): Plan {
  const [first] = shape.keyColumns;
  const key =
    shape.keyColumns.length > 1 ? { columns: shape.keyColumns.map(columnValue) } : first && columnValue(first);
  const { order, streams, jitter, columns, indexes } = shape;
  const profile = loadProfile(
    {
      values: {
        workload: { throughput: rows / secondsPerDay },
        source: { kind: 'queue' },
        inbox: {
          store: kind,
          ...model,
          ...memoryLimit,
          window: secondsPerDay,
          ...(allocator && { allocator }),
          key: { ...key, order, streams, jitter },
          ...(columns.length > 0 && { columns: columns.map(columnValue) }),
          ...(indexes.length > 0 && { indexes: indexes.map(columnValue) }),
          ...(churn && {
            retention: { kind: 'delete', interval: churn.batchShare * secondsPerDay, vacuum: churn.vacuum },
          }),
        },
      },
    },
    { preset: () => undefined, presetNames: () => [], file: noFile },
  );
  return plan(profile);
}

const secondsPerDay = 86_400;

const columnValue = ({ type, length }: Column) => (length === undefined ? { type } : { type, length });

function noFile(path: string): never {
  throw new Error(`the profile of a measurement names the file ${path}`);
}

/** Bytes a row of one part, as the model has them and as they are. */
export interface ComparedPart {
  readonly part: string;
  readonly modelled: number | undefined;
  readonly measured: number;
  /** How far the model is off, as a share of what was measured: below zero it promises too little. */
  readonly error: number | undefined;
  readonly fill?: number;
}

/** A measurement held against the model of its store. */
export interface Comparison {
  readonly measurement: Measurement;
  readonly parts: readonly ComparedPart[];
  /** All parts together. */
  readonly total: ComparedPart;
}

/** Compares what was measured with `plan` for the same store and rows. */
export function compare(measurement: Measurement): Comparison {
  const modelled = modelledBytesPerRow(measurement);
  const compared = (part: string, role: PartSize['role'], sizes: readonly PartSize[]): ComparedPart => {
    const measured = sizes.reduce((sum, { bytes }) => sum + bytes, 0) / measurement.rows;
    const model = modelled(role);
    const [only] = sizes;
    return {
      part,
      modelled: model,
      measured,
      error: model === undefined ? undefined : model / measured - 1,
      ...(sizes.length === 1 && only?.fill !== undefined && { fill: only.fill }),
    };
  };
  const parts = roles.flatMap((role) => {
    const sizes = measurement.parts.filter((size) => size.role === role);
    const name = sizes.map(({ part }) => part).join(', ');
    return sizes.length === 0 ? [] : [compared(name, role, sizes)];
  });
  return { measurement, parts, total: compared('all', 'all', measurement.parts) };
}

const roles = ['heap', 'unique index', 'secondary indexes'] as const;
