import { expect, it, vi } from 'vitest';
import { keepRecent } from '../../src/units/keep-recent.ts';

it('keeps a result, even undefined, until many others follow', () => {
  const [keep, compute] = [keepRecent<undefined>(), vi.fn(() => undefined)];
  keep('first', compute);
  keep('first', compute);
  expect(compute).toHaveBeenCalledTimes(1);
  for (let index = 0; index < 10_000; index++) keep(String(index), () => undefined);
  keep('first', compute);
  expect(compute).toHaveBeenCalledTimes(2);
});
