// Merges the list items ("remarks") that several profiles have in common, for the report of `check`.
import { type FleetFinding, isOfRule, unsuitableRules } from '../../model/index.ts';
import { type Group, groupBy } from '../group-by.ts';
import { type Remark, shorten } from './remarks.ts';

export function listNames(names: readonly string[], most = 3): string {
  const all = [...new Set(names)];
  const shown = all.slice(0, most).map(shorten).join(', ');
  return all.length > most ? `${shown} and ${(all.length - most).toLocaleString('en')} more` : shown;
}

/** Groups `design.unsuitable` with the findings that only give another reason for it. Other findings stay alone. */
export function mergeRestated(findings: readonly FleetFinding[]): readonly Group<FleetFinding>[] {
  const general = findings.find((finding) => isOfRule(finding, 'design.unsuitable'));
  return groupBy(findings, (finding) =>
    findings.indexOf(general?.level === finding.level && unsuitableRules.has(finding.rule) ? general : finding),
  );
}

export const listRules = (findings: readonly FleetFinding[]): string => findings.map(({ rule }) => rule).join(', ');

/** A remark about one profile. Remarks with the same label (`about`) and `key` describe the same issue. */
export interface ProfileRemark extends Remark {
  readonly profile: string;
  readonly key: unknown;
}

/**
 * Merges the remarks of different profiles on the same issue into one, which lists the profiles and has the text of the
 * first.
 * @param named how many profiles the heading above already names; a remark that all of them have lists no profiles
 */
export function mergeRemarks(remarks: readonly ProfileRemark[], named = 0): readonly Remark[] {
  // Number the remarks that have the same profile, label and key, so that they are not merged with each other. Each is
  // about something else, such as another setting.
  const numbered = groupBy(remarks, ({ profile, about, key }) => [profile, about, key]).flatMap((group) =>
    group.map((remark, at) => ({ ...remark, at })),
  );
  return groupBy(numbered, ({ about, key, at }) => [about, key, at]).map((group) => {
    const [{ about, text, profile }] = group;
    return {
      about: group.length === named ? about : `${about} in ${listNames(group.map((each) => each.profile))}`,
      text: group.every((each) => each.text === text) ? text : `${text} (Example: ${profile})`,
    };
  });
}
