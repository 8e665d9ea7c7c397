import {
  listUnassigned,
  NodeLimit,
  type SettingEntry,
  mapping,
  type Node,
  type Place,
  rejectFile,
  scalar,
  unresolved,
} from '../tree.ts';

/** Parses the `name value` lines of redis.conf. */
export function readRedisConf(text: string, file: string): readonly Node[] {
  return readEntries(text, file, (line) => {
    const match = /^\s*([A-Za-z][\w-]*)\s+(.*)$/.exec(line);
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
  const nodeLimit = new NodeLimit(file);
  const root: SettingEntry[] = [];
  const sections = new Map<string, SettingEntry[]>();
  let entries = root;
  let keyIndent = Infinity;
  for (const { line, place } of listLines(text, file)) {
    const name = /^\s*\[([^\]]*)\]\s*(?:[#;].*)?$/.exec(line)?.[1]?.trim();
    const [, indent = '', key, value = ''] = /^(\s*)([\w.-]+)\s*[=:](.*)$/.exec(line) ?? [];
    nodeLimit.spend(place.line, 1);
    if (name !== undefined) {
      entries = sections.get(name) ?? [];
      if (!sections.has(name)) root.push({ key: name, place, value: mapping(entries, place) });
      sections.set(name, entries);
      keyIndent = Infinity;
    } else if (key !== undefined && entries !== root && indent.length > keyIndent) {
      const why = 'it is indented below another key, and Python reads such a line as part of that value';
      entries.push({ key, place, value: unresolved(why, place) });
    } else if (key !== undefined) {
      entries.push({ key, place, value: scalar(unquote(value), place) });
      keyIndent = indent.length;
    } else entries.push(...listMalformed(line, place));
  }
  const [first] = root;
  return first === undefined ? [] : [mapping(root, first.place)];
}

const listMalformed = (line: string, place: Place): readonly SettingEntry[] =>
  listUnassigned(
    line.slice(0, 200),
    /(?<!\S)[a-z][\w.-]*(?=\s*[:=]|\s+[^\s=:]+\s*$)/gi,
    place,
    'its line is not valid in this format',
  );

/** The lines that are neither comments nor blank. */
const listLines = (text: string, file: string): readonly { readonly line: string; readonly place: Place }[] =>
  text.split('\n').flatMap((line, index) => {
    if (/^\s*(?:[#;]|$)/.test(line)) return [];
    const place = { file, line: index + 1 };
    if (line.length > 1_000_000) rejectFile(place, 'has a line longer than a million characters');
    return { line, place };
  });

/** Builds one mapping from the key and value that `read` returns for each line. */
function readEntries(
  text: string,
  file: string,
  read: (line: string) => readonly [string, string] | undefined,
): readonly Node[] {
  const nodeLimit = new NodeLimit(file);
  const entries = listLines(text, file).flatMap(({ line, place }): readonly SettingEntry[] => {
    const pair = read(line);
    nodeLimit.spend(place.line, 1);
    return pair === undefined ? listMalformed(line, place) : [{ key: pair[0], place, value: scalar(pair[1], place) }];
  });
  return entries.length === 0 ? [] : [mapping(entries, { file, line: entries[0]?.place.line ?? 1 })];
}

/** Removes the quotes around a value, and a trailing `#` comment. */
function unquote(text: string): string {
  const quoted = /^(["'])((?:\\.|(?!\1)[^\\])*)\1\s*(?:#.*)?$/.exec(text.trimStart());
  if (quoted !== null) return quoted[1] === '"' ? (quoted[2] ?? '').replaceAll(/\\(["\\$])/g, '$1') : (quoted[2] ?? '');
  return text.replace(/\s#.*$/, '').trim();
}
