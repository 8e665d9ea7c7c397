import { isHarmlessNote, type Finding, type Level, type Plan } from '../../model/index.ts';
import { levels } from '../../model/inputs.ts';
import { printCount } from '../../units/index.ts';
import type { FindingBlock, Inline, Section } from '../content.ts';
import { paragraph, templateText } from '../template.ts';

const levelsWorstFirst = levels.toReversed();

/** The findings of a plan, the most severe first. */
export function findingsSection(plan: Plan): Section {
  const none = paragraph('None.');
  const blocks = plan.findings.map((finding) => findingBlock(plan, finding));
  return { title: 'Findings', blocks: blocks.length === 0 ? [none] : blocks };
}

export function findingBlock(plan: Plan, { level, rule, message, advice, concerns }: Finding): FindingBlock {
  // A note needs no action if its setting does no harm in this plan, or if nobody chose the design that it is about.
  const needsNoAction =
    isHarmlessNote({ rule, level }, plan.profile) || (level === 'info' && concerns?.role === 'alternative');
  const action = needsNoAction ? '' : templateText(advice, plan);
  return { kind: 'finding', level, rule, message: templateText(message, plan), advice: action };
}

export const levelMarks: Readonly<Record<Level, string>> = { failure: '✗', warning: '!', info: 'i' };

/**
 * The symbol of the most severe finding about this metric or input; empty if there are only notes or no findings.
 * Callers prefix a failed check with it, so that the check never looks more severe than its findings.
 */
export function markFor({ findings }: Plan, id: string): readonly Inline[] {
  const level =
    findings.find(({ figures, inputs = [] }) => figures.includes(id) || inputs.includes(id))?.level ?? 'info';
  return level === 'info' ? [] : [{ strong: `${levelMarks[level]} `, tone: level }];
}

const levelNouns: Readonly<Record<Level, string>> = {
  failure: 'failure',
  warning: 'warning',
  info: 'note',
};

/** How many findings there are of each level, in words: `1 failure, 2 warnings`. */
export function findingCounts(plan: Pick<Plan, 'findings'>): string {
  const counts = levelsWorstFirst.flatMap((level) => {
    const count = plan.findings.filter((finding) => finding.level === level).length;
    return count === 0 ? [] : [printCount(count, levelNouns[level])];
  });
  return counts.length === 0 ? 'none' : counts.join(', ');
}
