import { compileSheet } from '../../../src/model/formula/compile.ts';
import type { Store } from '../../../src/model/stores/store.ts';
import { listTableFormulas, resolveName, type SizeBasis } from '../../../src/model/tables/scope.ts';
import type { TableSpec } from '../../../src/model/tables/table.ts';
import { type Inputs, read } from '../absence.ts';
import { sampleInputs, unitOfInput } from '../random-inputs.ts';
import { findDerivation } from '../stores/derivations/index.ts';
import { layoutValueOf } from '../stores/random-layouts.ts';
import { deriveTable } from '../tables/derivation.ts';
import { scopes, sheets } from '../tables/scopes.ts';
import { withoutSteps } from '../without-steps.ts';
import { firstOnly, type Subject } from './judge.ts';

const units = new Map(sheets.flatMap(({ sheet }) => sheet.figures).map(({ id, unit }) => [id, unit]));

/** The formulas of the outbox also name its metrics by their ids. */
const scope = (name: string): string => name.replaceAll(/\boutbox\./g, 'table.');

/** Bound names stay free inputs, so a verdict holds for any table that shares the formula. */
function compileTable(table: TableSpec, store: Store, basis: SizeBasis): Subject['sheet'] {
  const formulas = Object.entries(listTableFormulas(table, store, basis))
    .filter(([name]) => !(name.replace('table.', '') in table.bindings))
    .map(([name, formula]) => [name, { ...formula, scope }] as const);
  const sheet = withoutSteps(compileSheet(new Map(formulas), () => true));
  // The page counts repeat the formula of the searched tree. Its name stands for it there, so that it is mutated once.
  const tree = sheet.figures.find(({ id }) => id === 'table.treeBytesPerRow');
  const figures = sheet.figures.map((figure) => {
    const repeatsTree = tree !== undefined && figure.unit === 'page' && tree.reads.length > 1;
    return {
      ...figure,
      expression: scope(repeatsTree ? figure.expression.replace(tree.expression, tree.id) : figure.expression),
    };
  });
  return { ...sheet, figures };
}

/** A dedup table is empty if no message needs it. */
const withoutKeys = (inputs: Inputs): Inputs => ({ ...inputs, 'table.insertsPerSecond': 0, 'table.rows': 0 });

/** Each distinct table formula, in the first scope that has it. */
export function listTableSubjects(): readonly Subject[] {
  const isNew = firstOnly();
  return scopes.flatMap(({ table, store, basis }) => {
    const sheet = compileTable(table, store, basis);
    const mutated = sheet.figures.filter(isNew);
    if (mutated.length === 0) return [];
    const unitOf = (name: string) => units.get(resolveName(table, name)) ?? unitOfInput(resolveName(table, name));
    const drawn = sampleInputs(sheet.inputs, mutated.length > 25 ? 1500 : 400, (name) =>
      layoutValueOf(resolveName(table, name), unitOf(name)),
    );
    const samples = [...drawn, ...drawn.slice(0, 10).map(withoutKeys)];
    const idOf = new Map(sheet.inputs.map((id) => [id.replace('table.', ''), id]));
    const results = sheet.figures.map(({ id }) => [id, id.replace('table.', '')] as const);
    const derive = (inputs: Inputs): Inputs => {
      const metrics = deriveTable((name) => read(inputs, idOf.get(name) ?? name), table.role, {
        basis,
        model: findDerivation(store.id, table.role),
      });
      return Object.fromEntries(results.map(([id, name]) => [id, read(metrics, name)]));
    };
    return [{ name: `${store.id || 'any store'} ${table.role}`, sheet, mutated, unitOfInput: unitOf, samples, derive }];
  });
}
