import { hasTable, type Plan, readHeadline } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { labelRow } from '../answer/comparison.ts';
import { leastCount } from '../answer/duplicates.ts';
import type { FullAnswer } from '../answer/index.ts';
import { describeInterruption } from '../answer/interruption.ts';
import type { Text } from '../content.ts';
import { calculateInLine } from '../explain/one-line.ts';
import { listCauses } from '../sections/duplicates.ts';
import { present } from '../template.ts';

function writeLine(label: string, plan: Plan, metrics: readonly string[] = [], basis?: string): Text | undefined {
  const line = calculateInLine(plan, metrics);
  return line && [`${sentenceCase(label)}: `, ...line, basis === undefined ? '' : ` ${basis}`];
}

/** A line for each cause with a known rate, and one for a crash if its rate is unknown. */
export function calculateDuplicates(plan: Plan): readonly Text[] {
  const crash = describeInterruption(plan);
  return present([
    ...listCauses(plan).map(({ words, ids }) => {
      const id = ids.find((each) => (plan.figures.get(each)?.value ?? 0) >= leastCount);
      return id && writeLine(id === ids[0] ? words : `${words}, at worst`, plan, [id]);
    }),
    crash && crash.mean >= leastCount
      ? writeLine('one crash', { ...plan, profile: crash.source.profile }, [crash.source.metric])
      : undefined,
  ]);
}

/** A line for the inbox of the comparison, and one for the design to build. */
export function calculateSizes({ plan, comparison: { rows, advised } }: FullAnswer): readonly Text[] {
  const inbox = rows.find(({ design, isFixed }) => hasTable(design, 'keys') && isFixed === advised?.isFixed);
  const sized = [...new Set(present([inbox, advised]))].map((row) => ({ ...row.figures, design: labelRow(row) }));
  return present(
    (advised ? sized : [readHeadline(plan)]).map(({ design, size }) =>
      writeLine(design, plan, size?.metrics, size?.grows ? 'after one year' : size?.basis),
    ),
  );
}
