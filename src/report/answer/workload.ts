import { type ChoiceWord, chosen } from '../../model/inputs.ts';
import type { Plan } from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import { amountOf, type Text } from '../content.ts';
import { present } from '../template.ts';

/** Whether an input has its built-in default value. */
export const isAssumed = ({ profile }: Plan, path: string): boolean =>
  profile.inputs.get(path)?.origin.kind === 'default';

const sources: Readonly<Record<ChoiceWord<'source.kind'>, string>> = { log: 'partitioned log', queue: 'queue' };

const effects: Readonly<Record<ChoiceWord<'effect.kind'>, string>> = {
  absolute: 'idempotent update',
  versioned: 'versioned update',
  relative: 'non-idempotent update',
  append: 'append',
  'external-call': 'external call',
  'broker-write': 'write to the broker',
};

/** The throughput, systems and effect that were planned for. Assumptions come last. */
export function describeWorkload(plan: Plan): readonly Text[] {
  const { profile, systems } = plan;
  const [broker, database] = ['source', 'effect'].map((role) => systems.find((system) => system.role === role)?.id);
  const source = chosen(profile, 'source.kind');
  const effect = chosen(profile, 'effect.kind');
  const impact = chosen(profile, 'effect.harm');
  const isSourceAssumed = broker === undefined && isAssumed(plan, 'source.kind');
  const route = present([broker ?? (source && sources[source]), database]).join(' → ');
  const clauses = [
    { text: isSourceAssumed ? database : route, assumed: false },
    { text: isSourceAssumed ? source && sources[source] : undefined, assumed: true },
    { text: effect && effects[effect], assumed: isAssumed(plan, 'effect.kind') },
    { text: impact && `${impact === 'none' ? 'no' : impact} impact`, assumed: isAssumed(plan, 'effect.harm') },
  ];
  const texts = (wanted: boolean): string[] =>
    clauses.flatMap(({ text = '', assumed }) => (assumed === wanted && text !== '' ? [text] : []));
  return [
    describeThroughput(plan),
    ...texts(false),
    ...(texts(true).length === 0 ? [] : [`assumed: ${texts(true).join(', ')}`]),
  ];
}

const periods = [
  ['min', 60],
  ['h', 3600],
  ['day', 86_400],
] as const;

/** A rate below one per second is given per minute, hour or day. */
function describeThroughput(plan: Plan): Text {
  const rate = amountOf(plan, 'traffic.perSecond');
  if (rate === undefined) return 'throughput not set';
  if (rate.value >= 1 || rate.value === 0) return rate;
  const [name, seconds] = periods.find(([, length]) => rate.value >= 1 / length) ?? periods[2];
  return `${printEstimate(rate.value * seconds, '1')} msg/${name}`;
}
