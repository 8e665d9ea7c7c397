/** What a report would replace or a reader could not see: control and format characters, and every space but U+0020. */
const invisible = /(?! )[\p{Cc}\p{Cf}\p{Z}]/u;

/**
 * Matches the first character of a sequence that a report would alter: repeated spaces (merged), `{name}` (filled in as
 * a placeholder) and `##` (escaped as a CI command). `quoteForShell` breaks the sequence by inserting `''`, which the
 * shell removes.
 */
const rewritten = / (?= )|\{(?=[A-Za-z][\w.]*\})|#(?=#)/g;

/** One argument of a suggested command. A POSIX shell reads it back unchanged, also after a report has printed it. */
export function quoteForShell(word: string): string {
  // zsh expands a leading equals sign. PowerShell expands a leading @, and makes an array of a list with commas.
  if (/^(?![=@])[\w@%+=:./-]+$/.test(word)) return word;
  if (invisible.test(word)) return quoteAsBytes(word);
  // In fish, a backslash escapes a quote or a backslash even between single quotes.
  return `'${word.replaceAll(/'|\\(?=['\\]|$)/g, String.raw`'\$&'`).replaceAll(rewritten, "$&''")}'`;
}

/**
 * Quotes a word as `"$(printf '…')"` with octal escapes, because not every sh supports `$'…'`. Trailing line feeds are
 * appended literally, because command substitution would drop them.
 */
function quoteAsBytes(word: string): string {
  const body = word.replace(/(?<!\n)\n+$/, '');
  const format = body.replaceAll(/[^\w./]+/g, (text) =>
    Array.from(new TextEncoder().encode(text), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(''),
  );
  return `"$(printf '${format}')"${body === word ? '' : `'${word.slice(body.length)}'`}`;
}

const suggestion =
  /((?<![^\s(])(?:--[a-z-]+|dedup-planner [a-z]+) (?!--)(?:[\w@%+=/-]|[:,.]+(?=[^\s:,.)?])|'[^']*'|\\['\\]|"\$\(printf '[^']*'\)")+)/;

/** Splits prose so that each flag or command, with its argument as `quoteForShell` writes it, is at an odd index. */
export const splitAtArguments = (text: string): readonly string[] => text.split(suggestion);
