import type { Store } from '../../../src/model/stores/store.ts';
import { firstGiven, type Inputs, read } from '../absence.ts';
import { findDerivation } from '../stores/derivations/index.ts';
import type { Engine } from '../tables/derivation.ts';
import { idIn } from '../tables/derived-tables.ts';

/** The load of some tables and the effect on one shard. The key table's load on the machine is among the inputs. */
export function deriveLoad(inputs: Inputs, tables: readonly string[], { id, medium }: Store): Inputs {
  const engine = findDerivation(id, 'keys')?.engine;
  const shard = describeShard(inputs);
  const metrics = {
    disk: () => (engine === undefined ? {} : deriveDatabase(shard, tables, engine(shard.of))),
    memory: () => deriveCommands(shard),
    items: () => deriveQuotas(shard),
  }[medium]();
  return Object.fromEntries(Object.entries<number>(metrics).map(([name, value]) => [`provision.${name}`, value]));
}

function describeShard(inputs: Inputs) {
  const of = (name: string): number => read(inputs, name);
  return {
    of,
    /** The part of a mean rate that one shard receives at peak. */
    load: of('workload.peakFactor') / of('load.shards'),
  };
}

type Shard = ReturnType<typeof describeShard>;

const byMachine = /^(?:page|vacuum|cpu)/;

/** What the tables add to one shard at peak. Unknown pages are left out, and offsets alone have none. */
function addUpTables({ of, load }: Shard, tables: readonly string[], { hasVacuum }: Engine) {
  const idOf = (table: string, name: string): string =>
    table !== 'offsetsTable' && byMachine.test(name) ? `provision.table.${name}` : idIn(table, name);
  const sum = (name: string): number => tables.reduce((total, table) => total + of(idOf(table, name)), 0);
  const hasKeys = tables.some((table) => table !== 'offsetsTable');
  const pages = (name: string, applies = true): number => load * (hasKeys && applies ? firstGiven(sum(name), 0) : 0);
  return {
    commits: load * sum('commitsPerSecond'),
    cpu: load * sum('cpuUnitsPerSecond'),
    log: load * sum('walPerSecond'),
    reads: pages('pageReadsPerSecond'),
    writes: pages('pageWritesPerSecond'),
    scans: pages('vacuumReadsPerSecond', hasVacuum),
  };
}

function deriveDatabase(shard: Shard, tables: readonly string[], engine: Engine): Inputs {
  const { of, load } = shard;
  const { perMessage, perTransaction, bytesPerRead, bytesPerWrite } = engine;
  const added = addUpTables(shard, tables, engine);
  const messages = load * of('inbox.insertsPerSecond') * of('provision.hasEffect');
  const transactions = messages / of('inbox.messagesPerTransaction');
  const commits = transactions + added.commits;

  const effectCpu = messages * firstGiven(of('effect.cpuUnits'), perMessage.cpu) + transactions * perTransaction.cpu;
  const isCalibrated = !Number.isNaN(of('provision.tpcbPerVcpu'));
  const speed = isCalibrated ? of('provision.tpcbPerVcpu') : 1000;
  const vcpusAt = (unitsPerVcpu: number): number => (effectCpu + added.cpu) / unitsPerVcpu;

  // Flushes follow one another, and commits that arrive during one share the next.
  const flushesAt = (rate: number): number => (rate * of('load.flushTime') > 1 ? 1 / of('load.flushTime') : rate);
  const pageIops = added.reads + added.writes + added.scans / 16;
  const log = messages * perMessage.log + transactions * perTransaction.log + added.log;
  const pageBytes = (added.reads + added.scans) * bytesPerRead + added.writes * bytesPerWrite;
  const speedUp = of('drain.rate') / of('traffic.peakPerSecond');
  const needs = {
    vcpus: vcpusAt(speed),
    iops: flushesAt(commits) + pageIops,
    bandwidth: log + pageBytes + 8192 * flushesAt(commits),
  };
  return {
    ...needs,
    ...deriveUtilization(shard, needs),
    commitsPerSecond: commits,
    addedVcpus: added.cpu / speed,
    vcpusLow: vcpusAt(isCalibrated ? speed * 1.3 : 1500),
    vcpusHigh: vcpusAt(isCalibrated ? speed / 1.3 : 500),
    pagesRead: added.reads + added.scans,
    readIops: added.reads + added.scans / 16,
    addedIops: pageIops,
    drainVcpus: vcpusAt(speed / speedUp),
    drainIops: flushesAt(commits * speedUp) + pageIops * speedUp,
  };
}

function deriveUtilization({ of }: Shard, needs: Readonly<Record<'vcpus' | 'iops' | 'bandwidth', number>>): Inputs {
  const usedOf = (limit: string): number =>
    of(`provision.existing.${limit}`) *
      firstGiven(
        limit === 'iops' ? of('provision.existing.iopsUtilization') : Number.NaN,
        of('provision.existing.utilization'),
      ) || 0;
  const [otherVcpus, otherIops] = [usedOf('vcpus'), usedOf('iops')];
  const data = of('provision.dataBytes');
  return {
    otherVcpus,
    otherIops,
    cpuUtilization: needs.vcpus / of('provision.nodeVcpus') + otherVcpus / of('provision.nodeVcpus'),
    iopsUtilization: needs.iops / of('provision.nodeIops') + otherIops / of('provision.nodeIops'),
    bandwidthUtilization: needs.bandwidth / of('provision.nodeBandwidth'),
    memoryUtilization: of('provision.memoryBytes') / of('provision.cacheBytes'),
    diskUtilization: firstGiven(
      data / of('inbox.availableDisk'),
      of('provision.diskBytes') / of('provision.nodeDiskBytes'),
    ),
  };
}

/** A Redis shard runs 100,000 commands per second. */
function deriveCommands({ of, load }: Shard): Inputs {
  const commands = load * of('provision.writesPerSecond') + load * of('provision.rejectedPerSecond');
  return {
    commands,
    commandUtilization: commands / 1e5,
    memoryUtilization: of('provision.memoryBytes') / (of('inbox.availableMemory') / of('load.shards')),
  };
}

/** A DynamoDB table has a quota of 40,000 write units per second. An offset item takes 500 transactions per second. */
function deriveQuotas({ of }: Shard): Inputs {
  const perItem = (of('workload.peakFactor') * of('position.updatesPerSecond')) / of('position.rows');
  return {
    quotaUtilization: of('provision.peakWriteUnits') / (40_000 * of('load.shards')),
    itemWriteUnits: perItem + perItem,
    itemUtilization: perItem / 500,
  };
}
