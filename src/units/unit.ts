/**
 * The supported units. Internally, every quantity is a plain number in one of these, and only input and output use
 * text. `share` is a fraction of 1, `1` is a plain factor, and `1/day` is a frequency. The names follow mathjs syntax,
 * so that a test can check the dimensions of every formula with mathjs.
 */
export type Unit =
  | 'msg'
  | 'msg/s'
  | 'msg/day'
  | 'msg/partition'
  | 'row'
  | 'row/s'
  | 'row/day'
  | 'row/msg'
  | 'row/partition'
  | 'row/page'
  | 'partition'
  | '1/day'
  | 's'
  | 's/day'
  | 'B'
  | 'B/s'
  | 'B/row'
  | 'B/page'
  | 'page'
  | 'page/s'
  | 'page/row'
  | 'share'
  | 'share/year'
  | 'USD'
  | '1';

/** Why a text is not a valid quantity of the requested unit, as the parts of an error message. */
export interface QuantityProblem {
  /** The problem, e.g. `"7 dayz" has the unknown unit "dayz"`. */
  readonly reason: string;
  /** A description of the valid values, e.g. `a duration`. */
  readonly expected: string;
  /** A valid value in the requested unit, e.g. `7 d`. */
  readonly example: string;
  /** What the user probably meant. If present, it is a valid value. */
  readonly suggestion?: string;
}

/** A number in the requested unit, or the reason why the text is invalid. */
export type QuantityResult =
  { readonly ok: true; readonly value: number } | { readonly ok: false; readonly problem: QuantityProblem };

/** An error inside the parser, which later becomes a `QuantityProblem`. Its suggestion may still be invalid. */
export interface QuantityFault {
  /** The rest of a sentence that starts with the quoted input: `has no unit`. */
  readonly fault: string;
  readonly suggestion?: string;
}

const MAX_QUOTE_LENGTH = 60;

