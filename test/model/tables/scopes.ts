import { allTables } from '../../../src/model/designs/index.ts';
import { sheetWith } from '../../../src/model/evaluation/sheet.ts';
import { modelledStores, unnamedStore } from '../../../src/model/stores/index.ts';
import type { SizeBasis } from '../../../src/model/tables/scope.ts';

/** The inbox cannot take its row size from itself. */
export const basisOf = (key: string, basis: SizeBasis): SizeBasis =>
  key === 'inbox' && basis === 'inbox' ? 'model' : basis;

/** One sheet per store and basis of the row size. Together they have every formula in every table. */
export const sheets = [unnamedStore, ...modelledStores].flatMap((store) =>
  (['stated', 'model', 'inbox'] as const).map((basis) => ({
    name: `${store.id || 'no store'}, row size: ${basis}`,
    store,
    basis,
    sheet: sheetWith(({ key }) => [store, basisOf(key, basis)]),
  })),
);

/** A stated row size comes first, because it is independent of the model and so exposes more mutants. */
export const scopes = sheets.flatMap(({ store, basis }) => allTables.map((table) => ({ table, store, basis })));
