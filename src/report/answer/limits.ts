import { designOf, type DesignVerdict, hasTable, ignoresDuplicates, type Plan } from '../../model/index.ts';
import { type Inline, joinedByCommas, type Text } from '../content.ts';
import { present, sentenceCase } from '../template.ts';

/** The settings that a design needs, unless the profile confirms them. */
export function listSettings({ conditions }: DesignVerdict): readonly Text[] {
  const clauses = conditions.flatMap(({ setting, holds }) =>
    holds === true || setting === undefined ? [] : { code: setting },
  );
  return clauses.length === 0 ? [] : [joinedByCommas(clauses)];
}

/** The messages per day that a design loses, or lets through although it removes others. */
function countResidual(plan: Plan, { key, figures, guarantee }: DesignVerdict): readonly Inline[] {
  const read = (metric: string | undefined): number => plan.figures.get(metric ?? '')?.value ?? 0;
  const hasClaims = hasTable(designOf({ key }), 'claims');
  const repeated = Math.max(read(figures.hop2Left), hasClaims ? read('claim.repeatedPerDay') : 0);
  const [missed, lost] = [read(figures.hop1Left) + repeated, read(figures.lost)];
  // If a design removes nothing, the duplicates above are its count.
  if (missed + lost === 0 || (lost === 0 && missed === read('duplicates.total') && !hasClaims)) return [];
  const isCertain = lost === 0 && guarantee !== 'separate-store';
  return [isCertain ? ' Applied twice: ' : ' At risk: up to ', { value: missed + lost, unit: 'msg/day' }, '.'];
}

/** What a design does not protect against, with the conditions that only a code review can confirm. */
export function listUncovered(plan: Plan, verdict: DesignVerdict): readonly Text[] {
  // Its headline says that it covers nothing.
  if (ignoresDuplicates(designOf(verdict))) return [];
  const risks = verdict.conditions.map(({ risk, holds }) => (holds === true ? undefined : risk));
  return [[`${sentenceCase([verdict.uncovered, ...present(risks)].join('; '))}.`, ...countResidual(plan, verdict)]];
}
