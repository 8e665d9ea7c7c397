import { createErrorTranslator } from '../../connections/driver.ts';
import { loadDriver } from '../../connections/load-driver.ts';
import { translatePostgresError } from '../../connections/postgres.ts';
import { createSqlConnection, type Row, type SqlConnection } from '../../connections/sql-connection.ts';
import type { StoreAddress } from '../../connections/store-url.ts';

/** Starts PostgreSQL in this process, in memory. Its pages have the same layout as a server's. */
export async function startPglite(address: StoreAddress): Promise<SqlConnection> {
  const { PGlite } = await loadDriver('@electric-sql/pglite', () => import('@electric-sql/pglite'));
  const translate = createErrorTranslator(translatePostgresError)(address);
  const database = await translate(() => PGlite.create());
  return createSqlConnection({
    dialect: 'postgres',
    query: async (sql, values) => {
      const { rows, affectedRows = 0 } = await translate(() => database.query<Row>(sql, values && [...values]));
      return { rows, changed: affectedRows };
    },
    close: () => database.close(),
  });
}
