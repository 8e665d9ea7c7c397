import { parse } from 'mathjs/number';
import { allDeclarations } from '../../src/model/evaluation/sheet.ts';
import { unaryVocabulary, vocabulary } from '../../src/model/formula/vocabulary.ts';
import { namesIn, translateAbsence, translateValue } from './translate.ts';

/** Every formula as a function, so that planning needs neither mathjs nor `eval`. */
export function generateFormulas(): string {
  const declarations = allDeclarations();
  const expressions = new Set(declarations.map(([, { expression }]) => expression));
  const trees = new Map([...expressions].map((expression) => [expression, parse(expression)]));
  const names = [...new Set([...declarations.map(([id]) => id), ...[...trees.values()].flatMap(namesIn)])];
  const slotOf = (name: string): number => names.indexOf(name);
  const entries = [...trees]
    .map(
      ([expression, tree]) => `  ${JSON.stringify(expression)}: {
    reads: [${namesIn(tree).map(slotOf).join(', ')}],
    compute: (values, slot) => { values[slot] = ${translateValue(tree, (name) => `values[${slotOf(name)}]!`)}; },
    isAbsent: ${absenceFunction(translateAbsence(tree, (name) => `absent.has(${slotOf(name)})`))},
  },`,
    )
    .join('\n');
  const called = Object.keys({ ...vocabulary, ...unaryVocabulary }).filter((name) => entries.includes(`${name}(`));
  return `import type { Formula } from '../model/formula/formula.ts';
import { unaryVocabulary, vocabulary } from '../model/formula/vocabulary.ts';

const { ${called.join(', ')} } = { ...vocabulary, ...unaryVocabulary };

export const slotNames: readonly string[] = ${JSON.stringify(names)};

export const formulas: Readonly<Record<string, Formula>> = {
${entries}
};`;
}

const absenceFunction = (condition: string | undefined): string =>
  condition === undefined ? '() => false' : `(absent) => ${condition}`;
