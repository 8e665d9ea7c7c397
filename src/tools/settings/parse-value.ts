// Parses the text of a setting as a duration, size, count, boolean or list.
import type { SettingUnit, SettingValue } from '../../systems/setting.ts';
import type { Node } from './tree.ts';

const seconds = { ns: 1e-9, us: 1e-6, ms: 1e-3, s: 1, min: 60, h: 3600, d: 86_400 } as const;
const bytes = { B: 1, kB: 1024, MB: 1024 ** 2 } as const;

/**
 * Parses a value and converts durations to seconds and sizes to bytes. Returns undefined if the value is invalid.
 * @param measure the expected type: `word` (string), `words` (list of strings), `switch` (boolean), `count` (integer),
 * `share` (non-negative decimal), `redis bytes` (size in Redis notation), or `times ns` and `times s` (lists of
 * durations). For a duration or size, it is the unit of a bare number, such as `ms` or `kB`.
 */
export function parseSettingValue(node: Node, measure: SettingUnit): SettingValue | undefined {
  if (measure === 'words' || measure === 'times ns' || measure === 'times s') return parseList(node, measure);
  if (node.kind === 'resource') return measure === 'word' ? node.id : undefined;
  if (node.kind !== 'scalar' || node.value === null) return undefined;
  const { value } = node;
  const text = String(value).trim();
  switch (measure) {
    case 'word':
      return text;
    case 'switch':
      return parseBoolean(text);
    case 'count':
      return /^[+-]?\d+(?:\.0+)?$/.test(text) && !mayGroupThousands(text) ? Number(text) : undefined;
    case 'share':
      return /^\+?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text) ? Number(text) : undefined;
    case 'redis bytes':
      return parseRedisSize(text);
    case 'B':
    case 'kB':
    case 'MB':
      return parseSize(text, measure);
    default:
      return parseDuration(text, measure);
  }
}

/** Whether the dot may separate thousands, as in `300.000`. With a larger unit it does not: Google prints `1.500s`. */
export const mayGroupThousands = (text: string): boolean => /^[1-9]\d{0,2}\.\d{3} ?(?:ms|B)?$/.test(text);

function parseList(node: Node, measure: 'words' | 'times ns' | 'times s'): SettingValue | undefined {
  const items = node.kind === 'list' ? node.items : [node];
  if (measure === 'words') {
    const texts = items.map((item) => (item.kind === 'scalar' && item.value !== null ? String(item.value) : undefined));
    const strings = texts.filter((text) => text !== undefined);
    if (strings.length < texts.length) return undefined;
    return strings.flatMap((text) => text.split(',').map((word) => word.trim())).filter((word) => word !== '');
  }
  const unit = measure === 'times ns' ? 'ns' : 's';
  const parts = node.kind === 'scalar' ? String(node.value).split(/,\s*|\s+(?=\d)/) : undefined;
  const times = parts?.map((part) => parseDuration(part, unit)) ?? items.map((item) => parseSettingValue(item, unit));
  const durations = times.filter((time) => typeof time === 'number');
  return durations.length === times.length && durations.length > 0 ? durations : undefined;
}

function parseBoolean(text: string): boolean | undefined {
  if (/^(?:true|yes|on|1|enabled?)$/i.test(text)) return true;
  return /^(?:false|no|off|0|disabled?)$/i.test(text) ? false : undefined;
}

const decimal = '[+-]?\\d+(?:\\.\\d+)?(?:e[+-]?\\d+)?';

/**
 * Converts a duration to seconds. Accepts `3s`, `1h30m`, `15min`, ISO 8601 (`PT30S`, `P14D`), a .NET TimeSpan
 * (`1.00:30:00`), or a bare number in `unit`.
 */
