import { type Declarations, step } from '../formula/figure.ts';
import { countRows, refineFormula } from './load.ts';
import { cpuFactor, innodbFigures, innodbLoad } from './mysql-load.ts';

/** What a relay adds to the formulas of a table of keys. */
export const innodbOutbox: Declarations = {
  ...refineFormula(
    innodbFigures,
    'table.mysql.redoPerKey',
    (usual) => `${usual} + table.updatesPerRow * innodbUpdateCopies * table.mysql.loggedInPage`,
    'As for a key. An update that sets a NULL column lengthens the record, which is then logged again.',
  ),
  'table.mysql.relayCpu': step(
    "CPU units of the relay's locks and deletes",
    '1',
    `${cpuFactor()} * ${countRows('table.insertsPerSecond')} * (when(table.relayPolls, innodbLockCpuUnits) + when(table.deletesAtOnce, innodbUpdateCpuUnits))`,
  ),
  ...refineFormula(
    innodbLoad.byCache,
    'table.cpuUnitsPerSecond',
    (usual) => `${usual} + table.mysql.relayCpu + table.pollsPerSecond * innodbCommitCpuUnits`,
    'The statements of the producer and the relay, the polls, and cleanup. One unit is a default pgbench transaction.',
  ),
};
