import { type FleetRow, guaranteeWords, type ProtectionSummary } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { nameKey } from '../../profile/input-names.ts';
import { printEstimate } from '../../units/index.ts';
import { type Block } from '../content.ts';
import { paragraph } from '../template.ts';
import { listNames, type ProfileRemark } from './groups.ts';

export function describeGuarantee({ guarantee, brokenBy, exceededWindow }: ProtectionSummary): string {
  if (brokenBy !== undefined) return 'broken by a failure';
  if (exceededWindow === undefined) return guaranteeWords[guarantee];
  const late = `misses duplicates after ${printEstimate(exceededWindow, 's')}`;
  return guarantee === 'partial' ? late : `${guaranteeWords[guarantee]}; ${late}`;
}

/** Late duplicates come in bursts, so they have no daily rate. */
export function describeAtRisk({ atRisk, exceededWindow }: ProtectionSummary): string {
  if (atRisk === undefined) return exceededWindow === undefined ? 'unknown' : 'late duplicates';
  return atRisk > 0 ? printEstimate(atRisk, 'msg/day') : 'none';
}

/**
 * A note for a profile that leaves inputs such as `design` to the planner (`unpinned`). The planner chooses them again
 * after every edit, so the verdict may not describe the deployed service.
 */
export function describeUnpinned({ unpinned = [], printed }: FleetRow): string | undefined {
  if (unpinned.length === 0) return undefined;
  const subject = unpinned.includes('design') ? `the recommended design (${printed?.name})` : 'what the planner chose';
  return `This checks ${subject}, which may not be what you run. Set ${unpinned.map((path) => nameKey(path)).join(' and ')} in the profile.`;
}

/** A full guarantee is the usual case and needs no remark. Nor does a profile whose failure is reported. */
export function remarkOnGuarantee({
  profile,
  subject = profile,
  protection,
  findings,
}: FleetRow): readonly ProfileRemark[] {
  if (protection === undefined || findings.some(({ level }) => level === 'failure')) return [];
  if (protection.guarantee === 'full' && !protection.atRisk) return [];
  const key = describeGuarantee(protection);
  const risk = protection.atRisk ? ` At risk: ${describeAtRisk(protection)}.` : '';
  return [{ profile: subject, key, about: 'Guarantee', text: `${sentenceCase(key)}.${risk}` }];
}

export function noteRecommended(rows: readonly FleetRow[]): readonly Block[] {
  const names = rows.flatMap(({ profile, unpinned = [] }) => (unpinned.includes('design') ? profile : []));
  const note = `No design is set in ${listNames(names)}, so the recommended one was checked, which may not be what you run.`;
  return names.length === 0 ? [] : [paragraph(note)];
}
