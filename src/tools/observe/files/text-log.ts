import { type Columns, listFields } from '../columns.ts';

/** One logfmt pair. DuckDB uses the same pattern. */
export const pairPattern = String.raw`(?:^|\s)([\w.@/-]+)=("(?:[^"\\]|\\.)*"|\S*)`;

const listPairs = (line: string): readonly RegExpMatchArray[] => [...line.matchAll(new RegExp(pairPattern, 'g'))];

/** Whether a JSON object follows other text, such as the pod name that kubectl prints. */
export const hasPrefixedObject = (line: string): boolean => /^[^{]+\{\s*"[^"]/.test(line.trimStart());

export const findPairValue = (line: string, name: string): string | undefined =>
  listPairs(line).find((pair) => pair[1] === name)?.[2];

/** Recognizes logfmt and prefixed JSON. Below another line, which may be a mistyped CSV header, all fields must be named. */
export function isTextLog(lines: readonly string[], columns: Columns): boolean {
  const isRecord = (line: string): boolean => hasPrefixedObject(line) || listPairs(line).length > 1;
  const filled = lines.filter((line) => line.trim() !== '');
  const [first = ''] = filled;
  const records = filled.filter(isRecord).join('\n');
  if (records === '') return false;
  const isNamed = (name: string): boolean =>
    name === '_time' || records.includes(`"${name}"`) || records.includes(`${name}=`);
  return (
    isRecord(first) ||
    !/[,\t;|]/.test(first) ||
    listFields(columns, []).every(({ path }) => path !== '' && isNamed(path.split('.')[0] ?? ''))
  );
}
