import { type Declarations, type ScopedDeclaration, step } from '../formula/figure.ts';
import type { TableSection } from '../inputs/profile.ts';
import { countPages, countRows, enclose, declareLoad, type LoadModel } from '../stores/load.ts';
import type { Store } from '../stores/store.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { resolveName } from '../tables/scope.ts';
import type { TableSpec } from '../tables/table.ts';

type ScopedDeclarations = Readonly<Record<string, ScopedDeclaration>>;

/** From the mean over all shards to the peak of one. */
const atPeak = (mean: string): string => `${enclose(mean)} * workload.peakFactor / load.shards`;

/** CPU units per second that one vCPU delivers. One unit is a default pgbench (TPC-B) transaction. */
const speed = 'either(provision.tpcbPerVcpu, usualCpuSpeed)';
const flushesOf = (commits: string): string =>
  `ifGiven(provision.commitsPerSecond, shortest(${commits}, oneSecond / load.flushTime))`;
const drainFactor = 'drain.rate / traffic.peakPerSecond';

const declareUse = (resource: string, expression: string, note: string) =>
  declareLoad(`${resource} utilization`, 'share', expression, note);

/**
 * Declares the table formulas that depend on the cache size again, as `provision.table.*`. These copies read
 * `provision.cacheBytes`, the cache of the machine that is being sized.
 */
function declareForMachine(table: TableSpec, { model }: Store, { byCache }: LoadModel): ScopedDeclarations {
  const scope = (name: string): string => {
    if (name === 'table.cacheBytes') return 'provision.cacheBytes';
    return name in byCache ? `provision.${name}` : resolveName(table, name);
  };
  return Object.fromEntries(
    Object.entries(byCache).map(([name, formula]) => [
      scope(name),
      { ...(model?.roles?.[table.role]?.[name] ?? formula), scope },
    ]),
  );
}

function declareDatabase(
  tables: readonly TableSpec[],
  store: Store,
  model: LoadModel,
  section: TableSection,
): ScopedDeclarations {
  const batch = `${section}.messagesPerTransaction`;
  const keys = tables.find(({ role }) => role !== 'offsets');
  const idOf = (table: TableSpec, name: string): string =>
    table === keys && `table.${name}` in model.byCache ? `provision.table.${name}` : metricOf(table, name);
  const sum = (name: string, none: string): string => tables.map((table) => idOf(table, name)).join(' + ') || none;
  // The pages of a table of unknown size are left out, which makes the result a lower bound.
  const pages = (name: string): string => (keys === undefined ? '0' : `either(${countPages(sum(name, ''))}, 0)`);
  const hasVacuum = 'table.vacuumReadsPerSecond' in model.byCache;
  const reads = hasVacuum ? 'provision.cacheMisses + provision.vacuumReads' : 'provision.cacheMisses';
  // `effectCpu` and `effectLog` are [per message, per transaction]. `pageBytes` is [per read, per write].
  const { effectCpu, effectLog, pageBytes } = model;
  return {
    ...(keys && declareForMachine(keys, store, model)),
    // In the `outbox` section, the effect is the producer's business transaction.
    'provision.effects': step(
      'effects in this database',
      'row/s',
      `when(provision.hasEffect, ${section}.insertsPerSecond)`,
    ),
    'provision.commitsPerSecond': declareLoad(
      'commits per second at peak',
      '1',
      atPeak(`${countRows(`provision.effects / ${batch}`)} + ${sum('commitsPerSecond', '0')}`),
      'The transactions of the effect, and the writes that commit on their own.',
    ),
    'provision.addedVcpus': declareLoad(
      'vCPUs added by dedup',
      '1',
      `${atPeak(sum('cpuUnitsPerSecond', '0'))} / ${speed}`,
      'The CPU of the dedup tables at peak.',
    ),
    'provision.effectCpu': step(
      'CPU units of the effect',
      '1',
      `${countRows('provision.effects')} * (either(effect.cpuUnits, ${effectCpu[0]}) + ${effectCpu[1]} / ${batch})`,
    ),
    'provision.vcpus': declareLoad(
      'vCPUs at peak',
      '1',
      `${atPeak('provision.effectCpu')} / ${speed} + provision.addedVcpus`,
      'Fully used vCPUs per shard, for the effect and the dedup tables.',
    ),
    'provision.cacheMisses': step('cache misses per second', '1', pages('pageReadsPerSecond')),
    'provision.pagesWritten': step('pages written per second', '1', pages('pageWritesPerSecond')),
    ...(hasVacuum && {
      'provision.vacuumReads': step('pages that vacuum reads per second', '1', pages('vacuumReadsPerSecond')),
    }),
    'provision.pagesRead': declareLoad(
      'pages read per second at peak',
      '1',
      atPeak(reads),
      'Cache misses and the pages that vacuum reads, each counted on its own.',
    ),
    'provision.readIops': declareLoad(
      'read IOPS at peak',
      '1',
      atPeak(hasVacuum ? `${reads} / pagesPerVacuumRead` : reads),
      'Cache misses, and the sequential reads of vacuum.',
    ),
    'provision.addedIops': declareLoad(
      'IOPS added by dedup',
      '1',
      `provision.readIops + ${atPeak('provision.pagesWritten')}`,
      'The page reads and writes of the dedup tables at peak.',
    ),
    'provision.iops': declareLoad(
      'IOPS at peak',
      '1',
      `${flushesOf('provision.commitsPerSecond')} + provision.addedIops`,
      "Per shard. Concurrent commits share a flush. The effect's own pages are not counted.",
    ),
    'provision.logBytes': step(
      'log written',
      'B/s',
      `provision.effects * (${effectLog[0]} + ${effectLog[1]} / ${batch}) + ${sum('walPerSecond', '0 * flushBytes / oneSecond')}`,
    ),
    'provision.pageBytes': step(
      'pages read and written',
      'B/s',
      `((${reads}) * ${pageBytes[0]} + provision.pagesWritten * ${pageBytes[1]}) * onePage / oneSecond`,
    ),
    'provision.bandwidth': declareLoad(
      'disk bandwidth at peak',
      'B/s',
      `${atPeak('provision.logBytes + provision.pageBytes')} + (provision.iops - provision.addedIops) * flushBytes / oneSecond`,
      'The log, the pages and the flushes of one shard.',
    ),
    ...databaseFigures,
  };
}

