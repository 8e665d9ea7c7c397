import { InputError } from '../../errors/input-error.ts';
import { literal, type QueryDialect } from './dialects.ts';

/** One `--where`. It is parsed here, and only its value reaches the engine, as a string literal. */
export interface Condition {
  readonly path: string;
  readonly test: 'equals' | 'contains';
  readonly isNegated: boolean;
  readonly value: string;
}

const conditionPattern = /^(?<path>[^=!~<>]+)(?<operator>==|<>|!?[=~])(?<value>[^\p{Cc}]*)$/u;

/** @throws InputError, which does not quote the text, because it may contain a key. */
export function parseCondition(text: string): Condition {
  const { path = '', operator = '', value = '' } = conditionPattern.exec(text.trim())?.groups ?? {};
  const [field, unquoted] = [unquote(path.trim()), unquote(value.trim())];
  if (field === undefined || field === '' || unquoted === undefined || /^[=~]/.test(value)) {
    throw new InputError([
      {
        place: '--where',
        message: 'is not a single comparison',
        expected:
          'FIELD=TEXT, FIELD!=TEXT, FIELD~TEXT (contains) or FIELD!~TEXT. Repeat the flag for several conditions',
        example: '--where msg=received --where level!=DEBUG',
      },
    ]);
  }
  return {
    path: field,
    test: operator.endsWith('~') ? 'contains' : 'equals',
    isNegated: /^[!<]/.test(operator),
    value: unquoted,
  };
}

/** Undefined for what looks like an SQL expression: compared as text, it would silently select the wrong rows. */
function unquote(text: string): string | undefined {
  const [quote] = /^['"]/.exec(text) ?? [];
  if (quote === undefined) return /\s(?:and|or|&&|\|\|)\s.*[=~<>]/i.test(text) ? undefined : text;
  return /^(?:'(?:[^']|'')*'|"(?:[^"]|"")*")$/.test(text)
    ? text.slice(1, -1).replaceAll(quote + quote, quote)
    : undefined;
}

/**
 * SQL that is true for the rows to keep, and never NULL. Positive conditions on one field are alternatives.
 * @param selectText SQL for a field as text
 */
export function selectMatches(
  conditions: readonly Condition[],
  selectText: (path: string) => string,
  dialect: QueryDialect,
): string {
  const compare = ({ path, test, value }: Condition): string => {
    const text = `COALESCE(${selectText(path)}, '')`;
    const wanted = (dialect.literal ?? literal)(value);
    // REPLACE is the same in every engine, and has no wildcards to escape.
    return test === 'equals' ? `${text} = ${wanted}` : `REPLACE(${text}, ${wanted}, '') <> ${text}`;
  };
  const required = conditions.map((condition) => {
    if (condition.isNegated) return `NOT (${compare(condition)})`;
    const alternatives = conditions.filter(({ path, isNegated }) => path === condition.path && !isNegated);
    return `(${alternatives.map(compare).join(' OR ')})`;
  });
  return [...new Set(required)].join(' AND ') || 'TRUE';
}
