import type { CreateSeqStmt } from 'libpg-query';
import { parseSqlType } from '../../../model/inputs.ts';
import { listWords, readType } from './table-changes.ts';

const bits = new Map([
  ['smallint', 15],
  ['int', 31],
]);

/** The highest value of a PostgreSQL sequence of this type, unless that is bigint. */
export function findHighestValue(type: string): number | undefined {
  const count = bits.get(parseSqlType(type)?.base ?? '');
  return count === undefined ? undefined : 2 ** count - 1;
}

/** The highest value of a sequence after the options of CREATE SEQUENCE or ALTER SEQUENCE. */
export function applySequenceOptions(
  current: number | undefined,
  nodes: CreateSeqStmt['options'] = [],
): number | undefined {
  const options = nodes.flatMap((node) => ('DefElem' in node ? node.DefElem : []));
  const [type, limit] = ['as', 'maxvalue'].map((name) => options.find(({ defname }) => defname === name)?.arg);
  if (limit !== undefined) return 'Integer' in limit ? limit.Integer.ival : Number(listWords(limit)[0]);
  return type !== undefined && 'TypeName' in type ? findHighestValue(readType(type.TypeName)) : current;
}
