import {
  choice,
  type ChoicePath,
  inputAt,
  type InputPath,
  type inputs,
  type Profile,
  type QuantityPath,
  type SwitchPath,
} from '../model/inputs.ts';
import { migratePath } from './migration.ts';

export interface ShortNameRecord {
  readonly path: InputPath;
  /** Its heading in the help. */
  readonly group: 'Inputs that decide the design' | 'Duplicate volume' | 'Broker and consumer' | 'Dedup store' | 'Cost';
  readonly alias?: string;
  /** The input that it sets instead if the source is a log. */
  readonly onLog?: InputPath;
  /** Replaces the note of the input, if the name accepts more or the note is too long for the help. */
  readonly note?: string;
}

/** Each name is a flag, a top-level key of a profile and a key of `--set`. Never remove one. */
export const shortNameRecords = {
  source: {
    path: 'source.system',
    group: 'Inputs that decide the design',
    note: 'The broker that delivers the messages, such as kafka, sqs, rabbitmq, pubsub or webhook, or just log or queue. `dedup-planner systems` lists the names.',
  },
  database: {
    path: 'effect.system',
    group: 'Inputs that decide the design',
    note: 'The database that the consumer writes to, or the service that it calls, such as stripe. A database is also the default dedup store.',
  },
  throughput: { path: 'workload.throughput', group: 'Inputs that decide the design' },
  effect: { path: 'effect.kind', group: 'Inputs that decide the design' },
  impact: { path: 'effect.harm', group: 'Inputs that decide the design' },
  'resend-delay': { path: 'producer.upstreamHorizon', group: 'Inputs that decide the design' },
  replay: { path: 'horizons.replay', group: 'Inputs that decide the design' },
  redrive: { path: 'horizons.deadLetter', group: 'Inputs that decide the design' },
  'stable-event-time': {
    path: 'producer.stableEventTime',
    group: 'Inputs that decide the design',
    note: 'Every resend has the same event time as the original. Only then can the planner recommend time partitions.',
  },
  'provider-window': {
    path: 'effect.idempotencyKeyWindow',
    group: 'Inputs that decide the design',
    note: 'How long the service that you call retains an idempotency key, or none.',
  },
  window: {
    path: 'inbox.window',
    group: 'Inputs that decide the design',
    note: 'How long the dedup store retains a key, or forever. If it is not set, the planner chooses it.',
  },
  design: { path: 'design', group: 'Inputs that decide the design' },
  'commit-interval': {
    path: 'consumer.commitInterval',
    group: 'Duplicate volume',
    note: 'Time between offset commits; 0 commits after each fetch.',
  },
  'rebalance-rate': { path: 'consumer.rebalanceRate', group: 'Duplicate volume' },
  'retry-rate': { path: 'producer.retryRate', group: 'Duplicate volume' },
  'crash-rate': { path: 'consumer.crashRate', group: 'Duplicate volume' },
  peak: {
    path: 'workload.peakFactor',
    group: 'Broker and consumer',
    note: 'Peak throughput, as a multiple of the mean or as a rate such as 6000/s.',
  },
  partitions: { path: 'source.partitions', group: 'Broker and consumer' },
  instances: { path: 'consumer.instances', group: 'Broker and consumer' },
  'processing-time': { path: 'consumer.workTime', group: 'Broker and consumer', alias: 'work-time' },
  'batch-size': {
    path: 'consumer.batch',
    onLog: 'consumer.fetch',
    group: 'Broker and consumer',
    note: 'Messages per call of the handler on a queue, or per poll on a log (max.poll.records).',
  },
  'ack-timeout': { path: 'source.lease', group: 'Broker and consumer', alias: 'visibility-timeout' },
  'max-deliveries': { path: 'source.deliveries', group: 'Broker and consumer' },
  'source-retention': { path: 'source.retention', group: 'Broker and consumer' },
  'message-size': { path: 'source.messageSize', group: 'Broker and consumer' },
  outage: { path: 'horizons.outage', group: 'Broker and consumer' },
  'row-size': { path: 'inbox.rowSize', group: 'Dedup store' },
  store: { path: 'inbox.store', group: 'Dedup store' },
  library: { path: 'library', group: 'Dedup store' },
  'key-type': { path: 'inbox.key.type', group: 'Dedup store' },
  'key-size': { path: 'inbox.key.length', group: 'Dedup store', alias: 'key-length' },
  'key-order': { path: 'inbox.key.order', group: 'Dedup store' },
  'response-size': { path: 'inbox.responseSize', group: 'Dedup store' },
  'resend-window': { path: 'inbox.shortWindow.length', group: 'Dedup store' },
  'partition-interval': {
    path: 'inbox.retention.partition',
    group: 'Dedup store',
    note: 'Time span of one partition of a time-partitioned inbox. For a stated design, 1 d by default if the window is 3 d or more.',
  },
  cost: { path: 'cost.service', group: 'Cost' },
  prices: { path: 'cost.prices', group: 'Cost' },
} as const satisfies Record<string, ShortNameRecord>;

