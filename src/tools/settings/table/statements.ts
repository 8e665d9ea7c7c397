import { InputError } from '../../../errors/input-error.ts';
import { maxNestingDepth, type Place } from '../tree.ts';
import type { SqlDialect } from './definition.ts';

export interface Token {
  readonly text: string;
  readonly line: number;
  /** What separates it from the previous token. PostgreSQL's parser must see `1e-3` or `<->` as it was written. */
  readonly gap?: string;
  /** Set on a placeholder for SQL that was skipped: the message that tells the user what was not read. */
  readonly unread?: string;
}

/** SQL that a database server may accept, but that this tool cannot apply to its model of the schema. */
export class UnreadError extends Error {}

/** The limit on tokens in one statement. It equals the limit on values in one configuration file. */
const mostTokens = 100_000;

export const sqlError = (position: Place, message: string): InputError =>
  new InputError([{ place: `${position.file}:${position.line}`, position, message }]);

/** The first words of a statement in upper case. */
export const readKeywords = (tokens: readonly Token[]): string =>
  tokens
    .slice(0, 8)
    .map(({ text }) => text.toUpperCase())
    .join(' ');

/** The name of the function, procedure, trigger or event that a statement creates, in lower case. */
export function readRoutineName(tokens: readonly Token[]): string | undefined {
  if (!/^CREATE (?:OR REPLACE )?(?:DEFINER|PROCEDURE|FUNCTION|TRIGGER|EVENT|RULE) /.test(readKeywords(tokens)))
    return undefined;
  const head = tokens.slice(0, 20).map(({ text }) => text.toLowerCase().replaceAll(/["`]/g, ''));
  return / (?:procedure|function|trigger|event|rule) (?:if not exists )?(?:\S+ \. )?(\S+)/.exec(head.join(' '))?.[1];
}

/** How a token changes the number of open blocks in a routine. Semicolons inside them do not end it. */
function countBlocks(token: string, previous = ''): number {
  if (/^end$/i.test(previous) && /^(?:if|loop|while|repeat|case)$/i.test(token)) return Number(!/^case$/i.test(token));
  return Number(/^(?:begin|case|\()$/i.test(token)) - Number(/^(?:end|\))$/i.test(token));
}

/** Liquibase, Drizzle, goose and Migratus end statements with comments, and psql with commands. */
const boundary = /^(?:--\s*(?:changeset\s|> statement-breakpoint|\+\w+ StatementEnd|;;)|\\g(?:set|exec|x)?\b)/i;
const include = /^(?:\\(?:ir?|include(?:_relative)?)|source)[ \t]/i;

const simpleToken =
  /[\s\u200b]+|[eEbBxXnN]?'|\$(?:[A-Za-z_]\w*)?\$|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?(?![\w$])|(?:\$\{[\w.:-]{1,100}\}|(?![\s\u200b])[\w$\u0080-\uffff])+|--|\/\*|\*\/|::|#>>?|\|\||[^]/y;

function findQuoteEnd(text: string, start: number, quote: string, hasEscapes: boolean): number {
  for (let at = start; at < text.length; at += 1) {
    if ((hasEscapes && text[at] === '\\') || (text[at] === quote && text[at + 1] === quote)) at += 1;
    else if (text[at] === quote) return at + 1;
  }
  return -1;
}

function findCommentEnd(text: string, start: number, nests: boolean): number {
  const marks = nests ? /\/\*|\*\//g : /\*\//g;
  marks.lastIndex = start;
  for (let depth = 1; depth > 0;) {
    const mark = marks.exec(text);
    if (mark === null) return -1;
    depth += mark[0] === '/*' ? 1 : -1;
  }
  return marks.lastIndex;
}

function findAfter(text: string, mark: string, start: number, otherwise = -1): number {
  const at = text.indexOf(mark, start);
  return at < 0 ? otherwise : at + mark.length;
}

/** The end of the token at `start` (-1 if it is not closed), and whether it is SQL rather than a comment. */
function scanToken(
  text: string,
  start: number,
  isMysql: boolean,
  isInCreateOrAlter: boolean,
): readonly [end: number, isSql: boolean] {
  simpleToken.lastIndex = start;
  const head = simpleToken.exec(text)?.[0] ?? '';
  const end = start + head.length;
  if (head === '--' || head.startsWith(isMysql ? '#' : '\\')) return [findAfter(text, '\n', end, text.length), false];
  if (head === '/*') {
    // MySQL runs version comments. mysqldump puts attributes and the partitioning of a table into them.
    const pattern =
      isMysql && isInCreateOrAlter ? /^M?!\d*/ : /^M?!\d* ?(?=PARTITION|ALTER TABLE|CREATE (?:UNIQUE )?INDEX)/i;
    const version = pattern.exec(text.slice(end, end + 30))?.[0];
    return [version === undefined ? findCommentEnd(text, end, !isMysql) : end + version.length, false];
  }
  if (/['"`]$/.test(head)) {
    return [findQuoteEnd(text, end, head.slice(-1), isMysql ? head !== '`' : /^e/i.test(head)), true];
  }
  if (!isMysql && /^\$\w*\$$/.test(head)) return [findAfter(text, head, end), true];
  return [end, !/^[\s\u200b]/.test(head) && !(isMysql && head === '*/')];
}

/**
 * Splits a script into statements as psql and the mysql client do, since client commands and COPY data are not SQL.
 * INSERT and REPLACE statements define nothing, so they are normally reduced to their first word.
 */
export function* splitStatements(text: string, start: Place, dialect: SqlDialect): Generator<readonly Token[]> {
  let [at, line, depth, blocks, delimiter] = [0, start.line, 0, 0, ';'];
  let tokens: Token[] = [];
  let previous = { end: 0, line };
  const commands = dialect === 'mysql' ? ['\\g', '\\G'] : ['\\;'];
  const fail = (message: string): InputError => sqlError({ file: start.file, line }, message);
  const advance = (end: number): void => {
    for (; at < end; at += 1) if (text[at] === '\n') line += 1;
  };
  while (at < text.length) {
    const command = tokens.length === 0 ? /^delimiter[ \t]+(\S+)/i.exec(text.slice(at, at + 40)) : null;
    const terminator = [delimiter, ...commands].find((each) => text.startsWith(each, at));
    if (command !== null) {
      delimiter = command[1] ?? ';';
      advance(at + command[0].length);
    } else if (tokens.length === 0 && include.test(text.slice(at, at + 20))) {
      yield [{ text: '\\i', line }];
      advance(findAfter(text, '\n', at, text.length));
    } else if (tokens.length === 0 && /^use[ \t]+[\w`]+[ \t]*\n/i.test(text.slice(at, at + 80))) {
      advance(findAfter(text, '\n', at));
    } else if (
      terminator !== undefined &&
      !(terminator === ';' && blocks > 0 && readRoutineName(tokens) !== undefined)
    ) {
      const hasData = readKeywords(tokens).startsWith('COPY ') && tokens.some((token) => /^stdin$/i.test(token.text));
      const end = hasData ? findAfter(text, '\n\\.', at) : at + terminator.length;
      if (end < 0) throw fail('the COPY data has no end; the file may be truncated');
      advance(end);
      if (tokens.length > 0) yield tokens;
      [tokens, depth, blocks] = [[], 0, 0];
    } else {
      const isInCreateOrAlter = /^(?:create|alter)$/i.test(tokens[0]?.text ?? '');
      const [last, isSql] = scanToken(text, at, dialect === 'mysql', isInCreateOrAlter);
      if (last < 0) throw fail('a quote or comment is not closed');
      const scanned = text.slice(at, last);
      // A name may contain a dollar sign, but with DELIMITER $$, the text END$$ is the word END and then the delimiter.
      const mayEndWithDelimiter = delimiter.startsWith('$') && /^\w[\w$]*$/.test(scanned);
      const token = (mayEndWithDelimiter ? scanned.split(delimiter)[0] : undefined) ?? scanned;
      const end = /^\\copy .* from stdin/i.test(token) ? findAfter(text, '\n\\.', at, text.length) : at + token.length;
      depth += Number(token === '(' || token === '[') - Number(token === ')' || token === ']');
      if (depth > maxNestingDepth) throw fail(`nests deeper than ${maxNestingDepth} levels`);
      const isData = tokens.length === 1 && /^(?:insert|replace)$/i.test(tokens[0]?.text ?? '');
      if (isSql && (!isData || /^(?:create|alter|drop)$/i.test(token))) {
        blocks += countBlocks(token, tokens.at(-1)?.text);
        tokens.push({ text: token, line, gap: previous.end === at ? '' : previous.line === line ? ' ' : '\n' });
        previous = { end, line };
      } else if (!isSql && boundary.test(token)) {
        if (tokens.length > 0) yield token.startsWith('\\gexec') ? [...tokens, { text: '\\gexec', line }] : tokens;
        [tokens, depth, blocks] = [[], 0, 0];
        if (/changeset/i.test(token)) delimiter = /endDelimiter:"?(?:\\n)?([^\s"]+)/i.exec(token)?.[1] ?? ';';
      }
      if (tokens.length > mostTokens) throw fail(`a statement has more than ${mostTokens} tokens`);
      advance(end);
    }
  }
  if (blocks > 0 && tokens.some((token) => token.text === ';')) throw fail('a routine has no END');
  if (tokens.length > 0) yield tokens;
}
