import type { DesignVerdict, Plan } from '../../model/index.ts';
import { amountOf, type Inline, joinedByCommas, type Text } from '../content.ts';
import { present, sentenceCase } from '../template.ts';

/** The settings that a design needs, unless the profile confirms them. */
export function listSettings({ conditions }: DesignVerdict): readonly Text[] {
  const open = conditions.flatMap(({ brief, risk, holds }) =>
    holds === true || risk !== undefined ? [] : (brief ?? []),
  );
  const clauses = open.map((brief): Text => (/^[\w.]+=\w+$/.test(brief) ? { code: brief } : brief));
  return clauses.length === 0 ? [] : [joinedByCommas(clauses)];
}

/** The messages per day that a design loses, or lets through although it does remove others. */
function countResidual(plan: Plan, { figures, guarantee }: DesignVerdict): readonly Inline[] {
  const [producers, consumers, lost] = [figures.hop1Left, figures.hop2Left, figures.lost].map(
    (id) => amountOf(plan, id ?? '')?.value ?? 0,
  );
  const missed = (producers ?? 0) + (consumers ?? 0);
  const atRisk = missed + (lost ?? 0);
  // Without any protection, the duplicates above are the count.
  if (atRisk === 0 || missed >= (plan.figures.get('duplicates.total')?.value ?? 0) * 0.999) return [];
  const isCertain = lost === 0 && guarantee !== 'separate-store';
  return [isCertain ? ' Applied twice: ' : ' At risk: up to ', { value: atRisk, unit: 'msg/day' }, '.'];
}

/** What a design does not protect against, with the conditions that only a code review can confirm. */
export function listUncovered(plan: Plan, verdict: DesignVerdict): readonly Text[] {
  const risks = verdict.conditions.map(({ risk, holds }) => (holds === true ? undefined : risk));
  const clauses = [verdict.uncovered, ...present(risks)]
    .join('; ')
    .replace('a new key; resends with a new', 'a new key or');
  return [[`${sentenceCase(clauses)}.`, ...countResidual(plan, verdict)]];
}
