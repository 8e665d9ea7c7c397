import {
  readOptionalChoice,
  findOwningLibrary,
  isDefault,
  isFunction,
  isOpen,
  namePartition,
  quantity,
} from '../../model/inputs.ts';
import { databaseOf, type Plan, publishesOnly, storeOf, usesOutbox, hasSecondEffect } from '../../model/index.ts';
import { printCount, printEstimate, SECONDS } from '../../units/index.ts';
import type { Text } from '../content.ts';
import { listEffectTargets } from '../effect-targets.ts';
import { omitUndefined } from '../template.ts';

const periods = [
  ['s', 1],
  ['min', 60],
  ['h', 3600],
  ['day', SECONDS.day],
] as const;

/** From this rate up, the throughput is printed per second, because a longer period would give too many digits. */
const manyPerSecond = 1000;

/** The period in which the user wrote the throughput, or the next longer period that has at least one message. */
function choosePeriod({ profile }: Plan, perSecond: number): (typeof periods)[number] {
  const written = /(?:\/|per )\s*([a-z]+)\s*$/i.exec(profile.inputs.get('workload.throughput')?.written ?? '')?.[1];
  const named = /^(?:s|min|h|ms)/.exec(written?.toLowerCase() ?? 's')?.[0] ?? 'day';
  const first = perSecond >= manyPerSecond ? 0 : periods.findIndex(([name]) => name === named);
  return periods.slice(Math.max(0, first)).find(([, seconds]) => perSecond * seconds >= 0.999) ?? periods[3];
}

function describeRate(plan: Plan): Text | undefined {
  const [mean, peak] = ['traffic.perSecond', 'traffic.peakPerSecond'].map((id) => plan.figures.get(id)?.value);
  if (mean === undefined) return undefined;
  const [name, seconds] = choosePeriod(plan, mean);
  const rate = { stated: `${printEstimate(mean * seconds, '1')} msg/${name}`, path: 'workload.throughput' };
  if (peak === undefined || peak === mean) return rate;
  const perSecond = `${printEstimate(peak, '1')}${seconds === 1 ? '' : '/s'}`;
  return [rate, ` (peak ${peak < 1 ? `${printEstimate(peak / mean, '1')}×` : perSecond})`];
}

const effects: Readonly<Record<string, string>> = { 'external-call': 'external call', 'broker-write': 'broker' };

/** A name as engineers say it: without the vendor, the kind of resource or the details that follow it. */
const shortenName = (name: string): string =>
  name
    .replace(/(?: \(|,| with ).*/, '')
    .replace(/^(?:Apache|Amazon|AWS|Google|Microsoft) /, '')
    .replace(
      / (?:standard queue|queue|topic|consumer group|Data Streams|replicated tables|set of seen ids|key|API v\d)$/,
      '',
    );

function describeSource(profile: Plan['profile']): string {
  const { inputs } = profile;
  if (readOptionalChoice(profile, 'source.kind') === 'log')
    return isOpen(profile, 'source.partitions') ? 'a partitioned log' : 'a log';
  return inputs.get('source.pushes')?.value === true ? 'webhooks' : 'a queue';
}

/** The systems on the path of a message. */
function listStages({ profile }: Plan): readonly string[] {
  const { source, effect } = profile.systems ?? {};
  const broker = source === undefined ? describeSource(profile) : shortenName(source.name);
  if (publishesOnly(profile)) {
    const database = databaseOf(profile);
    const { id, name } =
      database && database.id === profile.inputs.get('outbox.store')?.value ? database : storeOf(profile, 'outbox');
    return [
      id === '' ? 'outbox' : `${name} outbox`,
      profile.inputs.has('source.system') || !isDefault(profile, 'source.kind') ? broker : 'broker',
    ];
  }
  const kind = effects[readOptionalChoice(profile, 'effect.kind') ?? ''];
  // If the effect is an external call or a broker write, a named database only holds the dedup keys. The last stage is
  // then the kind of effect, not that database.
  const isStore = kind !== undefined && databaseOf(profile) !== undefined;
  const isInvoked = isFunction(profile) && profile.framework === undefined;
  const isOnAws = /^(?:Amazon|AWS) /.test(source?.name ?? '');
  return omitUndefined([
    usesOutbox(profile) && !findOwningLibrary(profile, 'outbox') ? 'outbox' : undefined,
    broker,
    isInvoked ? (isOnAws ? 'Lambda' : 'function') : undefined,
    profile.framework?.name,
    profile.library?.name,
    hasSecondEffect(profile)
      ? listEffectTargets(profile)
          .map(({ name }) => shortenName(name))
          .join(', then ')
      : effect === undefined || isStore
        ? kind
        : shortenName(effect.name),
  ]).filter((stage, index, stages) => stage !== stages[index - 1]);
}

/** The throughput and the systems that were planned for, in one line. */
export function describeWorkload(plan: Plan): Text {
  const stages = listStages(plan);
  const partitions = isOpen(plan.profile, 'source.partitions')
    ? undefined
    : quantity(plan.profile, 'source.partitions');
  const route =
    stages.length > 1
      ? `, ${stages.map((stage) => stage.replace(/^a (?:partitioned )?/, '')).join(' → ')}`
      : ` from ${stages.join('')}`;
  const count = partitions === undefined ? '' : `, ${printCount(partitions, namePartition(plan.profile))}`;
  return [describeRate(plan) ?? 'An unknown throughput', route + count].flat();
}
