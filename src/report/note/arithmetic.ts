import {
  keepsExpired,
  listOwnTables,
  measureHeadline,
  measureWith,
  type Plan,
  readHeadline,
  designOf,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { LabelledRow } from '../answer/comparison.ts';
import { leastCount } from '../answer/duplicates.ts';
import type { FullAnswer } from '../answer/index.ts';
import { describeInterruption } from '../answer/interruption.ts';
import { joinSentences, type Section, type Text } from '../content.ts';
import { calculateInLine } from '../explain/one-line.ts';
import { listCauses } from '../sections/duplicates.ts';
import { listOf, paragraph, omitUndefined, sectionOf, toItem } from '../template.ts';
import { calculateSpace } from './space.ts';

const writeLine = (label: string, line: Text | undefined, basis?: string): Text | undefined =>
  line && [`${sentenceCase(label)}: `, line, basis === undefined ? '' : ` ${basis}`].flat();

/**
 * Turns the numbers of a line into plain text. The HTML page would link each to its explanation in the main plan, but
 * the line can come from the plan of another design in the comparison.
 */
const unlink = (line: Text): Text =>
  [line].flat().map((inline) => (typeof inline === 'object' && 'stated' in inline ? inline.stated : inline));

/** A line for each cause with a known rate, and one for a crash if its rate is unknown. */
function calculateDuplicates(plan: Plan): readonly Text[] {
  const crash = describeInterruption(plan);
  return omitUndefined([
    ...listCauses(plan).map(({ words, ids }) => {
      const id = ids.find((each) => (plan.figures.get(each)?.value ?? 0) >= leastCount);
      return id && writeLine(id === ids[0] ? words : `${words}, at worst`, calculateInLine(plan, [id]));
    }),
    crash && crash.mean >= leastCount
      ? writeLine('one crash', calculateInLine({ ...plan, profile: crash.source.profile }, [crash.source.metric]))
      : undefined,
  ]);
}

type SizedRow = Pick<LabelledRow, 'plan' | 'design' | 'label' | 'figures'>;

/** The row to build needs a plan of its own if its batch, and so its size, is not that of the stated design. */
function planAdvisedRow(row: LabelledRow, key: string): SizedRow {
  const { plan, design, figures } = row;
  const isApart = design.key === key && measureHeadline(plan, design).size?.value !== figures.size?.value;
  return isApart ? { ...row, plan: measureWith(row, {}).plan } : row;
}

/** The size of one design in the comparison, from the plan that has that design's window and partition interval. */
function calculateSize({ plan, design, label, figures }: SizedRow): Text | undefined {
  const size = figures.size?.metrics.length === 0 ? measureHeadline(plan, design).size : figures.size;
  if (size === undefined || size.value !== figures.size?.value) return undefined;
  const line = calculateInLine(plan, size.metrics, design.tables);
  return writeLine(label.replace(/^([^:]+): (.*)/, '$2, $1'), line, size.grows ? 'after one year' : size.basis);
}

/**
 * Shows how the duplicates, the size of each design's tables and the space to provision are calculated. It ends with
 * the details of the summary's part "Provision".
 */
export function arithmeticSection(stated: Plan, answer: FullAnswer): Section | undefined {
  const { plan, key, rows, parts, omitted } = answer;
  const [figures, isFixed] = [readHeadline(plan), stated.corrected !== undefined];
  const own = { plan, design: designOf(plan.selected), label: figures.design, figures };
  const shown = rows.length === 0 ? [own] : rows.map((row) => planAdvisedRow(row, key));
  const sized = parts.some(({ topic }) => topic === 'size') ? shown : [];
  const sizes = omitUndefined(sized.map(calculateSize));
  const hasExpired = sized.some((row) => listOwnTables(row.design).some((table) => keepsExpired(row.plan, table)));
  const space = key === plan.selected.key && sizes.length > 0 ? calculateSpace(plan, isFixed) : [];
  const rest = omitted.provision.length === 0 ? [] : [...(isFixed ? ['With the fix:'] : []), ...omitted.provision];
  return sectionOf('Arithmetic', [
    ...listOf(undefined, [...calculateDuplicates(stated), ...sizes, ...space].map(unlink).map(toItem)),
    hasExpired && sizes.length > 0
      ? paragraph(
          'Expired rows are older than the window, but take space until they are removed. A size omits them if they add less than 1%.',
        )
      : undefined,
    rest.length === 0 ? undefined : paragraph(joinSentences(rest)),
  ]);
}
