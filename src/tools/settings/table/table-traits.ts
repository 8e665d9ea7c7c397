import type { ColumnDefinition, IndexDefinition, TableDefinition } from './definition.ts';

const generator = /\b(?:\w*(?:uuid|ulid|nanoid|ksuid|cuid|guid|random|snowflake)\w*|rand|nextval)\s*\(/i;
const clock =
  /\b(?:(?:now|sysdate|curdate|timeofday|(?:clock|statement|transaction|unix)_timestamp)\s*\(|(?:(?:current|utc)_(?:timestamp|time|date)|localtime(?:stamp)?)\b)/i;

/** Whether the SQL of a default gives every insert another value. */
export function classifyDefault(expression: string): ColumnDefinition['default'] {
  // Constants and conversions generate nothing.
  const code = expression.replaceAll(/'[^']*'|\b(?:uuid_nil|uuid_to_bin|bin_to_uuid)\b/gi, '');
  if (generator.test(code)) return 'generated';
  return clock.test(code) ? 'clock' : undefined;
}

/** Marks the MySQL and MariaDB engines that cannot roll back. */
export const classifyEngine = (engine = ''): TableDefinition['storage'] =>
  /^(?:(?:mrg_)?myisam|merge|aria|memory|heap|csv|archive|blackhole|federated)$/i.test(engine)
    ? 'non-transactional'
    : undefined;

/** The kind of a PostgreSQL index that is not unique. */
export const classifyMethod = (method: string | undefined): IndexDefinition['kind'] =>
  method === 'brin' || method === 'hash' ? method : 'index';
