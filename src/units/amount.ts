import type { Token, TokenCursor } from './token.ts';
import { type Numeral, readNumeral } from './numeral.ts';
import { type QuantityFault, magnitudeOf, splice } from './unit.ts';

/** The numeric part of a quantity, such as `3000*8` in `3000*8 msg/s`. */
export interface WrittenAmount {
  /** The factors of the product. A plain number has one. */
  readonly numerals: readonly Numeral[];
  /** Character offsets in the text; `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  /** The multiplier word after the last number, such as `M` or `million`. It is already applied to `numerals`. */
  readonly magnitude: Token | undefined;
}

/** Reads an amount such as `2k`, `12 million` or `3000*8`. The cursor must be at a number. */
export function readAmount(text: string, cursor: TokenCursor): WrittenAmount | QuantityFault {
  const numerals: Numeral[] = [];
  const start = cursor.peek()?.start ?? 0;
  let end = start;
  let magnitude: Token | undefined;
  do {
    const token = cursor.take();
    if (token?.kind !== 'number') return { fault: 'needs a number on both sides of the multiplication' };
    const numeral = readNumeral(token.text);
    // The separators are ambiguous: in `1234,567`, the comma may group thousands or be a decimal comma.
    if ('grouped' in numeral) {
      const fault = `is ambiguous: ${numeral.grouped} or ${numeral.fractional}`;
      if (numeral.likely === undefined) return { fault };
      return { fault, suggestion: splice(text, token.start, token.end, numeral.likely) };
    }
    magnitude = takeMagnitude(cursor);
    const powerOfTen = magnitude === undefined ? 0 : (magnitudeOf(magnitude.text) ?? 0);
    numerals.push({ mantissa: numeral.mantissa, exponent: numeral.exponent + powerOfTen });
    end = (magnitude ?? token).end;
  } while (takeTimesSign(cursor));
  return { numerals, start, end, magnitude };
}

function takeMagnitude(cursor: TokenCursor): Token | undefined {
  const next = cursor.peek();
  return next?.kind === 'word' && magnitudeOf(next.text) !== undefined ? cursor.take() : undefined;
}

/** Consumes a multiplication sign, unless it is the last token: in `3×`, the sign is the unit ("three times"). */
function takeTimesSign(cursor: TokenCursor): boolean {
  return cursor.peek(1) !== undefined && cursor.takeIf('mark', '*', '×') !== undefined;
}