/** The CPU, IOPS and bandwidth utilization of a machine. The planner also uses them to choose the machine. */
export const rateUtilization: Declarations = {
  'provision.cpuUtilization': declareUse(
    'CPU',
    '(provision.otherVcpus + provision.vcpus) / provision.nodeVcpus',
    'At peak, on your database or on the machine that the plan chose.',
  ),
  'provision.iopsUtilization': declareUse(
    'IOPS',
    '(provision.otherIops + provision.iops) / provision.nodeIops',
    'At peak, relative to the baseline of the machine.',
  ),
  'provision.bandwidthUtilization': declareUse(
    'disk bandwidth',
    'provision.bandwidth / provision.nodeBandwidth',
    'At peak, relative to the baseline of the machine.',
  ),
};

const databaseFigures: Declarations = {
  'provision.vcpusLow': declareLoad(
    'vCPUs at peak, low estimate',
    '1',
    'provision.vcpus * either(ifGiven(provision.tpcbPerVcpu, 1 / calibratedCpuError), usualCpuSpeed / fastCpuSpeed)',
    'With a fast CPU, or within the error of a calibrated one.',
  ),
  'provision.vcpusHigh': declareLoad(
    'vCPUs at peak, high estimate',
    '1',
    'provision.vcpus * either(ifGiven(provision.tpcbPerVcpu, calibratedCpuError), usualCpuSpeed / slowCpuSpeed)',
    'With a slow CPU, or within the error of a calibrated one.',
  ),
  'provision.drainVcpus': declareLoad(
    'vCPUs to drain a backlog',
    '1',
    `provision.vcpus * ${drainFactor}`,
    'At the drain rate of the consumers. With fewer, the backlog takes longer to drain.',
  ),
  'provision.drainIops': declareLoad(
    'IOPS to drain a backlog',
    '1',
    `${flushesOf(`provision.commitsPerSecond * ${drainFactor}`)} + provision.addedIops * ${drainFactor}`,
    'At the drain rate of the consumers, with the same pages per key.',
  ),
  'provision.otherVcpus': declareLoad(
    'vCPUs used by other work',
    '1',
    'either(provision.existing.utilization * provision.existing.vcpus, 0)',
    'The present load of an existing database.',
  ),
  'provision.otherIops': declareLoad(
    'IOPS used by other work',
    '1',
    'either(either(provision.existing.iopsUtilization, provision.existing.utilization) * provision.existing.iops, 0)',
    'The present load of an existing database.',
  ),
  ...rateUtilization,
  'provision.memoryUtilization': declareUse(
    'memory',
    'provision.memoryBytes / provision.cacheBytes',
    'The hot index relative to the cache. Above 100% inserts read pages, which costs IOPS.',
  ),
  'provision.diskUtilization': declareUse(
    'disk',
    'either(provision.dataBytes / inbox.availableDisk, provision.diskBytes / provision.nodeDiskBytes)',
    'The peak size relative to inbox.freeDisk, or else the disk per node relative to the largest volume.',
  ),
};

const cacheFigures: Declarations = {
  'provision.commands': declareLoad(
    'commands per second at peak',
    '1',
    atPeak(countRows('provision.writesPerSecond + provision.rejectedPerSecond')),
    'The commands of one shard, including rejected duplicates.',
  ),
  'provision.commandUtilization': declareUse(
    'command',
    'provision.commands / shardCommands',
    'A shard runs its commands on one thread, so a larger node adds little.',
  ),
  'provision.memoryUtilization': declareUse(
    'memory',
    'provision.memoryBytes * load.shards / inbox.availableMemory',
    'The keys relative to inbox.memory.',
  ),
};

const quotaFigures: Declarations = {
  'provision.quotaUtilization': declareUse(
    'table quota',
    'provision.peakWriteUnits / load.shards / tableWriteUnits',
    'The write units of one table relative to the default quota, which can be raised.',
  ),
};

const offsetItemFigures: Declarations = {
  'provision.itemWriteUnits': declareLoad(
    'write units per second of one offset item',
    '1',
    '2 * position.updatesPerSecond / position.rows * oneSecond * workload.peakFactor',
    'Each transaction of a partition updates the same item.',
  ),
  'provision.itemUtilization': declareUse(
    'offset item',
    'provision.itemWriteUnits / partitionWriteUnits',
    'An item cannot be written faster than the partition that holds it.',
  ),
};

/** The work that these tables and the effect give their store, and how much of its capacity that takes. */
export function declareStoreLoad(
  tables: readonly TableSpec[],
  store: Store,
  section: TableSection = 'inbox',
): ScopedDeclarations {
  const { load, medium } = store;
  if (load !== undefined) return declareDatabase(tables, store, load, section);
  if (medium === 'disk') return {};
  if (medium === 'memory') return cacheFigures;
  return { ...quotaFigures, ...(tables.some(({ role }) => role === 'offsets') && offsetItemFigures) };
}
