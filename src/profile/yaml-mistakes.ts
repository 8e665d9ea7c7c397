import { CST, Lexer } from 'yaml';

/** Text that an editor or a web page left in a file. The parser reports only its consequences. */
export interface Mistake {
  readonly offset: number;
  readonly message: string;
}

const messages = {
  carriageReturn: 'has lines that end in CR alone; save it with LF or CRLF line ends',
  fence: 'contains a Markdown code fence; keep only the lines inside it',
  noBreakSpace: 'contains a no-break space; replace it with an ordinary space',
  comment: 'contains a // or /* */ comment, which JSON and YAML do not allow; remove it, or begin it with #',
} as const;

const isMarker = (lexeme: string): boolean => lexeme === CST.DOCUMENT || lexeme === CST.FLOW_END;

/**
 * Finds the first mistake. The text is tokenized and not simply searched, because the same characters are legal in
 * comments, quoted strings, block scalars and most values.
 */
export function findMistake(text: string): Mistake | undefined {
  const carriageReturn = text.search(/\r[^\r\n]/);
  if (carriageReturn >= 0) return { offset: carriageReturn, message: messages.carriageReturn };
  let offset = 0;
  let isScalar = false;
  let before: readonly string[] = [];
  for (const token of new Lexer().lex(text)) {
    if (isMarker(token)) continue;
    if (token === CST.SCALAR) {
      isScalar = true;
      continue;
    }
    const type = isScalar ? 'scalar' : CST.tokenType(token);
    const found =
      isScalar && !/^[|>]/.test(before[0] ?? '') ? inspectPlain(token, before, text[offset - 1]) : undefined;
    if (found !== undefined) return { ...found, offset: offset + found.offset };
    if (type !== 'space' && type !== 'newline' && type !== 'comment') before = [token, before[0] ?? ''];
    offset += token.length;
    isScalar = false;
  }
  return undefined;
}

/**
 * Looks for a mistake in an unquoted scalar. `last` is the previous token and `key` the one before that, ignoring
 * whitespace and comments. `adjacent` is the character directly before the scalar.
 */
function inspectPlain(token: string, [last, key = '']: readonly string[], adjacent = ''): Mistake | undefined {
  const locate = (pattern: RegExp, message: string): Mistake | undefined => {
    const offset = token.search(pattern);
    return offset < 0 ? undefined : { offset, message };
  };
  const isValue = last === ':';
  const isJson = isValue && key.startsWith('"');
  // On the line of its key, a value may be any text.
  const isText = isValue && adjacent === ' ' && !token.includes('\n');
  return (
    locate(/^(?:```|~~~)/m, messages.fence) ??
    (isJson ? locate(/(?<!\S)\/[/*]|(?<=^[\d.]+)\/[/*]/, messages.comment) : undefined) ??
    (isText ? undefined : locate(/^\/\*|^\/\/(?![^\s/]+\/)/, messages.comment)) ??
    locate(/(?<=^[a-z][\w.]{0,60}:|^-)[\u00A0\u202F]/, messages.noBreakSpace) ??
    (isText ? undefined : locate(/^[\u00A0\u202F]/, messages.noBreakSpace))
  );
}
