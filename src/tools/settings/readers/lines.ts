import { NodeLimit, type SettingEntry, mapping, type Node, rejectFile, scalar } from '../tree.ts';

/** Parses the `NAME=value` lines of a `.env` file. Quoted values and a leading `export` are allowed. */
export function readEnvironment(text: string, file: string): readonly Node[] {
  return readEntries(text, file, (line) => {
    const match = /^\s*(?:export\s+)?([A-Za-z_][\w.-]*)\s*=\s*(.*)$/.exec(line);
    if (match === null) return undefined;
    const [, key = '', rest = ''] = match;
    return [key, unquote(rest)];
  });
}

/** Parses the `name value` lines of redis.conf. */
export function readRedisConf(text: string, file: string): readonly Node[] {
  return readEntries(text, file, (line) => {
    const match = /^\s*([A-Za-z][\w-]*)\s+(.*?)\s*$/.exec(line);
    return match === null ? undefined : [(match[1] ?? '').toLowerCase(), unquote(match[2] ?? '')];
  });
}

/** Parses the `name = value  # comment` lines of postgresql.conf. The equals sign is optional. */
export function readPostgresConf(text: string, file: string): readonly Node[] {
  return readEntries(text, file, (line) => {
    const match = /^\s*([A-Za-z_][\w.]*)\s*(?:=|\s)\s*('(?:[^']|'')*'|[^#]*)/.exec(line);
    if (match === null) return undefined;
    const value = (match[2] ?? '').trim();
    return [(match[1] ?? '').toLowerCase(), value.startsWith("'") ? value.slice(1, -1).replaceAll("''", "'") : value];
  });
}

/**
 * Parses `name = value` lines with optional `[section]` headers, as used by Python, librdkafka, RabbitMQ and Pulsar.
 */
export function readIni(text: string, file: string): readonly Node[] {
  let section = '';
  const entriesBySection = new Map<string, SettingEntry[]>([['', []]]);
  const headerLines = new Map<string, number>();
  const [all] = readEntries(text, file, (line, number) => {
    const header = /^\s*\[([^\]]*)\]\s*$/.exec(line);
    if (header !== null) {
      section = header[1]?.trim() ?? '';
      if (!headerLines.has(section)) headerLines.set(section, number);
      return undefined;
    }
    const match = /^\s*([\w.-]+)\s*[=:]\s*(.*)$/.exec(line);
    // The key temporarily includes its section, separated by a newline. The loop below splits them again.
    return match === null ? undefined : [`${section}\n${match[1] ?? ''}`, unquote(match[2] ?? '')];
  });
  if (all?.kind !== 'mapping') return [];
  for (const entry of all.entries) {
    const [name = '', key = ''] = entry.key.split('\n');
    entriesBySection.set(name, [...(entriesBySection.get(name) ?? []), { ...entry, key }]);
  }
  const topLevelEntries = entriesBySection.get('') ?? [];
  const sections = [...entriesBySection].flatMap(([name, entries]): SettingEntry[] => {
    const place = { file, line: headerLines.get(name) ?? 1 };
    return name === '' ? [] : [{ key: name, place, value: mapping(entries, place) }];
  });
  return [mapping([...topLevelEntries, ...sections], all.place)];
}

/**
 * Builds one mapping from the key and value that `read` returns for each line. Comments and blank lines are skipped.
 */
function readEntries(
  text: string,
  file: string,
  read: (line: string, number: number) => readonly [string, string] | undefined,
): readonly Node[] {
  const nodeLimit = new NodeLimit(file);
  const entries = text.split('\n').flatMap((line, index): SettingEntry[] => {
    if (/^\s*(?:[#;]|$)/.test(line)) return [];
    const place = { file, line: index + 1 };
    const pair = read(line, place.line);
    if (pair === undefined) return [];
    nodeLimit.spend(place.line, 1);
    if (line.length > 1_000_000) rejectFile(place, 'has a line longer than a million characters');
    return [{ key: pair[0], place, value: scalar(pair[1], place) }];
  });
  return entries.length === 0 ? [] : [mapping(entries, { file, line: entries[0]?.place.line ?? 1 })];
}

/** Removes the quotes around a value, and a trailing `#` comment. */
function unquote(text: string): string {
  const quoted = /^(["'])((?:\\.|(?!\1)[^\\])*)\1\s*(?:#.*)?$/.exec(text);
  if (quoted !== null) return quoted[1] === '"' ? (quoted[2] ?? '').replaceAll(/\\(["\\$])/g, '$1') : (quoted[2] ?? '');
  return text.replace(/\s+#.*$/, '').trim();
}
