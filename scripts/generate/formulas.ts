import { parse } from 'mathjs/number';
import { hashStructure, splitExpression } from '../../src/model/formula/shape.ts';
import { unaryVocabulary, vocabulary } from '../../src/model/formula/vocabulary.ts';
import { encodeTree, listReferencedNames, translateAbsence, translateValue } from './translate.ts';
import { listFormulas } from '../../src/model/plan/known-figures.ts';

/** Every shape of formula as a function, so that planning needs neither mathjs nor `eval`. */
export function generateFormulas(): string {
  const expressions = new Set(listFormulas().map(({ expression }) => expression));
  const keys = new Map([...expressions].map(splitExpression).map(({ shape, key }) => [shape, key]));
  if (new Set(keys.values()).size < keys.size) throw new Error('Two formulas have the same hash.');
  // Most formulas share their test of absence with others, and the page has to carry each function.
  const tests: string[] = [];
  const nameTest = (test: string): string =>
    `absence${tests.includes(test) ? tests.indexOf(test) : tests.push(test) - 1}`;
  const entries = [...new Set([...expressions].map((expression) => generateEntry(expression, nameTest)))].join('\n');
  const called = Object.keys({ ...vocabulary, ...unaryVocabulary }).filter((name) => entries.includes(`${name}(`));
  return `import type { Formula } from '../model/formula/formula.ts';
import { unaryVocabulary, vocabulary } from '../model/formula/vocabulary.ts';

const { ${called.join(', ')} } = { ...vocabulary, ...unaryVocabulary };

${tests.map((test, index) => `const absence${index}: Formula['isAbsent'] = ${test};`).join('\n')}

const formula = (compute: Formula['compute'], isAbsent: Formula['isAbsent']): Formula => ({ compute, isAbsent });

export const formulas: Readonly<Record<string, Formula>> = {
${entries}
};`;
}

function generateEntry(expression: string, nameTest: (test: string) => string): string {
  const tree = parse(expression);
  const { shape, key, reads } = splitExpression(expression);
  const names = listReferencedNames(tree);
  // The planner finds the names without a parser, so the parser has to confirm them here.
  if (names.join() !== reads.join()) {
    throw new Error(`${expression} reads ${names.join(', ')}. Each must be a constant or an id with a dot.`);
  }
  const value = translateValue(tree, (name) => `values[at[${reads.indexOf(name)}]!]!`);
  const compute = `(values, ${reads.length === 0 ? '_at' : 'at'}, slot) => { values[slot] = ${value}; }`;
  const isAbsent = absenceFunction(translateAbsence(tree, (name) => `lacks(${reads.indexOf(name)})`));
  return `  // ${shape}
  '${key}': formula(${compute}, ${nameTest(isAbsent)}),`;
}

const absenceFunction = (condition: string | undefined): string =>
  condition === undefined ? '() => false' : `(lacks) => ${condition}`;

/** The tree of every formula, for `explain`. */
export function generateTrees(): string {
  const trees: Record<string, string> = {};
  for (const expression of new Set(listFormulas().map((formula) => formula.expression))) {
    const tree = encodeTree(parse(expression));
    if ((trees[hashStructure(expression)] ??= tree) !== tree) throw new Error('Two formulas have the same hash.');
  }
  return `export const formulaTrees: Readonly<Record<string, string>> = ${JSON.stringify(trees)};`;
}
