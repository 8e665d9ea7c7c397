import { expect, it } from 'vitest';
import { loadProfile, plan, renderText } from '../../../src/index.ts';
import { drawService } from '../../model/soundness/services.ts';
import { countLines, isOrdinary, summaryLines } from './length.ts';

it('the summaries of random services stay within their line limits', () => {
  const lengths = Array.from({ length: 300 }, (_, seed) => drawService(seed).given)
    .flatMap((values) => {
      const planned = plan(loadProfile({ values }), { details: false, trials: false });
      return isOrdinary(planned) ? countLines(renderText(planned, { width: 80 })) : [];
    })
    .toSorted((one, other) => one - other);
  const readAt = (fraction: number) => lengths[Math.floor(fraction * (lengths.length - 1))];
  expect(lengths.length).toBeGreaterThan(100);
  expect(readAt(0.5)).toBeLessThanOrEqual(summaryLines.median);
  expect(readAt(0.9)).toBeLessThanOrEqual(summaryLines.usual);
  expect(readAt(1)).toBeLessThanOrEqual(summaryLines.most);
}, 180_000);