function parseDuration(text: string, unit: keyof typeof seconds): number | undefined {
  if (mayGroupThousands(text)) return undefined;
  if (new RegExp(`^${decimal}$`, 'i').test(text)) return toSeconds(Number(text), unit);
  const iso =
    /^P(?:(\d+(?:\.\d+)?)W)?(?:(\d+(?:\.\d+)?)D)?(?:T(?:(\d+(?:\.\d+)?)H)?(?:(\d+(?:\.\d+)?)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i.exec(
      text,
    );
  if (iso !== null && text.length > 2) {
    const [, weeks = 0, days = 0, hours = 0, minutes = 0, rest = 0] = iso;
    return Number(weeks) * 604_800 + Number(days) * 86_400 + Number(hours) * 3600 + Number(minutes) * 60 + Number(rest);
  }
  const timeSpan = /^(?:(\d+)\.)?(\d{1,2}):(\d{1,2})(?::(\d{1,2}(?:\.\d+)?))?$/.exec(
    startsWithDays(text) || text.split(':').length === 4 ? text.replace(':', '.') : text,
  );
  if (timeSpan !== null) {
    const [, days = 0, hours = 0, minutes = 0, rest = 0] = timeSpan;
    if (Number(hours) > 23 || Number(minutes) > 59 || Number(rest) >= 60) return undefined;
    return Number(days) * 86_400 + Number(hours) * 3600 + Number(minutes) * 60 + Number(rest);
  }
  const parts = [
    ...text.matchAll(
      /(\d+(?:\.\d+)?)\s*(ns|us|µs|ms|seconds?|secs?|s|minutes?|mins?|min|m|hours?|hrs?|h|days?|d|weeks?|w)\s*/gi,
    ),
  ];
  if (parts.length === 0 || parts.map(([whole]) => whole).join('') !== text) return undefined;
  return parts.reduce((sum, [, amount, name = 's']) => sum + Number(amount) * secondsPerUnit(name.toLowerCase()), 0);
}

/** Units below a second are divided, because multiplying by a factor such as 0.001 can add a rounding error. */
const toSeconds = (amount: number, unit: keyof typeof seconds): number =>
  seconds[unit] < 1 ? amount / Math.round(1 / seconds[unit]) : amount * seconds[unit];

function secondsPerUnit(name: string): number {
  if (name === 'ns') return 1e-9;
  if (name === 'us' || name === 'µs') return 1e-6;
  if (name === 'ms') return 1e-3;
  return { s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 }[name[0] ?? 's'] ?? 1;
}

/** Converts a size to bytes. Prefixes are powers of 1024, as in PostgreSQL and most brokers. */
function parseSize(text: string, unit: 'B' | 'kB' | 'MB'): number | undefined {
  const match = new RegExp(`^(${decimal})\\s*(B|[kKmMgGtT]i?B?)?$`).exec(text);
  if (match === null || mayGroupThousands(text)) return undefined;
  const [, amount = '', suffix] = match;
  if (suffix === undefined) return Number(amount) < 0 ? Number(amount) : Number(amount) * bytes[unit];
  const power = ['b', 'k', 'm', 'g', 't'].indexOf((suffix[0] ?? 'b').toLowerCase());
  return Number(amount) * 1024 ** power;
}

/** Converts a Redis size to bytes: `1k` is 1000 and `1kb` is 1024. The unit is case-insensitive. */
function parseRedisSize(text: string): number | undefined {
  const match = /^(\d+)(b|[kmg]b?)?$/i.exec(text);
  if (match === null) return undefined;
  const [, amount = '', unit = 'b'] = match;
  const power = ['b', 'k', 'm', 'g'].indexOf((unit[0] ?? 'b').toLowerCase());
  return Number(amount) * (unit.length === 2 ? 1024 : 1000) ** power;
}

/** .NET's TimeSpan.Parse reads `48:00:00` as 48 days, because hours end at 23. */
export const startsWithDays = (text: string): boolean => Number(/^(\d+):\d+:\d+$/.exec(text)?.[1]) > 23;
