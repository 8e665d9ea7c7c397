import { type FleetRow, guarantees, guaranteeWords, type ProtectionSummary } from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import { type Cell, type Section, type TableColumn, noteHidden } from '../content.ts';
import { paragraph } from '../template.ts';
import { markVerdict } from './verdict.ts';

export function describeGuarantee({ guarantee, brokenBy, exceededWindow }: ProtectionSummary): string {
  if (brokenBy !== undefined) return 'broken by a failure';
  return exceededWindow === undefined
    ? guaranteeWords[guarantee]
    : `${guaranteeWords[guarantee]}; misses duplicates after ${printEstimate(exceededWindow, 's')}`;
}

/** Late duplicates come in bursts, so they have no daily rate, and "none" would hide them. */
export function describeAtRisk({ atRisk, exceededWindow }: ProtectionSummary): string {
  if (atRisk === undefined) return 'unknown';
  if (atRisk > 0) return printEstimate(atRisk, 'msg/day');
  return exceededWindow === undefined ? 'none' : 'late duplicates';
}

/** Says that a verdict is about the planner's choice, which follows each edit, and not about what runs. */
export function describeUnpinned({ unpinned = [], selected }: FleetRow): string | undefined {
  if (unpinned.length === 0) return undefined;
  const subject = unpinned.includes('design') ? `the recommended design (${selected?.name})` : 'what the planner chose';
  return `This checks ${subject}, which may not be what you run. Set ${unpinned.join(' and ')} in the profile.`;
}

const columns: readonly TableColumn[] = [
  { head: 'profile', align: 'left' },
  { head: 'at risk', align: 'right' },
  { head: 'guarantee and design', align: 'left', prose: true },
];

/** What each profile protects. If there are too many, those that fail come first, then the weakest. */
export function guaranteesSection(rows: readonly FleetRow[], most: number): Section | undefined {
  const planned = rows.filter(({ protection }) => protection !== undefined);
  if (planned.length === 0) return undefined;
  const weigh = ({ passes, protection }: FleetRow): number =>
    (passes ? 0 : guarantees.length) + guarantees.indexOf(protection?.guarantee ?? 'full');
  const shown = planned.length <= most ? planned : planned.toSorted((a, b) => weigh(b) - weigh(a)).slice(0, most);
  const note = '* The profile does not set design, so this checks the recommended one, which may not be what you run.';
  return {
    title: 'Guarantees',
    blocks: [
      { kind: 'table', columns, rows: shown.flatMap(listCells) },
      ...(shown.some(isRecommended) ? [paragraph(note)] : []),
      ...noteHidden(planned.length - shown.length, 'profiles are not shown'),
    ],
  };
}

const isRecommended = ({ unpinned = [] }: FleetRow): boolean => unpinned.includes('design');

function listCells(row: FleetRow): Cell[][] {
  const { profile, selected, protection } = row;
  if (selected === undefined || protection === undefined) return [];
  const design = isRecommended(row) ? `${selected.name}*` : selected.name;
  return [
    [
      `${markVerdict(row)} ${row.subject ?? profile}`,
      describeAtRisk(protection),
      `${describeGuarantee(protection)} (${design})`,
    ],
  ];
}
