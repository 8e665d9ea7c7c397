import { type MathNode, parse } from 'mathjs/number';
import { expect, test } from 'vitest';
import { listReferencedNames, translateValue } from '../../../scripts/generate/translate.ts';
import type { Sheet, SheetFigure } from '../../../src/model/formula/compile.ts';
import { constants } from '../../../src/model/formula/constants.ts';
import { unaryVocabulary, vocabulary } from '../../../src/model/formula/vocabulary.ts';
import type { Inputs } from '../absence.ts';
import { agree } from '../random-inputs.ts';
import { hasUnit } from '../stores/dimension-of.ts';
import { listMutants, placeholder } from './mutants.ts';
import { indexNames } from './substitutes.ts';

/** A change that no input can tell from the formula. */
export interface Equivalence {
  readonly figures: RegExp;
  /** Matches `Mutant.change`. */
  readonly change: RegExp;
  /** The pattern also matches changes that are detected, such as the same text in another part of the formula. */
  readonly isBroad?: true;
  readonly because: string;
}

/** Formulas, and the derivation that has to tell them from their mutants. */
export interface Subject {
  readonly name: string;
  readonly sheet: Pick<Sheet, 'inputs' | 'figures'>;
  readonly mutated: readonly SheetFigure[];
  readonly unitOfInput: (name: string) => string;
  readonly samples: readonly Inputs[];
  readonly derive: (inputs: Inputs) => Inputs;
}

/** Returns a filter that passes each expression of a metric only the first time. */
export function firstOnly(): (figure: SheetFigure) => boolean {
  const seen = new Set<string>();
  return ({ id, expression }) => seen.size < seen.add(`${id} = ${expression}`).size;
}

const functions = { ...vocabulary, ...unaryVocabulary };

/** Mutants have no generated formula, so they are translated here in the same way. */
function compile(tree: MathNode, names: readonly string[]): (columns: readonly Float64Array[], at: number) => number {
  const code = translateValue(tree, (name) => `columns[${names.indexOf(name)}][at]`);
  // oxlint-disable-next-line typescript/no-implied-eval, typescript/no-unsafe-call
  return new Function(...Object.keys(functions), `return (columns, at) => ${code}`)(...Object.values(functions));
}

/** The derived value of each name in each sample. */
function tabulate({ sheet, samples, derive }: Subject): (name: string) => Float64Array {
  const createColumn = (name: string, value = Number.NaN) => ({
    name,
    values: new Float64Array(samples.length).fill(value),
  });
  const inputs = sheet.inputs.map((name) => createColumn(name));
  const figures = sheet.figures.map(({ id }) => createColumn(id));
  for (const [at, sample] of samples.entries()) {
    const derived = derive(sample);
    for (const { name, values } of inputs) values[at] = sample[name] ?? Number.NaN;
    for (const { name, values } of figures) values[at] = derived[name] ?? Number.NaN;
  }
  const fixed = Object.entries(constants).map(([name, { value }]) => createColumn(name, value));
  const columns = new Map([...fixed, ...inputs, ...figures].map(({ name, values }) => [name, values]));
  return (name) => columns.get(name) ?? new Float64Array();
}

function judge(subject: Subject, equivalences: readonly Equivalence[]) {
  const columnOf = tabulate(subject);
  const { unitOf, listSubstitutes } = indexNames(subject.sheet, subject.unitOfInput);
  return subject.mutated.map(({ id, unit, expression }) => {
    const expected = columnOf(id);
    // A sample that exposed one mutant usually exposes the next, so these are tried first.
    const killers: number[] = [];
    const prepare = (tree: MathNode) => {
      const names = listReferencedNames(tree);
      const [evaluate, columns, slot] = [compile(tree, names), names.map(columnOf), names.indexOf(placeholder)];
      const differs = (at: number): boolean => {
        const value = evaluate(columns, at);
        return !Object.is(value, expected[at]) && !agree(value, expected[at] ?? Number.NaN);
      };
      return (substitute: string): boolean => {
        if (slot >= 0) columns[slot] = columnOf(substitute);
        if (killers.some(differs)) return false;
        const killer = expected.findIndex((_, at) => differs(at));
        if (killer >= 0) killers.unshift(killer);
        return killer < 0 && hasUnit(tree, unit, (name) => unitOf(name === placeholder ? substitute : name));
      };
    };
    const applicable = equivalences.filter(({ figures }) => figures.test(id));
    const [surviving, wronglyListed, used] = [new Set<string>(), new Set<string>(), new Set<Equivalence>()];
    for (const mutant of listMutants(expression)) {
      const passes = prepare(mutant.tree);
      for (const name of mutant.replaces === undefined ? [''] : listSubstitutes(mutant.replaces, id)) {
        const survives = passes(name);
        if (!survives && applicable.length === 0) continue;
        const change = mutant.change.replace(placeholder, name);
        const listed = applicable.find((known) => known.change.test(change));
        if (!survives) {
          if (listed !== undefined && !listed.isBroad) wronglyListed.add(change);
        } else if (listed === undefined) surviving.add(change);
        else used.add(listed);
      }
    }
    return { name: subject.name, id, isRight: prepare(parse(expression))(''), surviving, wronglyListed, used };
  });
}

/** Declares the tests: each formula agrees with the derivation and its unit, and each of its mutants does not. */
export function testMutants(subjects: readonly Subject[], equivalences: readonly Equivalence[]): void {
  const verdicts = subjects.flatMap((subject) => judge(subject, equivalences));

  test.each(verdicts)('$name: a change of $id in one place is detected', ({ isRight, surviving, wronglyListed }) => {
    expect(isRight, 'the formula itself must pass, or every mutant would count as detected').toBe(true);
    expect([...surviving], 'no comparison tells these from the formula').toEqual([]);
    expect([...wronglyListed], 'these are listed as equivalent and are not').toEqual([]);
  });

  test('every listed equivalence still occurs', () => {
    expect(equivalences.filter((equivalence) => !verdicts.some(({ used }) => used.has(equivalence)))).toEqual([]);
  });
}
