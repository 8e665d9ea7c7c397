import type { FlagValue } from '../../../profile/index.ts';
import { librdkafkaNames } from '../../../systems/kafka-consumers-settings.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import { settingsKinds } from '../../../systems/settings-registry.ts';
import { lambdaMappingKind } from '../../../systems/sqs-settings.ts';
import { type Line, sectionOf } from '../section.ts';
import { mapping, scalar } from '../tree.ts';

/** One meaning of a typed setting: the lines that it would be in a section of some kind. */
export interface Candidate {
  readonly typed: FlagValue;
  readonly kind: SettingsKind;
  readonly client: string | undefined;
  readonly lines: readonly Line[];
}

/** Flags have no file. Their lines are told apart by their label, which is the name as typed. */
export const flagPlace = { file: '--set', line: 1 } as const;

/**
 * Every meaning of a name, in the order of the registry.
 * @param named the systems of the profile, which tell the client
 */
export function findCandidates(typed: FlagValue, named: readonly string[]): readonly Candidate[] {
  const found = settingsKinds.flatMap((kind) => {
    const lines = listSpellings(kind, typed.path)
      .map((key) => readLines(kind, key, typed))
      .find((each) => each.length > 0);
    return lines === undefined ? [] : [{ kind, lines }];
  });
  // Kinds that differ only in the tool that writes them mean the same by a name.
  return found
    .filter(
      (each) => each === found.find(({ kind }) => kind.system === each.kind.system && kind.part === each.kind.part),
    )
    .flatMap(({ kind, lines }) =>
      listClients(kind, typed.path, named).map((client) => ({ typed, kind, client, lines })),
    );
}

/** The name as typed, without a prefix such as `KAFKA_`, and as the property of a Spring variable. */
function listSpellings({ prefixes = [] }: SettingsKind, name: string): readonly string[] {
  const matching = prefixes.filter((prefix) => name.startsWith(prefix));
  const property = name.startsWith('SPRING_') ? [name.toLowerCase().replaceAll('_', '.')] : [];
  return [name.replace(/\[(.*)\]$/, '.$1'), ...matching.map((prefix) => name.slice(prefix.length)), ...property];
}

function readLines(kind: SettingsKind, key: string, { path, text }: FlagValue): readonly Line[] {
  const body = mapping([{ key, place: flagPlace, value: scalar(text, flagPlace) }], flagPlace);
  // A reference to another resource means nothing without that resource.
  return sectionOf(kind, body, { label: () => path })
    .lines.filter(({ setting }) => setting !== undefined && setting.relation === undefined)
    .map(assumeSeconds);
}

/** Below this, a bare number is not a plausible time in nanoseconds (0.1 s); above it, not in seconds (3 years). */
const fewestNanoseconds = 1e8;

/** JetStream's API counts nanoseconds, and its Terraform provider counts seconds under the same names. */
function assumeSeconds(line: Line): Line {
  const { setting, node } = line;
  if (setting?.measure.endsWith('ns') !== true || node.kind !== 'scalar') return line;
  const value = String(node.value).replaceAll(/(?<=^|[,\s]|\.\.)\d+(?:\.\d+)?(?=$|,|\.\.|\s+\d)/g, (amount) =>
    Number(amount) < fewestNanoseconds ? `${amount}s` : amount,
  );
  return { ...line, node: { ...node, value } };
}

/** A file shows its client by its format and its other resources. Here only the name and the profile can. */
function listClients(kind: SettingsKind, name: string, named: readonly string[]): readonly (string | undefined)[] {
  if (kind === lambdaMappingKind) {
    // Many clients have a batch size, so it shows Lambda only on Kinesis, and as AWS spells it.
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
