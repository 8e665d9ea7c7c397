import { derivedInputs } from '../../src/model/evaluation/derived.ts';
import { inputPaths } from '../../src/model/inputs/index.ts';
import { listKnownFigures, listPublicIds } from '../../src/model/plan/known-figures.ts';
import { ruleCatalogue } from '../../src/model/rules/catalogue.ts';

/** Union types of the ids. They cannot be inferred, because designs and stores compute the ids of their figures. */
export function generateIds(): string {
  const publicIds = listPublicIds();
  return `/** The id of a figure, such as \`inbox.bytes\`. */
export type PublicFigureId =${union(publicIds)};

/** A public id, or that of an intermediate formula. */
export type FigureId = PublicFigureId${union([...listKnownFigures().keys()].filter((id) => !publicIds.includes(id)))};

/** A figure id, an input path or a derived input: anything a formula or finding can refer to. */
export type ValueId = FigureId${union([...inputPaths, ...derivedInputs.keys()])};

/** The id of a rule, such as \`window.not-covered\`. */
export type RuleId =${union(ruleCatalogue.map(({ id }) => id))};`;
}

const union = (ids: readonly string[]): string =>
  [...new Set(ids)]
    .toSorted()
    .map((id) => `\n  | '${id}'`)
    .join('');
