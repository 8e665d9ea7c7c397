import { omitOutbox, type Plan, designOf } from '../../model/index.ts';
import { qualifyTitle } from '../answer/after-fix.ts';
import type { FullAnswer } from '../answer/index.ts';
import { type ListItem, plainText, type Section, type Text } from '../content.ts';
import { listAlternatives } from '../sections/recommendation.ts';
import { compareEqualWindows } from '../sections/row-details.ts';
import { listOf, paragraph, omitUndefined, sectionOf, templateText, toItem } from '../template.ts';
import { arithmeticSection } from './arithmetic.ts';
import { rivalSection } from './rival.ts';
import { listThresholds } from './thresholds.ts';

/**
 * Lists the rejected designs that the summary does not already explain. Its "Why" paragraph explains the main design
 * and its rival, and its comparison table explains the rows that were rejected for missing duplicates.
 */
function listUndiscussed({ plan, key, rival, comparison, rows, parts, omitted }: FullAnswer): readonly ListItem[] {
  const why = parts.flatMap((part) => (part.kind === 'line' && part.topic === 'why' ? part.sentences : []));
  const isInWhy = (reason: string): boolean =>
    [...why, ...omitted.why].some((text) => plainText(text).includes(plainText(templateText(reason, plan))));
  const discussed = plan.designs
    .filter(
      (each) =>
        each.key === key ||
        each.key === rival?.design.key ||
        (each.rejection !== undefined && isInWhy(each.rejection.reason)) ||
        (each.rejection?.step === 'correct' && rows.length > 1 && rows.some(({ design }) => design === designOf(each))),
    )
    .map((each) => omitOutbox(plan, each));
  const others = { ...plan, designs: plan.designs.filter((each) => !discussed.includes(omitOutbox(plan, each))) };
  return listAlternatives(others, comparison).map(({ text }) => toItem(text));
}

/**
 * The sections that follow the summary in the Markdown design note: the strongest rival, arithmetic, alternatives, thresholds and further
 * assumptions. `stated` is the plan without fixes.
 */
export function listSupplements(stated: Plan, answer: FullAnswer): readonly Section[] {
  const { plan, comparison, omitted } = answer;
  const list = (title: string, texts: readonly Text[]): Section | undefined =>
    sectionOf(title, listOf(undefined, texts.map(toItem)));
  return omitUndefined([
    rivalSection(answer),
    arithmeticSection(stated, answer),
    sectionOf(qualifyTitle('Other alternatives', stated, plan), [
      ...omitUndefined([...omitted.why, compareEqualWindows(stated, comparison)]).map(paragraph),
      ...listOf(undefined, listUndiscussed(answer)),
    ]),
    list(qualifyTitle('Thresholds', stated, plan), listThresholds(plan)),
    list('Other assumptions', omitted.conditions),
  ]);
}
