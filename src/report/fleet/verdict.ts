import type { Fleet, FleetRow, Level } from '../../model/index.ts';

/** `2 passed (1 with warnings), 1 failed, 1 invalid`. It follows the exit code, so no format can contradict another. */
export function countVerdicts({ rows, totals }: Fleet): string {
  const { profiles, passing, statuses } = totals;
  const warned = rows.filter(({ passes, status }) => passes && status !== 'ok').length;
  const counts: readonly (readonly [count: number, words: string])[] = [
    [passing, warned === 0 ? 'passed' : `passed (${warned.toLocaleString('en')} with warnings)`],
    [profiles - passing - statuses.error, 'failed'],
    [statuses.error, 'invalid'],
  ];
  const parts = counts.flatMap(([count, words]) => (count === 0 ? [] : `${count.toLocaleString('en')} ${words}`));
  return parts.join(', ') || 'none';
}

export function describeVerdict(fleet: Fleet): string {
  const { profiles } = fleet.totals;
  return `${profiles.toLocaleString('en')} ${profiles === 1 ? 'profile' : 'profiles'} checked: ${countVerdicts(fleet)}`;
}

/** An arrow marks a profile that passes without a guarantee: its finding is accepted, or its design leaves duplicates. */
export function markVerdict({ passes, status, safe, protection }: FleetRow): string {
  if (!passes) return '✗';
  if (status !== 'ok') return '!';
  // The summary ticks the advice to rewrite an effect, whereas a check is about what runs.
  return safe === false || protection?.guarantee === 'none' ? '→' : '✓';
}

/** The level of an annotation: a failure if and only if it fails the run, whatever `--fail-on` is. */
export function gradeResult({ level, refused }: { readonly level: Level; readonly refused: boolean }): Level {
  if (refused) return 'failure';
  return level === 'failure' ? 'warning' : level;
}
