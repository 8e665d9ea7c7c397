import {
  designOf,
  type DesignVerdict,
  hasTable,
  findKnownFigure,
  type Passage,
  type Plan,
  publishesOnly,
  findEffectSystem,
  storeName,
  type Design,
  findLaterCall,
  hasSecondEffect,
  hasSeparateKeys,
  keysLaterCall,
  listConsumerOutbox,
  nameEffect,
  repeatsLaterCall,
  writeJoinsCompletion,
  losesWritesInFailover,
} from '../../model/index.ts';
import { readOptionalChoice, isDefault, sentenceCase } from '../../model/inputs.ts';
import { amountOf, joinWithCommas, type Text, type Tone } from '../content.ts';
import { listEffectTargets } from '../effect-targets.ts';
import { fillTemplate, omitUndefined, templateText } from '../template.ts';
import { classifyCause, countMissed, isFailing, qualifyMissed } from './missed.ts';
import { listUnmet } from '../sections/limits.ts';

/** A box of the message flow diagram, with the hop that leaves it. */
export interface Stage {
  readonly id: 'producer' | 'broker' | 'consumer' | 'store';
  readonly title: string;
  readonly details: readonly Text[];
  readonly hop?: Hop;
  /** For the last box: the target of the handler's second effect, and what leads to it. */
  readonly second?: Pick<Stage, 'title' | 'details'>;
}

/** An arrow of the diagram, labelled with the number of duplicates on it and their causes. */
export interface Hop {
  readonly title: string;
  readonly total: Text;
  readonly notes: readonly HopNote[];
}

/**
 * A line under an arrow: a cause of duplicates, or what the design does about it. Only the latter has a `tone`
 * (status).
 */
interface HopNote {
  readonly text: Text;
  readonly tone?: Tone;
  /** The cause that the design acts on. */
  readonly cause?: string;
}

/** The path of a message under one design: the duplicates of each hop and what removes them. */
export function traceFlow(plan: Plan, verdict: DesignVerdict): readonly Stage[] {
  const hasConsumer = !publishesOnly(plan.profile);
  const isLog = readOptionalChoice(plan.profile, 'source.kind') === 'log';
  const stages: readonly Stage[] = [
    {
      id: 'producer',
      title: 'Producer',
      details: omitUndefined([
        amountOf(plan, 'traffic.perSecond'),
        hasTable(designOf(verdict), 'outbox') ? 'outbox' : undefined,
      ]),
      hop: describeSide(plan, verdict, 'hop1'),
    },
    {
      id: 'broker',
      title: 'Broker',
      details: omitUndefined([
        shorten(plan.profile.systems?.source?.name) ?? (isLog ? 'partitioned log' : 'queue'),
        isLog ? describeCount(plan, 'source.partitions', 'partition') : undefined,
      ]),
      ...(hasConsumer && { hop: describeSide(plan, verdict, 'hop2') }),
    },
    {
      id: 'consumer',
      title: 'Consumer',
      details: omitUndefined([describeCount(plan, 'consumer.instances', 'instance')]),
      hop: describeOutcome(plan, verdict),
    },
    { id: 'store', ...describeTargets(plan, designOf(verdict)) },
  ];
  return hasConsumer ? stages : stages.slice(0, 2);
}

/** Drops a trailing remark in parentheses from a system's name, because it is too long for a box. */
const shorten = (name: string | undefined): string | undefined => name?.replace(/ \(.*\)$/, '');

const targetTitles = { write: 'Store', call: 'External service', publish: 'Output topic' } as const;

/** What keeps a duplicate from repeating the second effect. */
function describeGuard({ profile }: Plan, design: Design): string | undefined {
  if (listConsumerOutbox(profile, design).length > 0)
    return keysLaterCall(profile) ? 'from the consumer outbox, with an idempotency key' : 'from the consumer outbox';
  const record = hasTable(design, 'claims') ? 'completed claim' : hasTable(design, 'call-results') && 'stored result';
  return record && writeJoinsCompletion(profile) ? `commits with the ${record}` : undefined;
}

function describeTargets(plan: Plan, design: Design): Pick<Stage, 'title' | 'details' | 'second'> {
  const { profile } = plan;
  const [first, second] = hasSecondEffect(profile) ? listEffectTargets(profile) : [];
  return {
    title: targetTitles[nameEffect(profile)],
    details: omitUndefined([shorten(first ? first.system : findEffectSystem(profile)?.name)]),
    ...(second && {
      second: {
        title: targetTitles[second.effect],
        details: omitUndefined([shorten(second.system), describeGuard(plan, design)]),
      },
    }),
  };
}

function describeCount(plan: Plan, path: string, noun: string): Text | undefined {
  const value = plan.profile.inputs.get(path)?.value;
  if (typeof value !== 'number' || isDefault(plan.profile, path)) return undefined;
  return [{ value, unit: '1' }, value === 1 ? ` ${noun}` : ` ${noun}s`];
}

const nameCause = (figure: string): string => sentenceCase(findKnownFigure(figure)?.label ?? figure);

