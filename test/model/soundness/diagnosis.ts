import type { Finding, Plan } from '../../../src/index.ts';
import { toValues } from '../../../src/model/capacity/cure.ts';
import { plan } from '../../../src/model/index.ts';
import { restate } from '../../../src/model/recommend/restate.ts';
import type { Values } from '../../../src/model/inputs/profile.ts';
import type { Property } from './properties.ts';

const levels = ['info', 'warning', 'failure'];

const planWith = ({ profile }: Plan, values: Values): Plan =>
  plan(restate(profile, values), { comparison: false, unused: false });

/** The duplicates per day that a finding names, in its fix or else in its metrics. */
function countDuplicates({ fix, figures }: Finding, planned: Plan): number {
  if (fix?.duplicates !== undefined) return fix.duplicates.before ?? Infinity;
  const counts = figures.flatMap((id) => planned.figures.get(id) ?? []);
  const isCount = ({ id, unit }: (typeof counts)[number]) =>
    unit === 'msg/day' && (id.startsWith('duplicates.') || id.startsWith('loss.atMostOnce'));
  return Math.max(0, ...counts.filter(isCount).map(({ value }) => value));
}

const areRanked: Property = ({ planned }) => {
  const ranked = planned.findings.filter(({ level }) => level !== 'info');
  const pairs = ranked.flatMap((first, index) => {
    const second = ranked[index + 1];
    return second?.level === first.level ? [[first, second] as const] : [];
  });
  if (pairs.length === 0) return undefined;
  return pairs.map(([first, second]) => {
    const isInOrder =
      first.basis === second.basis
        ? countDuplicates(first, planned) >= countDuplicates(second, planned)
        : first.basis === 'stated';
    return !isInOrder && `${first.rule} precedes ${second.rule}`;
  });
};

const fixesWork: Property = ({ planned }) => {
  const fixed = planned.findings.filter(({ fix }) => fix !== undefined);
  if (fixed.length === 0) return undefined;
  return fixed.flatMap(({ rule, level, fix }) =>
    (fix?.options ?? []).map((option) => {
      const after = planWith(planned, toValues(option)).findings.find((each) => each.rule === rule);
      const remains = levels.indexOf(after?.level ?? 'info') >= levels.indexOf(level);
      return remains && `${rule} remains after ${JSON.stringify(toValues(option))}`;
    }),
  );
};

const countProblems = ({ findings }: Plan): number => findings.filter(({ level }) => level !== 'info').length;

const shardsAreNeeded: Property = ({ planned }) => {
  const shards = planned.decisions.find(({ input }) => input === 'provision.shards')?.value;
  if (typeof shards !== 'number') return undefined;
  const batch = planned.profile.inputs.get('inbox.messagesPerTransaction')?.value;
  const [enough, halved] = [shards, shards / 2].map((count) =>
    countProblems(planWith(planned, { 'provision.shards': count, 'inbox.messagesPerTransaction': batch })),
  );
  return [(halved ?? 0) <= (enough ?? 0) && `${shards / 2} shards have no more problems than ${shards}`];
};

export const diagnosisProperties: Readonly<Record<string, Property>> = {
  'within a level, stated inputs come first, and then the most duplicates': areRanked,
  'every fix clears or lowers its finding': fixesWork,
  'half the chosen shards exceed a check': shardsAreNeeded,
};
