import type { InputPath } from '../inputs/index.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import type { DerivedInput, InputValue, Profile, ResolvedInput } from '../inputs/profile.ts';
import { sections } from '../formula/sections.ts';
import { impliesTimeIndex, type StoreModel } from './store-model.ts';
import { requestsShortWindowPartitions } from './table-layout.ts';

/**
 * A table that a design may use in place of the inbox that the profile describes. Its columns, indexes and bloat differ,
 * so the formulas of the store are repeated for it under a prefix.
 */
interface TableVariant {
  readonly prefix: string;
  readonly label: string;
  /** The figure of the inbox that gives its bytes per row. */
  readonly rowSize: string;
  /** Profile values that differ for this table, and the inputs that they depend on. */
  readonly values: (profile: Profile) => Readonly<Record<string, InputValue>>;
  readonly from: readonly InputPath[];
  /** Expressions to use in place of figures of the inbox. */
  readonly substitutes: Readonly<Record<string, string>>;
}

const scenario: readonly TableVariant[] = [
  {
    prefix: 'plainTable',
    label: 'inbox table',
    rowSize: 'inbox.bytesPerRow',
    values: () => ({ 'inbox.retention.kind': 'delete' }),
    from: [],
    substitutes: { 'inbox.deletesRows': '1', 'inbox.deletesPerSecond': 'inbox.insertsPerSecond' },
  },
  {
    prefix: 'partitionedTable',
    label: 'time-partitioned inbox',
    rowSize: 'inbox.freshBytesPerRow',
    values: () => ({ 'inbox.retention.kind': 'drop-partitions' }),
    from: [],
    substitutes: { 'inbox.deletesRows': '0' },
  },
  {
    prefix: 'shortTable',
    label: 'short-window dedup table',
    rowSize: 'inbox.bytesPerRow',
    values: (profile) => ({
      'inbox.retention.kind': requestsShortWindowPartitions(profile) ? 'drop-partitions' : 'delete',
      // Any length below a day gives the same partition column.
      'inbox.retention.partition': 60,
    }),
    from: ['inbox.shortWindow.retention', 'inbox.retention.partitionBy', 'producer.stableEventTime'],
    substitutes: {
      'inbox.deletesRows': 'narrowCheck.deletesRows',
      'inbox.deletesPerSecond': 'narrowCheck.deletesPerSecond',
      'inbox.rows': '(narrowCheck.rows > 0 * oneRow ? narrowCheck.rows : inbox.rows)',
      // narrowCheck.peakRows already counts the rows that wait for the next cleanup.
      'inbox.dueShare': '0',
    },
  },
];

const needsCleanupIndex: DerivedInput = {
  label: 'cleanup needs its own index',
  unit: '1',
  note: '1 if rows are deleted and inbox.indexes has no timestamp index, otherwise 0.',
  from: ['inbox.retention.kind', 'inbox.indexes', 'inbox.table.columns'],
  value: (profile) =>
    Number(profile.inputs.get('inbox.retention.kind')?.value === 'delete' && impliesTimeIndex(profile)),
};

const dottedNames = /[A-Za-z]\w*(?:\.\w+)+/g;

function deriveFor(variant: TableVariant, input: DerivedInput): DerivedInput {
  return {
    ...input,
    label: `${variant.label}: ${input.label}`,
    from: [...input.from, ...variant.from],
    value: (profile) => {
      // Copying only the declared inputs keeps sweeps and sampling fast.
      const inputs = new Map<string, ResolvedInput>();
      for (const path of input.from) {
        const resolved = profile.inputs.get(path);
        if (resolved !== undefined) inputs.set(path, resolved);
      }
      for (const [path, value] of Object.entries(variant.values(profile))) {
        inputs.set(path, { path, value, written: '', origin: { kind: 'program' } });
      }
      return input.value({ ...profile, inputs });
    },
  };
}

/** Adds the formulas behind the row size of a variant. Those that are the same as for the inbox are shared with it. */
function addVariant(store: StoreModel, variant: TableVariant): StoreModel {
  const figures = { ...store.figures };
  const derived = { ...store.derived };
  const resolve = (name: string): string => {
    const substitute = variant.substitutes[name];
    if (substitute !== undefined) return substitute;
    const renamed = `${variant.prefix}.${name.replace(/^inbox\./, '')}`;
    if (renamed in figures) return renamed;
    const input = name === 'inbox.lacksTimeIndex' ? needsCleanupIndex : store.derived[name];
    if (input?.from.includes('inbox.retention.kind') === true) {
      derived[renamed] = deriveFor(variant, input);
      return renamed;
    }
    const figure = store.replaces[name] ?? store.figures[name];
    if (figure === undefined) return name;
    const expression = figure.expression.replaceAll(dottedNames, resolve);
    if (expression === figure.expression) return name;
    figures[renamed] = { ...figure, label: `${variant.label}: ${figure.label}`, expression };
    return renamed;
  };
  resolve(variant.rowSize);
  resolve('inbox.treeBytesPerRow');
  return { ...store, figures, derived };
}

const sizes = {
  'inbox.plainBytes': {
    label: 'inbox size with batched deletes',
    unit: 'B',
    expression: 'inbox.rows * plainTable.bytesPerRow',
    note: 'Includes the cleanup index and the bloat that deletes cause.',
    source: sections.rowSize,
  },
  'inbox.partitionedPeakBytes': {
    label: 'peak size of a time-partitioned inbox',
    unit: 'B',
    expression: 'inbox.partitionedPeakRows * partitionedTable.freshBytesPerRow',
    note: 'Includes the partition column in the row and the primary key. Dropping partitions causes no bloat.',
    source: sections.rowSize,
  },
  'narrowCheck.bytesPerRow': {
    label: 'short-window dedup table: bytes per row',
    unit: 'B/row',
    expression: 'given(source.partitions) * shortTable.bytesPerRow',
    note: 'Includes the cleanup index and bloat, or the partition column if the table is partitioned.',
    source: sections.rowSize,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The model of a SQL database, extended to every table that `ddl` can print. */
export function withTableVariants(store: StoreModel): StoreModel {
  const extended = scenario.reduce((model, variant) => addVariant(model, variant), store);
  return { ...extended, replaces: { ...store.replaces, ...sizes } };
}