function describeSide(plan: Plan, verdict: DesignVerdict, side: 'hop1' | 'hop2'): Hop {
  const total = amountOf(plan, `duplicates.${side}`);
  const known = (plan.figures.get(`duplicates.${side}`)?.reads ?? [])
    .flatMap((id) => plan.figures.get(id) ?? [])
    // `reads` lists the metrics in the formula of the total. All are causes, except its upper limit.
    .filter(({ id, value }) => value > 0 && id !== 'duplicates.ceiling')
    .map(({ id, label }) => ({ id, text: templateText(`${sentenceCase(label)}: {${id}}`, plan) }));
  const unknown = plan.unknownCauses
    .filter(({ hop }) => hop === side)
    .map(({ figure }) => ({
      id: figure,
      text: `${nameCause(figure)}: rate unknown`,
    }));
  const causes = [...known, ...unknown];
  return {
    title: side === 'hop1' ? 'Producer-side duplicates' : 'Consumer-side duplicates',
    total: total === undefined || (total.value === 0 && unknown.length > 0) ? 'unknown' : total,
    notes: causes.flatMap(({ id, text }) => [
      { text },
      { ...describeRemoval(plan, verdict, id), cause: nameCause(id) },
    ]),
  };
}

function describeRemoval(plan: Plan, verdict: DesignVerdict, figure: string): HopNote {
  const cause = classifyCause(figure);
  const design = designOf(verdict);
  if (design.acknowledgesFirst === true && cause === 'redelivery') {
    return { tone: 'warning', text: 'Messages are lost instead of redelivered' };
  }
  if (publishesOnly(plan.profile)) return { tone: 'info', text: 'Left to the consumers' };
  const removers = omitUndefined(
    (design.components ?? [design]).map(({ name, passes }) => nameRemover(plan, name, passes?.[cause])),
  );
  const isHarmless =
    verdict.guarantee === 'full' || (verdict.guarantee === 'separate-store' && design.tables.length === 0);
  if (removers.length === 0) return { tone: isHarmless ? 'info' : 'failure', text: 'Not removed' };
  const missed = amountOf(plan, (cause === 'redelivery' ? verdict.figures.hop2Left : verdict.figures.hop1Left) ?? '');
  const mayExpire = design.passes?.[cause] !== 'none' && (missed?.value ?? 0) > 0;
  const verb = design.hasIdempotentEffect === true ? 'Made harmless by ' : 'Removed by ';
  return {
    tone: mayExpire || isFailing(plan, verdict) ? 'warning' : 'good',
    text: [verb, ...joinWithCommas(removers)],
  };
}

/**
 * Names a mechanism that removes a cause of duplicates, with its window if it has one. Undefined if it removes none.
 * @param passage which duplicates get past the mechanism: all, none, or those that arrive after a window
 */
function nameRemover(plan: Plan, name: string, passage: Passage = 'all'): Text | undefined {
  if (passage === 'all') return undefined;
  if (passage === 'none') return { strong: name };
  const [window] = omitUndefined(passage.within.map((id) => amountOf(plan, id))).toSorted((a, b) => b.value - a.value);
  return window && [{ strong: name }, ' (window ', window, ')'];
}

function describeOutcome(plan: Plan, verdict: DesignVerdict): Hop {
  const unmet = listUnmet(plan, verdict.key).map((text): HopNote => ({ tone: 'failure', text }));
  const missed = countMissed(plan, verdict);
  // If the rate of a cause is unknown, 0 follows from the design's conditions and was not counted, so it is put in
  // words.
  const isInferred = missed?.value === 0 && plan.unknownCauses.length > 0 && qualifyMissed(plan, verdict).length === 0;
  return {
    title: 'Missed duplicates',
    total:
      missed === undefined
        ? 'unknown'
        : isInferred
          ? 'none, if the conditions hold'
          : [missed, ...qualifyMissed(plan, verdict)],
    notes: omitUndefined([...unmet, describeRisk(plan, verdict), { text: `Not covered: ${verdict.uncovered}.` }]),
  };
}

function describeRisk(plan: Plan, verdict: DesignVerdict): HopNote | undefined {
  if (verdict.guarantee === 'reconciled')
    return {
      tone: 'warning',
      text: hasTable(designOf(verdict), 'call-results')
        ? 'Looked up at the provider before a call is repeated'
        : 'Found and undone by reconciliation',
    };
  if (hasTable(designOf(verdict), 'claims'))
    return { tone: 'warning', text: 'An effect that a crash interrupts is repeated' };
  const call = repeatsLaterCall(plan.profile) && findLaterCall(plan.profile);
  if (call && !hasSeparateKeys(plan.profile, designOf(verdict)))
    return { tone: 'warning', text: `A ${call} that a crash interrupts is repeated` };
  if (losesWritesInFailover(plan.profile) && !hasSeparateKeys(plan.profile, designOf(verdict)))
    return { tone: 'warning', text: 'A failover loses recent writes' };
  if (verdict.guarantee === 'separate-store') {
    const store = fillTemplate(storeName(plan.profile), plan);
    return { tone: 'warning', text: `Keys in ${store} commit separately, so a crash can lose or repeat a message` };
  }
  const lost = amountOf(plan, verdict.figures.lost ?? '');
  return lost === undefined || lost.value === 0 ? undefined : { tone: 'warning', text: ['Messages lost: ', lost] };
}
