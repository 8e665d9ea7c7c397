// Decodes a configuration file, detects its syntax, and calls the parser for that syntax.
import { quoteForShell } from '../../errors/shell-word.ts';
import { settingsKinds } from '../../systems/settings-registry.ts';
import { maxFileBytes, type Node, rejectFile } from './tree.ts';
import { decodeText } from '../../files/text.ts';

/** A configuration file. `name` is its path as messages print it. */
export interface SettingsFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The user passed the path of this file, rather than a directory or glob that contains it. */
  readonly isNamed?: boolean;
  /** The file is read only because a Terraform file calls its directory as a module. */
  readonly isFollowed?: boolean;
  /**
   * For a Terraform file: maps each local module `source`, such as `../queue`, to the directory of that module. The
   * directory is written as the prefix of its files' names, such as `modules/queue/`.
   */
  readonly modules?: ReadonlyMap<string, string>;
}

/**
 * Decodes a file and converts its line endings to `\n`. Returns undefined for a binary file, such as an image.
 * @throws InputError if the file is too large, or is a configuration file with a NUL character.
 */
export function decodeFile({ name, bytes }: SettingsFile): string | undefined {
  if (bytes.length > maxFileBytes) {
    rejectFile(
      { file: name, line: 1 },
      `is larger than ${maxFileBytes / 1024 / 1024} MiB, the limit for a configuration file`,
    );
  }
  const text = decodeText(bytes).replaceAll(/\r\n?/g, '\n');
  const nul = text.indexOf('\0');
  if (nul < 0) return text;
  if (detectSyntax(name, decodeForSearch(bytes)) === undefined) return undefined;
  return rejectFile(
    { file: name, line: text.slice(0, nul).split('\n').length },
    'contains a NUL character, as UTF-16 does when it has no byte order mark or was appended to UTF-8',
    'a file in one encoding: UTF-8, or UTF-16 with a byte order mark',
  );
}

/** The text in which to look for signs that a file matters. NUL characters must not hide the keys of a damaged file. */
export const decodeForSearch = (bytes: Uint8Array): string => decodeText(bytes).replaceAll('\0', '');

const redisKeywords =
  /^\s*(?:maxmemory(?:-policy|-samples)?|appendonly|appendfsync|requirepass|save|protected-mode|tcp-backlog|replica-\w+)\s+\S/m;
const postgresKeywords =
  /^\s*(?:listen_addresses|max_connections|shared_buffers|wal_level|checkpoint_timeout|max_wal_size|autovacuum\w*|max_slot_wal_keep_size|idle_in_transaction_session_timeout|max_replication_slots)\s*(?:=|\s)\s*\S/m;
