import { expect, test } from 'vitest';
import { drillVerdict } from '../../../src/cli/commands/drill/drill.ts';

test('a drill fails if an effect was applied twice or lost, and prints the command to reproduce it', () => {
  const repeat = 'dedup-planner drill --preset payments-ledger --seed 7';
  const design = { id: 'stored-offsets', appliedTwice: 0, refused: 12, deadLettered: 0, lost: 0 };
  expect(drillVerdict({ design, repeat })).toEqual({ code: 0 });
  for (const harm of [{ appliedTwice: 1 }, { lost: 1 }]) {
    const { code, messages } = drillVerdict({ design: { ...design, ...harm }, repeat });
    expect(code).toBe(1);
    expect(messages?.join('\n')).toContain(repeat);
  }
});
