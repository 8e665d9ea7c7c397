import { expect, test } from 'vitest';
import { designs } from '../../../src/model/designs/index.ts';
import { type Design, describeRowsAndBytes } from '../../../src/model/designs/design.ts';
import { designFigure } from '../../../src/model/designs/design-figures.ts';
import type { DesignPart } from '../../../src/model/results/design.ts';
import { judgeDesigns } from '../../../src/model/recommend/verdicts.ts';
import { profileOf } from '../given.ts';

/** The order of the keyed inbox with and without partitions when they have these numbers, and all else is equal. */
function order(plain: Partial<Record<DesignPart, number>>, dropped: Partial<Record<DesignPart, number>>): string[] {
  const numbers = new Map<string, number>(
    (
      [
        [designs.keyedInbox, plain],
        [designs.keyedInboxPartitioned, dropped],
      ] as const
    ).flatMap(([design, parts]: readonly [Design, typeof plain]) =>
      Object.entries(parts).map(([part, value]) => [`design.${design.key}.${part}`, value] as const),
    ),
  );
  const context = { profile: profileOf({}), value: (id: string) => numbers.get(id), assumed: [] };
  const candidates = [designs.keyedInbox, designs.keyedInboxPartitioned];
  return judgeDesigns(context, candidates, designs.storedPosition).map(({ name }) => name);
}

const { name: plain } = designs.keyedInbox;
const { name: dropped } = designs.keyedInboxPartitioned;

test('of designs that miss the same duplicates, the smaller ranks first; rows count only if bytes are equal', () => {
  expect(order({ bytes: 2, rows: 1 }, { bytes: 1, rows: 2 })).toEqual([dropped, plain]);
  expect(order({ bytes: 1, rows: 2 }, { bytes: 2, rows: 1 })).toEqual([plain, dropped]);
  expect(order({ bytes: 1, rows: 2 }, { bytes: 1, rows: 1 })).toEqual([dropped, plain]);
  expect(order({ bytes: 1, rows: 1, writesPerSecond: 2 }, { bytes: 1, rows: 1, writesPerSecond: 1 })).toEqual([
    dropped,
    plain,
  ]);
});

test('a size is given in rows, followed by bytes if they are known', () => {
  const context = { profile: profileOf({}), assumed: [] };
  const [rows, bytes] = [designFigure(designs.keyedInbox, 'rows'), designFigure(designs.keyedInbox, 'bytes')];
  expect(describeRowsAndBytes({ ...context, value: () => 1 }, rows, bytes)).toBe(`{${rows}} ({${bytes}})`);
  expect(describeRowsAndBytes({ ...context, value: () => undefined }, rows, bytes)).toBe(`{${rows}}`);
});
