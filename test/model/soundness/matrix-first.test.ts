import { expect, it } from 'vitest';
import { allDesigns } from '../../../src/model/designs/index.ts';
import { healthy, neverSelected } from './healthy.ts';
import { testMatrix } from './matrix.ts';

it('every design has a healthy service, or a reason to have none', () => {
  expect([...Object.keys(healthy), ...neverSelected].toSorted()).toEqual(allDesigns.map(({ key }) => key).toSorted());
});

testMatrix(0);
