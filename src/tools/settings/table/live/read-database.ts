import { defaultLimits } from '../../../connections/driver.ts';
import { connectMysql } from '../../../connections/mysql.ts';
import { connectPostgres } from '../../../connections/postgres.ts';
import type { StoreAddress } from '../../../connections/store-url.ts';
import { InputError } from '../../../../errors/input-error.ts';
import type { TableSection } from '../../../../model/inputs.ts';
import type { TableReading } from '../definition.ts';
import { findPrintedDesign, reportNoInbox, selectTables } from '../select-tables.ts';
import { readText, timeoutMilliseconds } from './catalog.ts';
import { mysqlCatalog } from './mysql.ts';
import { postgresCatalog } from './postgres.ts';

/** Reads the inbox and the outbox of a running database in one read-only transaction. */
export async function readDatabase(
  address: StoreAddress,
  requests: readonly string[],
): Promise<ReadonlyMap<TableSection, TableReading>> {
  const [connect, catalog] =
    address.kind === 'mysql' ? [connectMysql, mysqlCatalog] : [connectPostgres, postgresCatalog];
  const connection = await connect(address, {
    limits: { ...defaultLimits, statementMilliseconds: timeoutMilliseconds },
  });
  try {
    return await connection.transaction(
      async (query) => {
        const { rows } = await query(catalog.tablesQuery);
        const names = rows.map((row) => ({ schema: readText(row, 'table_schema'), name: readText(row, 'name') }));
        const readings = new Map<TableSection, TableReading>();
        for (const [role, name] of selectTables(names, requests)) {
          readings.set(role, {
            ...(await catalog.readTable(query, name, { file: address.label, line: 1 })),
            design: findPrintedDesign(name, names),
          });
        }
        if (readings.size === 0) throw new InputError([reportNoInbox(address.label)]);
        return readings;
      },
      { readOnly: true },
    );
  } finally {
    await connection.close();
  }
}
