import { NUMBER_PATTERN } from './numeral.ts';

/**
 * A token of a quantity such as `2k msg/s`, with its character offsets (`end` is exclusive). A `mark` is any single
 * character that starts neither a number nor a word, such as `/`.
 */
export interface Token {
  readonly kind: 'number' | 'word' | 'mark';
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const ASCII = /^[ -~]*$/;
const ASCII_WORD = /%|[A-Za-z]+/y;
const MARK = /[^ ]/uy;

/**
 * Normalises the text before it is tokenized. Each whitespace character becomes a plain space, the Unicode minus
 * becomes a hyphen, the Greek mu becomes the micro sign, and `per cent` and `per mille` become single words.
 */
export function normalize(text: string): string {
  return text
    .replace(/\s/gu, ' ')
    .trim()
    .replace(/\u2212/gu, '-')
    .replace(/\u03bc/gu, 'µ')
    .replace(/\bper (cent|mille)\b/gi, 'per$1');
}

/** Splits normalised text into tokens, skipping spaces. */
export function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  // Use the Unicode pattern only if needed, because compiling it takes longer than loading a whole profile.
  const word = ASCII.test(text) ? ASCII_WORD : /[%‰]|\p{L}[\p{L}\p{M}]*/uy;
  let position = 0;
  while (position < text.length) {
    const token =
      match('number', NUMBER_PATTERN, text, position) ??
      match('word', word, text, position) ??
      match('mark', MARK, text, position);
    if (token !== undefined) tokens.push(token);
    position = token?.end ?? position + 1;
  }
  return tokens;
}

function match(kind: Token['kind'], pattern: RegExp, text: string, position: number): Token | undefined {
  pattern.lastIndex = position;
  const matchedText = pattern.exec(text)?.[0];
  return matchedText === undefined
    ? undefined
    : { kind, text: matchedText, start: position, end: position + matchedText.length };
}

/** A forward-only cursor over a list of tokens. */
export class TokenCursor {
  readonly #tokens: readonly Token[];
  #index = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  /** Returns the next token, or the one `ahead` positions after it, without consuming it. Undefined past the end. */
  peek(ahead = 0): Token | undefined {
    return this.#tokens[this.#index + ahead];
  }

  /** Consumes `count` tokens and returns the last one, or undefined if too few were left. */
  take(count = 1): Token | undefined {
    this.#index += count;
    return this.#tokens[this.#index - 1];
  }

  /** Consumes the next token if it has this kind and, when `texts` are given, its lowercase text is one of them. */
  takeIf(kind: Token['kind'], ...texts: string[]): Token | undefined {
    const token = this.peek();
    if (token?.kind !== kind || (texts.length > 0 && !texts.includes(token.text.toLowerCase()))) return undefined;
    return this.take();
  }
}
