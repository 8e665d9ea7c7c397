import type { Unit } from '../../units/index.ts';
import { type Declarations, type FigureDeclaration, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** What a table adds to the work of its database at the mean rate, over all shards. */
export const loadMetrics = {
  fullPageImagesPerSecond: { label: 'full-page images', unit: 'page/s' },
  pageReadsPerSecond: { label: 'pages read', unit: 'page/s' },
  pageWritesPerSecond: { label: 'pages written', unit: 'page/s' },
  vacuumReadsPerSecond: { label: 'pages read by vacuum', unit: 'page/s' },
  cpuUnitsPerSecond: { label: 'CPU units per second', unit: '1' },
  commitsPerSecond: { label: 'commits of its own per second', unit: '1' },
} as const satisfies Record<string, Pick<FigureDeclaration, 'label' | 'unit'>>;

/**
 * The CPU and I/O model of one database engine. The strings are formula expressions. One CPU unit is the server CPU
 * time of one default pgbench transaction.
 */
export interface LoadModel {
  /** The table formulas that depend on `table.cacheBytes`. They are evaluated again for each machine. */
  readonly byCache: Declarations;
  /** The CPU units and log bytes of a one-row update, and of the transaction around it. */
  readonly effectCpu: readonly [perMessage: string, perTransaction: string];
  readonly effectLog: readonly [perMessage: string, perTransaction: string];
  /** The bytes transferred to read a page and to write one. */
  readonly pageBytes: readonly [read: string, written: string];
  /** The lowest and highest ratio of measured to estimated I/O. */
  readonly ioRange: readonly [low: number, high: number];
}

export function declareLoad(label: string, unit: Unit, expression: string, note: string): FigureDeclaration {
  return { label, unit, expression, note, source: sections.load };
}

export function declareLoadMetric(name: keyof typeof loadMetrics, expression: string, note: string): Declarations {
  const { label, unit } = loadMetrics[name];
  return { [`table.${name}`]: declareLoad(label, unit, expression, note) };
}

/** Derives a variant of the formula `name` for one kind of table, such as an outbox. `refine` wraps its expression. */
export function refineFormula(
  figures: Declarations,
  name: string,
  refine: (usual: string) => string,
  note: string,
): Declarations {
  const formula = figures[name];
  if (formula === undefined) throw new Error(`there is no formula ${name}`);
  return { [name]: { ...formula, expression: refine(formula.expression), note } };
}

/** An expression as a factor of a product. */
export const enclose = (expression: string): string => (expression.includes(' ') ? `(${expression})` : expression);

/** A rate of rows or pages as a plain number. */
export const countRows = (rate: string): string => `${enclose(rate)} * oneSecond / oneRow`;
export const countPages = (rate: string): string => `${enclose(rate)} * oneSecond / onePage`;

export const pageIoFigures: Declarations = {
  'table.pageIo': step(
    'pages read and written per second',
    '1',
    `either(${countPages('table.pageReadsPerSecond + table.pageWritesPerSecond')}, 0)`,
  ),
};

export const commitFigures = declareLoadMetric(
  'commitsPerSecond',
  countRows('table.ownCommits * table.insertsPerSecond / table.messagesPerTransaction'),
  "None for writes that join the effect's transaction.",
);

/** Offset rows stay in the cache, and the few pages that hold them are rarely written. */
export function declareOffsetLoad(logBytes: string, cpuUnits: string): Declarations {
  const none = '0 * table.updatesPerSecond * pagePerRow';
  const pages = [
    'fullPageImagesPerSecond',
    'pageReadsPerSecond',
    'pageWritesPerSecond',
    'vacuumReadsPerSecond',
  ] as const;
  const note = 'One update per transaction, in the commit of the effect.';
  return {
    ...Object.fromEntries(
      pages.flatMap((name) => Object.entries(declareLoadMetric(name, none, 'Offset rows stay in a few cached pages.'))),
    ),
    ...declareLoadMetric('cpuUnitsPerSecond', `${countRows('table.updatesPerSecond')} * ${cpuUnits}`, note),
    'table.walPerSecond': declareLoad('WAL rate', 'B/s', `table.updatesPerSecond * ${logBytes}`, note),
  };
}
