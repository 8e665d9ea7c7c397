import { expect, it } from 'vitest';
import { findKnownFigure, listKnownFigures } from '../../../src/model/plan/known-figures.ts';

it('a search for one metric finds the declaration that the list of all has', () => {
  for (const [id, figure] of listKnownFigures()) expect([id, findKnownFigure(id)]).toEqual([id, figure]);
});

it.each(['inbox.nothing', 'design.nothing', 'constructor', ''])('"%s" is no metric', (id) => {
  expect(findKnownFigure(id)).toBeUndefined();
});
