// Lists each problem of a profile once, for the formats that count them.
import { type Fleet, type FleetFinding, type FleetRow } from '../../model/index.ts';
import { joinSentences, plainText } from '../content.ts';
import { listChanged } from './entries.ts';
import { mergeRestated } from './groups.ts';
import { describeFinding } from './remarks.ts';

/** Returns the problems of any row of the fleet. Each is its main finding, whose message includes the fix. */
export function prepareProblems(fleet: Fleet): (row: FleetRow) => readonly FleetFinding[] {
  const introduced = new Map(listChanged(fleet).map(({ row, problems }) => [row, problems]));
  return (row) => {
    const problems = introduced.get(row) ?? [];
    const others = row.findings.filter(
      (finding) => finding.level !== 'info' && !problems.some(({ findings }) => findings.includes(finding)),
    );
    return [
      ...problems.map(({ lead, findings, message, fix, waiver }) => ({
        ...lead,
        refused: findings.some(({ refused }) => refused),
        message: plainText(joinSentences([message, fix, waiver])).trim(),
      })),
      ...mergeRestated(others).map(([lead]) => ({ ...lead, message: describeFinding(lead) })),
    ];
  };
}
