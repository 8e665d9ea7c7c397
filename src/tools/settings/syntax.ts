import { quoteForShell } from '../../errors/shell-word.ts';
import { settingsKinds } from '../../systems/settings-registry.ts';
import { mostBytes, type Node, refuse } from './tree.ts';
import { unicodeText } from '../../files/unicode.ts';

/** A settings file under the name that messages give it. */
export interface SettingsFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** Named itself, not found in a directory. */
  readonly isNamed?: boolean;
  /** Read only because a Terraform file calls its directory as a module. */
  readonly isFollowed?: boolean;
  /** The directory that each of its local module sources leads to, under the name that the files in it have. */
  readonly modules?: ReadonlyMap<string, string>;
}

/** The text of a file: Unicode, or whatever programs take that look at bytes. */
export function textOfFile({ name, bytes }: SettingsFile): string {
  if (bytes.length > mostBytes) {
    refuse(
      { file: name, line: 1 },
      `is larger than ${mostBytes / 1024 / 1024} MiB, the limit for a configuration file`,
    );
  }
  const text = unicodeText(bytes);
  if (text !== undefined) return lines(text);
  if (readsBytes.test(name)) return lines(new TextDecoder('latin1').decode(bytes));
  const before = new TextDecoder().decode(bytes).split('\uFFFD', 1).join('');
  const line = lines(before).split('\n').length;
  return refuse({ file: name, line }, 'is not valid UTF-8', 'UTF-8, or UTF-16 with a byte order mark');
}

/** Files whose programs do not ask for an encoding: what is no ASCII stands in their comments. */
const readsBytes = /\.(?:properties|conf|cnf|cfg|ini|env)$|(?:^|\/)\.env[^/]*$/;

const lines = (text: string): string => text.replaceAll('\r\n', '\n').replaceAll('\r', '\n');

const redisWords =
  /^\s*(?:maxmemory(?:-policy|-samples)?|appendonly|appendfsync|requirepass|save|protected-mode|tcp-backlog|replica-\w+)\s+\S/m;
const postgresWords =
  /^\s*(?:listen_addresses|max_connections|shared_buffers|wal_level|checkpoint_timeout|max_wal_size|autovacuum\w*|max_slot_wal_keep_size|idle_in_transaction_session_timeout|max_replication_slots)\s*(?:=|\s)\s*\S/m;
