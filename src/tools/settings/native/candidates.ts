// `--set` accepts the native settings of brokers and clients, such as `max.poll.records`. This module lists the systems
// that such a name can belong to.
import type { FlagValue } from '../../../profile/index.ts';
import { groupBy } from '../../../report/group-by.ts';
import { librdkafkaNames } from '../../../systems/kafka-consumers-settings.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import { settingsKinds } from '../../../systems/settings-registry.ts';
import { lambdaMappingKind } from '../../../systems/sqs-settings.ts';
import { type Line, sectionOf } from '../section.ts';
import { mapping, scalar } from '../tree.ts';

/** One possible meaning of a native setting in `--set`. */
export interface Candidate {
  /** The name and value as the user typed them. */
  readonly typed: FlagValue;
  /** The kind of configuration section that has this setting, such as an SQS queue or a Kafka consumer. */
  readonly kind: SettingsKind;
  /** The client library or broker whose interpretation applies, such as `librdkafka`, if it is known. */
  readonly client: string | undefined;
  /** The setting, parsed as if it were in such a section of a configuration file. */
  readonly lines: readonly Line[];
}

/**
 * The location of every `--set` line, since flags have no file. The lines are told apart by their label, which is the
 * name as typed.
 */
export const flagPlace = { file: '--set', line: 1 } as const;

/**
 * Lists every meaning of a setting name, in the order of `settingsKinds`.
 * @param named the systems that the profile names, which help to identify the client
 */
export function findCandidates(typed: FlagValue, named: readonly string[]): readonly Candidate[] {
  const found = settingsKinds.flatMap((kind) => {
    const lines = listSpellings(kind, typed.path)
      .map((key) => readLines(kind, key, typed))
      .find((each) => each.length > 0);
    return lines === undefined ? [] : [{ kind, lines }];
  });
  // Keep one kind per system and role (`part`). Kinds that differ only in the tool that writes the configuration give a
  // name the same meaning.
  return groupBy(found, ({ kind }) => [kind.system, kind.part]).flatMap(([{ kind, lines }]) =>
    listClients(kind, typed.path, named).map((client) => ({ typed, kind, client, lines })),
  );
}

/**
 * The spellings to look up: the name as typed, the name without a prefix such as `KAFKA_`, and the property that a
 * `SPRING_` environment variable stands for.
 */
function listSpellings({ prefixes = [] }: SettingsKind, name: string): readonly string[] {
  const matching = prefixes.filter((prefix) => name.startsWith(prefix));
  const property = name.startsWith('SPRING_') ? [name.toLowerCase().replaceAll('_', '.')] : [];
  return [name.replace(/\[(.*)\]$/, '.$1'), ...matching.map((prefix) => name.slice(prefix.length)), ...property];
}

function readLines(kind: SettingsKind, key: string, { path, text }: FlagValue): readonly Line[] {
  const body = mapping([{ key, place: flagPlace, value: scalar(text, flagPlace) }], flagPlace);
  // Skip settings that refer to another resource, because that resource cannot be looked up from a flag.
  return sectionOf(kind, body, { label: () => path })
    .lines.filter(({ setting }) => setting !== undefined && setting.relation === undefined)
    .map(assumeSeconds);
}

/** Below this, a bare number is not a plausible time in nanoseconds (0.1 s); above it, not in seconds (3 years). */
const fewestNanoseconds = 1e8;

/**
 * Reads small bare numbers in a nanosecond setting as seconds. JetStream's API counts nanoseconds, but its Terraform
 * provider counts seconds under the same names.
 */
function assumeSeconds(line: Line): Line {
  const { setting, node } = line;
  if (setting?.measure.endsWith('ns') !== true || node.kind !== 'scalar') return line;
  const value = String(node.value).replaceAll(/(?<=^|[,\s]|\.\.)\d+(?:\.\d+)?(?=$|,|\.\.|\s+\d)/g, (amount) =>
    Number(amount) < fewestNanoseconds ? `${amount}s` : amount,
  );
  return { ...line, node: { ...node, value } };
}

/**
 * The possible values of `Candidate.client`. In a file, the format and the other resources identify the client. For a
 * flag, only the setting's name and the profile's systems can.
 */
function listClients(kind: SettingsKind, name: string, named: readonly string[]): readonly (string | undefined)[] {
  if (kind === lambdaMappingKind) {
    // A Lambda event source mapping reads either SQS or a stream. Many clients have a batch size, so that setting
    // implies Lambda on a stream only if it is spelled `BatchSize` and the profile names Kinesis.
    const showsLambda = !/^batch.?size$/i.test(name) || (name === 'BatchSize' && named.includes('kinesis'));
    return ['sqs', showsLambda ? 'stream' : undefined];
  }
  if (kind.id === 'spring-cloud-stream') {
    return [
      /stream[._](kafka|rabbit)[._]/i.exec(name)?.[1]?.toLowerCase() ??
        (named.includes('rabbitmq') ? 'rabbit' : undefined),
    ];
  }
  if (kind.id.startsWith('spring-')) return ['spring'];
  const isLibrdkafka = named.includes('librdkafka') || librdkafkaNames.includes(name);
  return [isLibrdkafka && kind.id.startsWith('kafka-') ? 'librdkafka' : undefined];
}
