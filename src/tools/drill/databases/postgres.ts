import { isSpaceName, spacePrefix } from '../../connections/scratch-name.ts';
import { type SchemaCatalog, printDrillMarker } from './database.ts';

export const postgresCatalog: SchemaCatalog = {
  create: (connection, name) =>
    connection.transaction(async (query) => {
      await query(`CREATE SCHEMA ${name}`);
      await query(`COMMENT ON SCHEMA ${name} IS '${printDrillMarker(name)}'`);
    }),
  list: async ({ query }) => {
    const { rows } = await query(
      `SELECT nspname AS name, pg_catalog.obj_description(oid, 'pg_namespace') AS marker FROM pg_catalog.pg_namespace
       WHERE nspname LIKE $1 AND pg_catalog.pg_has_role(nspowner, 'USAGE') ORDER BY nspname`,
      [`${spacePrefix}%`],
    );
    return rows.flatMap(({ name, marker }) =>
      typeof name === 'string' && isSpaceName(name) && marker === printDrillMarker(name) ? [name] : [],
    );
  },
  drop: ({ query }, name) => query(`DROP SCHEMA IF EXISTS ${name} CASCADE`),
  grant: 'GRANT CREATE ON DATABASE name TO user',
};