const hclKeywords = /^\s*(?:resource|variable|locals|module|provider|terraform|output|data)\b[^=:\n]*\{/m;

/** The properties of a file from which its syntax is detected. */
interface FileSample {
  /** The file name in lower case, without its directory. */
  readonly base: string;
  readonly extension: string;
  readonly text: string;
  /** The text without its leading whitespace and C-style comments. */
  readonly content: string;
  /** The fraction of lines that match a pattern, from 0 to 1. Blank lines and comments are not counted. */
  readonly fractionMatching: (pattern: RegExp) => number;
}

/** A supported file syntax, with its detection rules and its parser. */
interface Syntax {
  /** The name of the syntax in `--help` and in error messages. */
  readonly title: string;
  /** File extensions that select this syntax, unless the content is unmistakably in another one. */
  readonly extensions?: readonly string[];
  /** Whether the content is unmistakably in this syntax. This test takes precedence over the file extension. */
  readonly isUnmistakable?: (sample: FileSample) => boolean;
  /** A heuristic for files whose extension selects no syntax. The first match in `syntaxes` wins. */
  readonly isLikely?: (sample: FileSample) => boolean;
  /** Parses a text into one tree per document. The parser is imported on first use. */
  readonly read: (text: string, file: string) => Promise<readonly Node[]>;
}

/** The supported syntaxes by id. To add one, write a parser in `readers` and list it here. */
const syntaxes: Readonly<Record<string, Syntax>> = {
  hcl: {
    title: 'HCL',
    extensions: ['tf', 'tfvars', 'hcl'],
    isLikely: ({ text }) => hclKeywords.test(text),
    read: async (text, file) => (await import('./readers/hcl.ts')).readHcl(text, file),
  },
  json: {
    title: 'JSON',
    isUnmistakable: ({ content, extension }) =>
      !/^ya?ml$/.test(extension) &&
      /^\[?\s*[{[]/.test(content) &&
      !content.startsWith('{{') &&
      !/^\[[\w .-]+\]\s*\n/.test(content),
    read: async (text, file) => (await import('./readers/json.ts')).readJson(text, file),
  },
  redis: {
    title: 'redis.conf',
    isLikely: ({ base, text, fractionMatching }) =>
      base === 'redis.conf' || (redisKeywords.test(text) && fractionMatching(/^\s*[a-z-]+\s+[^=:\s]/) > 0.6),
    read: async (text, file) => (await import('./readers/lines.ts')).readRedisConf(text, file),
  },
  postgresql: {
    title: 'postgresql.conf',
    isLikely: ({ base, text, fractionMatching }) =>
      base === 'postgresql.conf' || (postgresKeywords.test(text) && fractionMatching(/^\s*[a-z_.]+\s*(?:=|\s)/) > 0.6),
    read: async (text, file) => (await import('./readers/lines.ts')).readPostgresConf(text, file),
  },
  env: {
    title: '.env',
    isLikely: ({ base, fractionMatching }) =>
      /^\.env|\.env$/.test(base) || fractionMatching(/^\s*(?:export\s+)?[A-Z_][A-Z0-9_]*=/) > 0.8,
    read: async (text, file) => (await import('./readers/env.ts')).readEnvironment(text, file),
  },
  ini: {
    title: 'INI',
    isLikely: ({ text, extension, fractionMatching }) =>
      (/^\[[^\]\n]+\]\s*$/m.test(text) || ['ini', 'conf', 'cfg', 'cnf', 'config'].includes(extension)) &&
      fractionMatching(/^\s*[\w.-]+\s*=|^\s*\[[^\]]+\]\s*$/) > 0.6,
    read: async (text, file) => (await import('./readers/lines.ts')).readIni(text, file),
  },
  properties: {
    title: 'Java properties',
    extensions: ['properties'],
    isLikely: ({ extension, fractionMatching }) =>
      !isJsonExtension(extension) && fractionMatching(/^[\w.-]+\s*=/) > 0.6,
    read: async (text, file) => (await import('./readers/properties.ts')).readProperties(text, file),
  },
  yaml: {
    title: 'YAML',
    extensions: ['yaml', 'yml'],
    isLikely: ({ extension, fractionMatching }) =>
      !isJsonExtension(extension) && fractionMatching(/^\s*(?:- )?["\w./-]+:(?:\s|$)|^\s*- |^---/) > 0.8,
    read: async (text, file) => (await import('./readers/yaml.ts')).readYaml(text, file),
  },
};

/** A `.json` file that does not start like JSON must not be mistaken for Java properties or YAML. */
const isJsonExtension = (extension: string): boolean => extension === 'json' || extension === 'jsonc';

/** The names of the supported syntaxes, for `--help` and error messages. */
export const syntaxTitles: readonly string[] = Object.values(syntaxes).map(({ title }) => title);

/**
 * Returns the id of a file's syntax, or undefined if none matches. Unmistakable content is checked first, then the file
 * extension, then the heuristics.
 */
export function detectSyntax(name: string, text: string): string | undefined {
  const base = name.slice(name.lastIndexOf('/') + 1).toLowerCase();
  let significantLines: readonly string[] | undefined;
  const sample: FileSample = {
    base,
    extension: base.slice(base.lastIndexOf('.') + 1),
    text,
    content: text.replace(/^(?:\s|\/\/[^\n]*\n|\/\*[\s\S]*?\*\/)+/, ''),
    fractionMatching: (pattern) => {
      significantLines ??= text.split('\n').filter((line) => /\S/.test(line) && !/^\s*[#!;]/.test(line));
      return significantLines.length === 0
        ? 0
        : significantLines.filter((line) => pattern.test(line)).length / significantLines.length;
    },
  };
  const findSyntax = (matches: (syntax: Syntax) => boolean | undefined): string | undefined =>
    Object.entries(syntaxes).find(([, syntax]) => matches(syntax) === true)?.[0];
  return (
    findSyntax(({ isUnmistakable }) => isUnmistakable?.(sample)) ??
    findSyntax(({ extensions }) => extensions?.includes(sample.extension)) ??
    findSyntax(({ isLikely }) => isLikely?.(sample))
  );
}

/** Parses a text into one tree per document. `syntax` is an id in `syntaxes`. */
export const readSyntax = async (syntax: string, text: string, file: string): Promise<readonly Node[]> =>
  syntaxes[syntax]?.read(text, file) ?? [];

/**
 * Builds a regular expression that allows any separator, or none, between the words of a name. For example, the pattern
 * for `max.poll.records` also matches `max_poll_records` and `maxpollrecords`.
 */
export const toLoosePattern = (name: string): string =>
  name
    .split(/[^A-Za-z0-9]+/)
    .filter(Boolean)
    .join('[^A-Za-z0-9]{0,40}');

/** Matches the resource types and keys that identify a supported queue, client or server. */
const settingsMarkers = new RegExp(
  [
    'spring[._:]',
    // The events of a function in the Serverless Framework, and the files that may have them.
    String.raw`\$\{file\(`,
    'sqs',
    'batchSize',
    'startingPosition',
    String.raw`- stream:\s`,
    'maximumRe(?:tryAttempts|cordAge)',
    // Exported definitions of RabbitMQ.
    'rabbit_version',
    '"vhost"',
    // The publishers of the Terraform modules that are read from their arguments.
    'terraform-(?:aws|google)-modules',
    // An extension in host.json.
    '"serviceBus"',
    ...new Set(
      settingsKinds.flatMap(({ resources = [], identifyingKeys = [], parentKeys = [] }) => [
        ...resources.map((resource) =>
          resource.includes('/') ? (resource.split('/')[0] ?? '').replaceAll('.', '\\.') : resource,
        ),
        ...[...identifyingKeys, ...parentKeys].map(toLoosePattern),
      ]),
    ),
  ].join('|'),
  'i',
);

/** Whether a text may contain relevant settings. Most files in a repository do not, and need not be parsed. */
export const mentionsSettings = (text: string): boolean => settingsMarkers.test(text);

/**
 * Rejects a file of unknown syntax if it mentions relevant settings. If the file were skipped silently, the user would
 * take the absence of findings to mean that it has no problems.
 */
export function rejectUnknownSyntax(name: string, text: string): void {
  if (!mentionsSettings(text)) return;
  rejectFile({ file: name, line: findFirstMarkerLine(text) }, 'has an unsupported syntax', syntaxTitles.join(', '));
}

const findFirstMarkerLine = (text: string): number =>
  text.slice(0, settingsMarkers.exec(text)?.index).split('\n').length;

/** Rejects a Bicep file with relevant settings. Bicep is not parsed, but the JSON that its compiler emits is. */
export function rejectBicep(name: string, text: string): void {
  if (!name.endsWith('.bicep') || !mentionsSettings(text)) return;
  rejectFile(
    { file: name, line: findFirstMarkerLine(text) },
    'is a Bicep file, which must be compiled first',
    `the JSON output of \`bicep build ${quoteForShell(name)}\``,
  );
}
