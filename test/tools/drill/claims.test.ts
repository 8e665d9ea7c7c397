import { expect, test } from 'vitest';
import { drillVerdict } from '../../../src/cli/commands/drill/drill.ts';

const claims = { waited: 0, takenOver: 2, planned: 2, interrupted: 2, fenced: 0, unfenced: 0 };
const design = { id: 'claim', appliedTwice: 2, refused: 0, deadLettered: 0, lost: 0, claims };

test.each([
  ['only interrupted effects are repeated', {}, 0],
  ['another effect is repeated', { appliedTwice: 3 }, 1],
  ['a message is lost', { lost: 1 }, 1],
  ['a stalled worker changes a claim', { claims: { ...claims, unfenced: 1 } }, 1],
])('the exit code of a drill of claimed keys if %s', (_, change, code) => {
  expect(drillVerdict({ design: { ...design, ...change }, repeat: '' }).code).toBe(code);
});
