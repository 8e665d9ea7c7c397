import type { Sheet, SheetFigure } from '../../src/model/formula/compile.ts';

/** The metrics with their steps written out, since a second derivation has steps of its own. */
export function inlineSteps(figures: readonly SheetFigure[]): readonly SheetFigure[] {
  const steps = new Map<string, string>();
  return figures.flatMap((figure) => {
    const expression = figure.expression.replaceAll(/[a-z][\w.]*/gi, (name) => steps.get(name) ?? name);
    if (!figure.isStep) return { ...figure, expression, reads: figure.reads.filter((name) => !steps.has(name)) };
    steps.set(figure.id, `(${expression})`);
    return [];
  });
}

/** The sheet for reading its formulas. Its positions are those of the original, so it cannot be evaluated. */
export const withoutSteps = ({
  inputs,
  figures,
}: Pick<Sheet, 'inputs' | 'figures'>): Pick<Sheet, 'inputs' | 'figures'> => ({
  inputs,
  figures: inlineSteps(figures),
});
