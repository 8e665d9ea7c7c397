import { expect, test } from 'vitest';
import { listDifferences, sampleInputs } from '../random-inputs.ts';
import { deriveWith } from '../second-derivation.ts';
import { basisOf, sheets } from '../tables/scopes.ts';
import { findDerivation } from './derivations/index.ts';
import { layoutValueOf } from './random-layouts.ts';

const samples = sampleInputs([...new Set(sheets.flatMap(({ sheet }) => sheet.inputs))], 20, layoutValueOf);

// The mutation tests examine each formula once. This checks that every table connects it to the right numbers.
test.each(sheets)('$name: every table agrees with the second derivation', ({ sheet, store, basis }) => {
  for (const inputs of samples) {
    const derived = deriveWith(inputs, (key, role) => ({
      basis: basisOf(key, basis),
      model: findDerivation(store.id, role),
    }));
    expect(listDifferences(sheet, inputs, derived)).toEqual([]);
  }
});
