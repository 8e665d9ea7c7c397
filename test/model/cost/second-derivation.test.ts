import { expect, test } from 'vitest';
import { read } from '../absence.ts';
import { evaluatedBy, listDifferences, sampleInputs } from '../random-inputs.ts';
import { deriveWith } from '../second-derivation.ts';
import { findDerivation } from '../stores/derivations/index.ts';
import { layoutValueOf } from '../stores/random-layouts.ts';
import { idIn } from '../tables/derived-tables.ts';
import { sheets } from '../tables/scopes.ts';
import { deriveBill } from './bill-derivation.ts';
import { deriveDemand } from './demand-derivation.ts';
import { deriveLoad } from './load-derivation.ts';
import { demandSamples, loadSamples, usages } from './random-usage.ts';
import { bills, demands, loads } from './worksheets.ts';

test.each(demands)('$name: provisioning agrees with the second derivation', ({ sheet, keys, medium }) => {
  expect(demandSamples.flatMap((inputs) => listDifferences(sheet, inputs, deriveDemand(inputs, keys, medium)))).toEqual(
    [],
  );
});

test.each(loads)('$name agrees with the second derivation', ({ sheet, keys, store }) => {
  expect(
    loadSamples.slice(0, 50).flatMap((inputs) => listDifferences(sheet, inputs, deriveLoad(inputs, keys, store))),
  ).toEqual([]);
});

const databases = sheets.filter(({ store, basis }) => store.load !== undefined && basis === 'model');

test.each(databases)('$name: a table on a machine has the load of that cache', ({ sheet, store }) => {
  for (const inputs of sampleInputs(sheet.inputs, 5, layoutValueOf)) {
    const derived = deriveWith(inputs, (_, role) => ({ basis: 'model', model: findDerivation(store.id, role) }));
    for (const { keys, onMachine } of loads.filter((load) => load.store === store)) {
      const table = keys.find((key) => key !== 'offsetsTable') ?? '';
      const cache = idIn(table, 'cacheBytes');
      const known = {
        ...evaluatedBy(sheet, inputs),
        ...inputs,
        ...derived,
        'provision.cacheBytes': read(inputs, cache),
      };
      const expected = Object.fromEntries(
        onMachine.figures.map(({ id }) => [id, read(derived, idIn(table, id.replace('provision.table.', '')))]),
      );
      expect(listDifferences(onMachine, known, expected)).toEqual([]);
      // The values above would also agree if a formula still read those of the existing database.
      const replaced = onMachine.figures.map(({ id }) => idIn(table, id.replace('provision.table.', '')));
      expect(onMachine.inputs.filter((name) => name === cache || replaced.includes(name))).toEqual([]);
    }
  }
});

test.each(bills)('$name: the bill agrees with the second derivation', ({ sheet, name }) => {
  expect(usages.slice(0, 200).flatMap((inputs) => listDifferences(sheet, inputs, deriveBill(inputs, name)))).toEqual(
    [],
  );
});
