// The tokenizer for budget expressions, such as `inbox.bytes * 2 <= 50 GB`.
import { rejectExpression } from './problem.ts';
import { headlineIds, spellFigure } from '../model/index.ts';
import { listSpellings, shortNames } from '../profile/short-names.ts';

/** A token. A `name` refers to a metric or an input, and a `quantity` is a literal with its unit, such as `50 GB`. */
export interface ExpressionToken {
  readonly kind: 'name' | 'quantity' | 'operator';
  readonly text: string;
}

const maxLength = 300;
const maxDepth = 20;

const inputNames = shortNames.flatMap(listSpellings);

const numberPattern = String.raw`(?:\d|\.(?=\d))(?:\d|[.,_'’:](?=\d)| (?=\d{3}(?!\d)))*(?:[eE][+-]?\d+)?`;
// Matches a unit word. Excludes logical operators, the start of a metric id (`/ window.coverage`) and function calls
// (`5 min(`).
const unitWordPattern = String.raw`(?:[%‰×]|(?!(?:and|or|xor|not|mod)\b)\p{L}[\p{L}\p{M}]*(?![\p{L}\p{M}_]|\.\p{L}|\s*\())`;
// The short names of metrics and inputs. After a slash, they are divisors and not units, as in `50 GB / size`. `rows`
// and `partitions` remain units there, for compatibility with existing budgets.
const divisors = [...headlineIds, ...inputNames].filter((each) => each !== 'rows' && each !== 'partitions').join('|');
const quantityPattern = new RegExp(
  String.raw`[$]?${numberPattern}(?:\s*(?:\/\s*(?!(?:${divisors})\b))?${unitWordPattern}(?:\s*${numberPattern})?)*`,
  'iuy',
);
const isoDuration = /P(?:T?\d)[\dA-Z.]*(?![\p{L}_])/uy;
const name = /[\p{L}_][\p{L}\p{M}\p{N}_]*(?:\.[\p{L}\p{N}_]+)*/uy;
/** Matches an input name with a hyphen, such as `row-size`, which would otherwise be read as a subtraction. */
const hyphenatedName = new RegExp(
  String.raw`(?:${inputNames.filter((each) => each.includes('-')).join('|')})(?![\w.])`,
  'iy',
);
const operator = /<=|>=|==|!=|[-+*/()<>]/y;
const whitespace = /\s+/uy;

const asciiOperators: Readonly<Record<string, string>> = { '≤': '<=', '≥': '>=', '≠': '!=', '−': '-' };

/**
 * Splits an expression into names, quantities (`50 GB`, `10k rows/s`, `1 in 2000`, `1h30m`) and operators. Rejects
 * everything else, so that no other untrusted text reaches the mathjs parser.
 */
export function tokenizeExpression(expression: string): readonly ExpressionToken[] {
  if (expression.length > maxLength) {
    rejectExpression(`is ${expression.length} characters long; the limit is ${maxLength}`);
  }
  const text = expression.replaceAll(/[≤≥≠−]/gu, (sign) => asciiOperators[sign] ?? sign);
  const tokens: ExpressionToken[] = [];
  let position = 0;
  let depth = 0;
  while (position < text.length) {
    const space = match(whitespace, text, position);
    if (space !== undefined) {
      position += space.length;
      continue;
    }
    const token = readToken(text, position);
    if (token === undefined) return rejectCharacter(text, position);
    depth += token.text === '(' ? 1 : token.text === ')' ? -1 : 0;
    if (depth > maxDepth) rejectExpression(`parentheses are nested more than ${maxDepth} deep`);
    tokens.push(token);
    position += token.text.length;
  }
  if (tokens.length === 0) rejectExpression('is empty');
  return tokens;
}

function readToken(text: string, position: number): ExpressionToken | undefined {
  const kinds: readonly (readonly [ExpressionToken['kind'], RegExp])[] = [
    ['quantity', quantityPattern],
    ['quantity', isoDuration],
    ['name', hyphenatedName],
    ['name', name],
    ['operator', operator],
  ];
  for (const [kind, pattern] of kinds) {
    const matchedText = match(pattern, text, position);
    // The short names of summary metrics are case-insensitive: `IOPS` becomes `iops`.
    if (matchedText !== undefined) return { kind, text: kind === 'name' ? spellFigure(matchedText) : matchedText };
  }
  return undefined;
}

function match(pattern: RegExp, text: string, position: number): string | undefined {
  pattern.lastIndex = position;
  return pattern.exec(text)?.[0];
}

function rejectCharacter(text: string, position: number): never {
  const sign = String.fromCodePoint(text.codePointAt(position) ?? 0);
  if (sign === '=') rejectExpression('a single = is not a comparison; use ==', { expected: 'one of < <= > >= == !=' });
  if (sign === '%') rejectExpression('has "%" without a number before it');
  return rejectExpression(`unexpected character "${sign}"`, {
    expected: 'metrics, quantities, + - * / ( ) and one of < <= > >= == !=',
  });
}