const hclWords = /^\s*(?:resource|variable|locals|module|provider|terraform|output|data)\b[^=:\n]*\{/m;

/** A text and its name, as one tells a syntax by them. */
interface Seen {
  readonly base: string;
  readonly ending: string;
  readonly text: string;
  /** Without a byte order mark and the comments before the first word. */
  readonly content: string;
  /** The share of the lines with words that a pattern fits. */
  readonly share: (pattern: RegExp) => number;
}

/** A syntax that is read. */
interface Syntax {
  /** What help calls it. */
  readonly title: string;
  /** Endings of names that decide, unless the content is surely in another syntax. */
  readonly endings?: readonly string[];
  readonly isSurely?: (seen: Seen) => boolean;
  /** Asked of a text whose name says nothing, in the order of the list. */
  readonly looksLikeIt?: (seen: Seen) => boolean;
  /** Loads the parser when the first file comes. */
  readonly read: (text: string, file: string) => Promise<readonly Node[]>;
}

/** The syntaxes. A new one is a file in `readers` and an entry here. */
const syntaxes: Readonly<Record<string, Syntax>> = {
  hcl: {
    title: 'HCL',
    endings: ['tf', 'tfvars', 'hcl'],
    looksLikeIt: ({ text }) => hclWords.test(text),
    read: async (text, file) => (await import('./readers/hcl.ts')).readHcl(text, file),
  },
  json: {
    title: 'JSON',
    isSurely: ({ content }) =>
      /^\[?\s*[{[]/.test(content) && !content.startsWith('{{') && !/^\[[\w .-]+\]\s*\n/.test(content),
    read: async (text, file) => (await import('./readers/json.ts')).readJson(text, file),
  },
  redis: {
    title: 'redis.conf',
    looksLikeIt: ({ base, text, share }) =>
      base === 'redis.conf' || (redisWords.test(text) && share(/^\s*[a-z-]+\s+[^=:\s]/) > 0.6),
    read: async (text, file) => (await import('./readers/lines.ts')).readRedisConf(text, file),
  },
  postgresql: {
    title: 'postgresql.conf',
    looksLikeIt: ({ base, text, share }) =>
      base === 'postgresql.conf' || (postgresWords.test(text) && share(/^\s*[a-z_.]+\s*(?:=|\s)/) > 0.6),
    read: async (text, file) => (await import('./readers/lines.ts')).readPostgresConf(text, file),
  },
  env: {
    title: '.env',
    looksLikeIt: ({ base, share }) => /^\.env|\.env$/.test(base) || share(/^\s*(?:export\s+)?[A-Z_][A-Z0-9_]*=/) > 0.8,
    read: async (text, file) => (await import('./readers/lines.ts')).readEnvironment(text, file),
  },
  ini: {
    title: 'INI',
    looksLikeIt: ({ text, ending, share }) =>
      (/^\[[^\]\n]+\]\s*$/m.test(text) || ['ini', 'conf', 'cfg', 'cnf', 'config'].includes(ending)) &&
      share(/^\s*[\w.-]+\s*=|^\s*\[[^\]]+\]\s*$/) > 0.6,
    read: async (text, file) => (await import('./readers/lines.ts')).readIni(text, file),
  },
  properties: {
    title: 'Java properties',
    endings: ['properties'],
    looksLikeIt: ({ ending, share }) => !isJsonName(ending) && share(/^[\w.-]+\s*=/) > 0.6,
    read: async (text, file) => (await import('./readers/properties.ts')).readProperties(text, file),
  },
  yaml: {
    title: 'YAML',
    endings: ['yaml', 'yml'],
    looksLikeIt: ({ ending, share }) => !isJsonName(ending) && share(/^\s*(?:- )?["\w./-]+:(?:\s|$)|^\s*- |^---/) > 0.8,
    read: async (text, file) => (await import('./readers/yaml.ts')).readYaml(text, file),
  },
};

/** JSON that does not begin like it is none, and nothing else either. */
const isJsonName = (ending: string): boolean => ending === 'json' || ending === 'jsonc';

/** What help calls the syntaxes. */
export const syntaxTitles: readonly string[] = Object.values(syntaxes).map(({ title }) => title);

/** Which syntax a text is in. The content decides; a name decides only between syntaxes that look alike. */
export function syntaxOf(name: string, text: string): string | undefined {
  const base = name.slice(name.lastIndexOf('/') + 1).toLowerCase();
  let said: readonly string[] | undefined;
  const seen: Seen = {
    base,
    ending: base.slice(base.lastIndexOf('.') + 1),
    text,
    content: text.replace(/^\uFEFF/, '').replace(/^(?:\s|\/\/[^\n]*\n|\/\*[\s\S]*?\*\/)+/, ''),
    share: (pattern) => {
      said ??= text.split('\n').filter((line) => /\S/.test(line) && !/^\s*[#!;]/.test(line));
      return said.length === 0 ? 0 : said.filter((line) => pattern.test(line)).length / said.length;
    },
  };
  const first = (isIt: (syntax: Syntax) => boolean | undefined): string | undefined =>
    Object.entries(syntaxes).find(([, syntax]) => isIt(syntax) === true)?.[0];
  return (
    first(({ isSurely }) => isSurely?.(seen)) ??
    first(({ endings }) => endings?.includes(seen.ending)) ??
    first(({ looksLikeIt }) => looksLikeIt?.(seen))
  );
}

/** Reads a text that is in a syntax. */
export const readSyntax = async (syntax: string, text: string, file: string): Promise<readonly Node[]> =>
  syntaxes[syntax]?.read(text, file) ?? [];

export const anySeparator = (name: string): string =>
  name
    .split(/[^A-Za-z0-9]+/)
    .filter(Boolean)
    .join('[^A-Za-z0-9]{0,40}');

/** Whether a text holds any name that some kind of settings is told by; most files of a repository hold none. */
const marks = new RegExp(
  [
    'spring[._:]',
    // The events of a function in the Serverless Framework.
    'sqs',
    'batchSize',
    'startingPosition',
    String.raw`- stream:\s`,
    'maximumRe(?:tryAttempts|cordAge)',
    // Exported definitions of RabbitMQ.
    'rabbit_version',
    '"vhost"',
    // An extension in host.json.
    '"serviceBus"',
    ...new Set(
      settingsKinds.flatMap(({ resources = [], identifyingKeys = [], below = [] }) => [
        ...resources.map((resource) =>
          resource.includes('/') ? (resource.split('/')[0] ?? '').replaceAll('.', '\\.') : resource,
        ),
        ...[...identifyingKeys, ...below].map(anySeparator),
      ]),
    ),
  ].join('|'),
  'i',
);

export const holdsSettings = (text: string): boolean => marks.test(text);

/** A text that names settings in no syntax that is read here says so: nothing found in it would read like nothing wrong. */
export function refuseUnknown(name: string, text: string): void {
  if (!holdsSettings(text)) return;
  refuse({ file: name, line: lineOfMark(text) }, 'has an unsupported syntax', syntaxTitles.join(', '));
}

const lineOfMark = (text: string): number => text.slice(0, marks.exec(text)?.index).split('\n').length;

/** Bicep has no parser but its own compiler, which makes JSON of it that is read here. */
export function refuseBicep(name: string, text: string): void {
  if (!name.endsWith('.bicep') || !holdsSettings(text)) return;
  refuse(
    { file: name, line: lineOfMark(text) },
    'is a Bicep file, which must be compiled first',
    `the JSON output of \`bicep build ${quoteForShell(name)}\``,
  );
}
