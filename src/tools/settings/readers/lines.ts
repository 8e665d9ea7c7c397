import { NodeLimit, type SettingEntry, mapping, type Node, refuse, scalar } from '../tree.ts';

/** Parses the `NAME=value` lines of a `.env` file. Quoted values and a leading `export` are allowed. */
export function readEnvironment(text: string, file: string): readonly Node[] {
  return lineEntries(text, file, (line) => {
    const found = /^\s*(?:export\s+)?([A-Za-z_][\w.-]*)\s*=\s*(.*)$/.exec(line);
    if (found === null) return undefined;
    const [, key = '', rest = ''] = found;
    return [key, unquoted(rest)];
  });
}

/** Parses the `name value` lines of redis.conf. */
export function readRedisConf(text: string, file: string): readonly Node[] {
  return lineEntries(text, file, (line) => {
    const found = /^\s*([A-Za-z][\w-]*)\s+(.*?)\s*$/.exec(line);
    return found === null ? undefined : [(found[1] ?? '').toLowerCase(), unquoted(found[2] ?? '')];
  });
}

/** Parses the `name = value  # comment` lines of postgresql.conf. The equals sign is optional. */
export function readPostgresConf(text: string, file: string): readonly Node[] {
  return lineEntries(text, file, (line) => {
    const found = /^\s*([A-Za-z_][\w.]*)\s*(?:=|\s)\s*('(?:[^']|'')*'|[^#]*)/.exec(line);
    if (found === null) return undefined;
    const value = (found[2] ?? '').trim();
    return [(found[1] ?? '').toLowerCase(), value.startsWith("'") ? value.slice(1, -1).replaceAll("''", "'") : value];
  });
}

/**
 * Parses `name = value` lines with optional `[section]` headers, as used by Python, librdkafka, RabbitMQ and Pulsar.
 */
export function readIni(text: string, file: string): readonly Node[] {
  let section = '';
  const below = new Map<string, SettingEntry[]>([['', []]]);
  const places = new Map<string, number>();
  const [all] = lineEntries(text, file, (line, number) => {
    const header = /^\s*\[([^\]]*)\]\s*$/.exec(line);
    if (header !== null) {
      section = header[1]?.trim() ?? '';
      if (!places.has(section)) places.set(section, number);
      return undefined;
    }
    const found = /^\s*([\w.-]+)\s*[=:]\s*(.*)$/.exec(line);
    // The key temporarily includes its section, separated by a newline. The loop below splits them again.
    return found === null ? undefined : [`${section}\n${found[1] ?? ''}`, unquoted(found[2] ?? '')];
  });
  if (all?.kind !== 'mapping') return [];
  for (const entry of all.entries) {
    const [name = '', key = ''] = entry.key.split('\n');
    below.set(name, [...(below.get(name) ?? []), { ...entry, key }]);
  }
  const own = below.get('') ?? [];
  const sections = [...below].flatMap(([name, entries]): SettingEntry[] => {
    const place = { file, line: places.get(name) ?? 1 };
    return name === '' ? [] : [{ key: name, place, value: mapping(entries, place) }];
  });
  return [mapping([...own, ...sections], all.place)];
}

/**
 * Builds one mapping from the key and value that `read` returns for each line. Comments and blank lines are skipped.
 */
function lineEntries(
  text: string,
  file: string,
  read: (line: string, number: number) => readonly [string, string] | undefined,
): readonly Node[] {
  const budget = new NodeLimit(file);
  const entries = text.split('\n').flatMap((line, index): SettingEntry[] => {
    if (/^\s*(?:[#;]|$)/.test(line)) return [];
    const place = { file, line: index + 1 };
    const pair = read(line, place.line);
    if (pair === undefined) return [];
    budget.spend(place.line, 1);
    if (line.length > 1_000_000) refuse(place, 'has a line longer than a million characters');
    return [{ key: pair[0], place, value: scalar(pair[1], place) }];
  });
  return entries.length === 0 ? [] : [mapping(entries, { file, line: entries[0]?.place.line ?? 1 })];
}

/** Removes the quotes around a value, and a trailing `#` comment. */
function unquoted(text: string): string {
  const quoted = /^(["'])((?:\\.|(?!\1)[^\\])*)\1\s*(?:#.*)?$/.exec(text);
  if (quoted !== null) return quoted[1] === '"' ? (quoted[2] ?? '').replaceAll(/\\(["\\$])/g, '$1') : (quoted[2] ?? '');
  return text.replace(/\s+#.*$/, '').trim();
}
