import type { Server } from '../servers.ts';

const queries = {
  postgres: [
    `SELECT table_name, column_name, is_nullable, column_default, data_type, collation_name, is_identity
       FROM information_schema.columns WHERE table_schema`,
    `SELECT relname, relkind, reloptions, obj_description(oid, 'pg_class'), pg_get_indexdef(oid), indisvalid
       FROM pg_class LEFT JOIN pg_index ON indexrelid = oid WHERE relnamespace::regnamespace::text`,
    'SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace::regnamespace::text',
    "SELECT pg_get_functiondef(oid), obj_description(oid, 'pg_proc') FROM pg_proc WHERE pronamespace::regnamespace::text",
  ],
  mysql: [
    `SELECT table_name, column_name, is_nullable, column_default, column_type, collation_name, extra
       FROM information_schema.columns WHERE table_schema`,
    'SELECT table_name, engine, table_comment FROM information_schema.tables WHERE table_schema',
    'SELECT table_name, partition_name, partition_expression FROM information_schema.partitions WHERE table_schema',
    'SELECT table_name, index_name, seq_in_index, column_name, non_unique FROM information_schema.statistics WHERE table_schema',
    'SELECT constraint_name, check_clause FROM information_schema.check_constraints WHERE constraint_schema',
    'SELECT routine_name, routine_definition, routine_comment FROM information_schema.routines WHERE routine_schema',
    'SELECT specific_name, parameter_name, dtd_identifier FROM information_schema.parameters WHERE specific_schema',
  ],
};

/** Everything that a script created, without the history tables of the tools. */
export async function readCatalog(server: Server, schema: string): Promise<readonly string[]> {
  const connection = await server.connect(schema);
  const rows = [];
  for (const query of [
    ...queries[server.dialect],
    'SELECT trigger_name, event_manipulation, action_statement FROM information_schema.triggers WHERE trigger_schema',
  ])
    rows.push(...(await connection.query(`${query} = '${schema}'`)).rows);
  connection.crash();
  return rows
    .map((row) => Object.values(row).map(String).join(' | '))
    .filter((row) => !/^(?:flyway_schema_history|knex_migrations)/.test(row))
    .map((row) =>
      row
        // Partitions are named after the time of the load.
        .replaceAll(/(?<=[_p])20\d{6}(?:_?\d+)?/g, 'DATE'),
    )
    .toSorted();
}
