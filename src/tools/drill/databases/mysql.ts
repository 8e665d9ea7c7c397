import { replyText } from '../../connections/driver.ts';
import { isSpaceName, spacePrefix } from '../../connections/scratch-name.ts';
import { type SchemaCatalog, printDrillMarker } from './database.ts';

const markerTable = 'dedup_planner_marker';

export const mysqlCatalog: SchemaCatalog = {
  create: async ({ query }, name) => {
    await query(`CREATE DATABASE ${name} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
    await query(`CREATE TABLE ${name}.${markerTable} (id integer PRIMARY KEY) COMMENT = '${printDrillMarker(name)}'`);
  },
  list: async ({ query }) => {
    const { rows } = await query(
      `SELECT s.schema_name AS name, count(t.table_name) AS tables,
              max(CASE WHEN t.table_name = '${markerTable}' THEN t.table_comment END) AS marker
       FROM information_schema.schemata s LEFT JOIN information_schema.tables t ON t.table_schema = s.schema_name
       WHERE s.schema_name LIKE ? GROUP BY s.schema_name ORDER BY s.schema_name`,
      [`${spacePrefix}%`],
    );
    return rows.flatMap((row) => {
      const name = replyText(row['name']);
      if (!isSpaceName(name)) return [];
      // DDL is not transactional, so a run may be killed before it creates the marker.
      return replyText(row['marker']) === printDrillMarker(name) || Number(row['tables']) === 0 ? [name] : [];
    });
  },
  drop: ({ query }, name) => query(`DROP DATABASE IF EXISTS ${name}`),
  grant: 'GRANT ALL ON `dedup\\_planner\\_%`.* TO user',
};