type Records = typeof shortNameRecords;

export type ShortNameId = keyof Records;

export interface ShortName extends ShortNameRecord {
  readonly name: string;
  readonly note: string;
}

/** In reading order. */
export const shortNames: readonly ShortName[] = Object.entries<ShortNameRecord>(shortNameRecords).map(
  ([name, record]) => ({
    name,
    note: inputAt(record.path)?.note ?? '',
    ...record,
  }),
);

/** The name and its alias, each in kebab case, camel case and snake case. */
export function listSpellings({ name, alias = name }: ShortName): readonly string[] {
  const spell = (kebab: string): readonly string[] => [
    kebab,
    kebab.replaceAll(/-(.)/g, (_match, letter: string) => letter.toUpperCase()),
    kebab.replaceAll('-', '_'),
  ];
  return [...new Set([name, alias].flatMap(spell))];
}

const bySpelling = new Map(
  shortNames.flatMap((each) => listSpellings(each).map((key) => [key.toLowerCase(), each] as const)),
);

/** Spelled exactly like this, they are settings of SQS and Lambda, which belong to no other source. */
const nativeNames: ReadonlySet<string> = new Set(['VisibilityTimeout', 'BatchSize']);

export const findShortName = (key: string): ShortName | undefined =>
  nativeNames.has(key) ? undefined : bySpelling.get(key.toLowerCase());

/** Undefined if it is not known. */
export type SourceKind = 'log' | 'queue' | undefined;

export const readSourceKind = (profile: Profile | undefined): SourceKind => profile && choice(profile, 'source.kind');

const selectPath = ({ path, onLog = path }: ShortName, kind: SourceKind): InputPath => (kind === 'log' ? onLog : path);

/** The path of the input that a short name or a former path stands for. Any other text is unchanged. */
export function resolveKey(key: string, kind?: SourceKind): string {
  const short = findShortName(key);
  return short === undefined ? migratePath(key) : selectPath(short, kind);
}

/** Whether two keys set the same input, on a queue or on a log. */
export const mayBeSameInput = (one: string, other: string): boolean =>
  resolveKey(one) === resolveKey(other) || resolveKey(one, 'log') === resolveKey(other, 'log');

/** The short name of an input. One that depends on the kind of source is found only if that is known. */
export const findShortNameOf = (path: string, kind?: SourceKind): ShortName | undefined =>
  shortNames.find((each) => selectPath(each, kind) === path && (each.onLog === undefined || kind !== undefined));

type Spelling<Name> = Name extends `${infer Head}-${infer Tail}`
  ? Name | `${Head}${Capitalize<Tail>}` | `${Head}_${Tail}`
  : Name;

type SpellingOf<Name extends ShortNameId> = Spelling<
  Name | (Records[Name] extends { alias: infer Alias extends string } ? Alias : never)
>;

type WordOf<Input> =
  | (Input extends { choices: readonly (infer Word)[] } ? Word : never)
  | (Input extends { synonyms: infer Synonyms } ? keyof Synonyms : never);

type ValueAt<Path> = Path extends ChoicePath
  ? WordOf<(typeof inputs)[Path]>
  : Path extends QuantityPath
    ? string | number
    : Path extends SwitchPath
      ? boolean
      : string;

type Effect = ValueAt<'effect.kind'>;
type Effects = readonly Effect[] | `${Effect},${Effect}`;

/** Inputs by their short names. A quantity is a text such as `7d`, or a number of seconds, bytes, messages per second, or rebalances or crashes per day. */
export type ShortValues = {
  readonly [Name in ShortNameId as SpellingOf<Name>]?:
    ValueAt<Records[Name]['path']> | (Name extends 'effect' ? Effects : never) | undefined;
};

/** The short names of the numeric inputs. */
export type QuantityName = {
  [Name in ShortNameId]: Records[Name]['path'] extends QuantityPath ? SpellingOf<Name> : never;
}[ShortNameId];