/** Quotes user input for a message. Truncates long text and escapes characters that could disturb a terminal. */
export function quote(text: string): string {
  const truncated = text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH - 1)}…` : text;
  // JSON.stringify does not escape bidirectional and other format characters, which can reorder the printed line.
  return JSON.stringify(truncated).replace(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    (character) => `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`,
  );
}

/** The text with the characters from `start` up to `end` replaced. */
export function splice(text: string, start: number, end: number, replacement: string): string {
  return text.slice(0, start) + replacement + text.slice(end);
}

const DECIMAL_PREFIXES = ['', 'k', 'M', 'G', 'T', 'P', 'E'];
const DECIMAL_NAMES = ['', 'kilo', 'mega', 'giga', 'tera', 'peta', 'exa'];
const BINARY_NAMES = ['', 'kibi', 'mebi', 'gibi', 'tebi', 'pebi', 'exbi'];

const DECIMAL_SIZES: [string, UnitWord][] = DECIMAL_PREFIXES.flatMap((prefix, step) =>
  listSizeSpellings(`${prefix}B`, DECIMAL_NAMES[step] ?? '', { kinds: ['byte'], tens: 3 * step, times: 1 }),
);
const BINARY_SIZES: [string, UnitWord][] = DECIMAL_PREFIXES.slice(1).flatMap((prefix, index) =>
  listSizeSpellings(`${prefix.toUpperCase()}iB`, BINARY_NAMES[index + 1] ?? '', {
    kinds: ['byte'],
    tens: 0,
    times: 1024 ** (index + 1),
  }),
);
const KB: UnitWord = { kinds: ['byte'], tens: 3, times: 1 };

const SIZES: ReadonlyMap<string, UnitWord> = new Map([...DECIMAL_SIZES, ...BINARY_SIZES, ['KB', KB]]);

/** The size units, as candidates for spelling suggestions. */
const SIZE_WORDS: readonly string[] = [...SIZES.keys()];

function listSizeSpellings(symbol: string, name: string, unitWord: UnitWord): [string, UnitWord][] {
  return [
    [symbol, unitWord],
    [`${name}byte`, unitWord],
    [`${name}bytes`, unitWord],
  ];
}

/**
 * Looks up a size unit such as `GB` or `kibibytes`. `KB` and `kB` are 1000 bytes, and `KiB` is 1024. Symbols are
 * case-sensitive, because `Mb` can mean megabits or megabytes. Returns an error for such an ambiguous symbol, for a
 * prefix alone (`Gi`) and for a unit of bits, which also sets `bits`. The error's suggestion is the byte symbol alone.
 * Returns undefined if the word is not a size unit.
 */
export function findSizeUnit(word: string): UnitWord | (QuantityFault & { readonly bits?: boolean }) | undefined {
  const unitWord = SIZES.get(word) ?? (/bytes?$/i.test(word) ? SIZES.get(word.toLowerCase()) : undefined);
  if (unitWord !== undefined) return unitWord;
  const bits = /^([kmgtpe]?)(i?)(?:bits?|bps)$/i.exec(word);
  if (bits !== null) {
    return { fault: `uses "${word}", a unit of bits; use bytes`, suggestion: buildByteSymbol(bits), bits: true };
  }
  const wrongCaseMatch = BYTE_SYMBOL_IN_ANY_CASE.exec(word);
  if (wrongCaseMatch !== null) {
    return { fault: `has an ambiguous "${word}": bits or bytes`, suggestion: buildByteSymbol(wrongCaseMatch) };
  }
  const prefixOnly = /^([kmgtpe])(i)$/i.exec(word);
  if (prefixOnly !== null) {
    return { fault: `has the prefix "${word}" without a unit`, suggestion: buildByteSymbol(prefixOnly) };
  }
  return undefined;
}

const BYTE_SYMBOL_IN_ANY_CASE = /^([kmgtpe]?)(i?)b$/i;

/** Corrects the case of a byte symbol: `gb` becomes `GB`. Any other word is returned unchanged. */
export function spellAsBytes(word: string): string {
  const symbol = BYTE_SYMBOL_IN_ANY_CASE.exec(word);
  return symbol === null ? word : buildByteSymbol(symbol);
}

function buildByteSymbol([, prefix = '', binary = '']: RegExpExecArray): string {
  if (binary !== '') return `${prefix.toUpperCase()}iB`;
  return `${prefix.toLowerCase() === 'k' ? 'k' : prefix.toUpperCase()}B`;
}

/**
 * What a unit word measures. `none` means that there is no unit word, `times` is a factor (`3x`), `occurrence` is an
 * event such as a restart, and `share` is a fraction (`%`, `ppm`).
 */
export type Kind =
  'none' | 'msg' | 'row' | 'partition' | 'page' | 'occurrence' | 'times' | 'byte' | 'second' | 'share' | 'money';

/**
 * The meaning of a unit word. It equals `times` × 10^`tens` base units (bytes, seconds, fractions of 1 or items): `min`
 * has `times` 60, and `ms` has `tens` -3. A word can have several kinds: `records` means messages or rows.
 */
export interface UnitWord {
  readonly kinds: readonly Kind[];
  readonly tens: number;
  readonly times: number;
}

/** Seconds in each unit of time. A year is 365 days. A month is omitted, because it has no fixed length. */
export const SECONDS = { minute: 60, hour: 3600, day: 86_400, week: 604_800, year: 31_536_000 } as const;

const TIME_WORDS: readonly (readonly [times: number, tens: number, words: string])[] = [
  [1, -9, 'ns nanosecond nanoseconds'],
  [1, -6, 'µs us usec micros microsecond microseconds'],
  [1, -3, 'ms msec millis millisecond milliseconds'],
  [1, 0, 's sec secs second seconds'],
  [SECONDS.minute, 0, 'm min mins minute minutes'],
  [SECONDS.hour, 0, 'h hr hrs hour hours'],
  [SECONDS.day, 0, 'd day days'],
  [SECONDS.week, 0, 'w wk wks week weeks'],
  [SECONDS.year, 0, 'y yr yrs year years'],
];

const COUNT_WORDS: readonly (readonly [kinds: readonly Kind[], words: string])[] = [
  [['msg'], 'msg msgs message messages req reqs request requests call calls order orders job jobs item items'],
  [['msg'], 'webhook webhooks notification notifications delivery deliveries op ops operation operations'],
  [['msg'], 'tx transaction transactions query queries duplicate duplicates dup dups'],
  [['msg', 'occurrence'], 'event events'],
  [['msg', 'row'], 'record records'],
  [['row'], 'row rows key keys entry entries'],
  [['partition'], 'partition partitions'],
  [['page'], 'page pages'],
  [['money'], 'usd dollar dollars'],
  [['occurrence', 'times'], 'time times x'],
  [
    ['occurrence'],
    'occurrence occurrences restart restarts rebalance rebalances deploy deploys deployment deployments',
  ],
  [['occurrence'], 'failure failures crash crashes outage outages incident incidents failover failovers'],
];

const FRACTION_WORDS: readonly (readonly [tens: number, words: string])[] = [
  [-2, '% percent pct'],
  [-3, '‰ permille'],
  [-6, 'ppm'],
];

const UNIT_WORDS: ReadonlyMap<string, UnitWord> = new Map<string, UnitWord>([
  ...TIME_WORDS.flatMap(([times, tens, words]) => toEntries<UnitWord>(words, { kinds: ['second'], tens, times })),
  ...COUNT_WORDS.flatMap(([kinds, words]) => toEntries<UnitWord>(words, { kinds, tens: 0, times: 1 })),
  ...FRACTION_WORDS.flatMap(([tens, words]) => toEntries<UnitWord>(words, { kinds: ['share'], tens, times: 1 })),
]);

/** Abbreviations for a message rate, such as `rps` (requests per second), each with its period in seconds. */
export const RATE_WORDS: ReadonlyMap<string, number> = new Map([
  ['rps', 1],
  ['qps', 1],
  ['tps', 1],
  ['eps', 1],
  ['rpm', SECONDS.minute],
]);

const MAGNITUDES: ReadonlyMap<string, number> = new Map([
  ...toEntries('k K thousand', 3),
  ...toEntries('M million millions mln mio', 6),
  ...toEntries('G bn billion billions', 9),
  ...toEntries('T trillion trillions', 12),
]);

function toEntries<Value>(words: string, value: Value): [string, Value][] {
  return words.split(' ').map((word) => [word, value]);
}

/** The power of ten of a multiplier word: 3 for `k`, 6 for `million`. `B` means bytes, never billion. */
export function magnitudeOf(word: string): number | undefined {
  // Single letters are case-sensitive (`m` is a minute, `M` a million). Longer words are not.
  return MAGNITUDES.get(word.length === 1 ? word : word.toLowerCase());
}

/** Looks up a unit word. Returns an error if it is ambiguous or unsupported, and undefined if it is unknown. */
export function findUnitWord(word: string): UnitWord | QuantityFault | undefined {
  if (word === 'M') return { fault: 'has an ambiguous "M": million, minute or month' };
  return findSizeUnit(word) ?? UNIT_WORDS.get(word.toLowerCase());
}

export function isMonth(word: string): boolean {
  return /^(?:mo|mos|mth|months?)$/i.test(word);
}

/** Lists the unit words of the given kinds, as candidates for spelling suggestions. */
export function listUnitWords(kinds: readonly Kind[]): string[] {
  const words = [...UNIT_WORDS].filter(([, unitWord]) => unitWord.kinds.some((kind) => kinds.includes(kind)));
  return [...words.map(([word]) => word), ...(kinds.includes('byte') ? SIZE_WORDS : [])];
}
