import type { Condition } from '../results/design.ts';
import { combineCoverage, letsThrough } from './coverage.ts';
import { designFigure } from './design-figures.ts';
import { type Design, type DesignContext, isPossible, type Mechanism, describeRowsAndBytes } from './design.ts';
import { memoizeContext } from './memoize-context.ts';

/**
 * Combines a design with mechanisms, such as an idempotent producer. `when` decides whether the combination is a
 * candidate for a profile. By default it is one if the design is, the conditions of every mechanism can be met, and it
 * misses fewer producer-side duplicates than the design alone or has its `statedPart`.
 */
export function compose(
  key: string,
  design: Design,
  mechanisms: readonly Mechanism[],
  when?: (context: DesignContext) => boolean,
): Design {
  const first = mechanisms.filter(({ comesFirst }) => comesFirst === true);
  const beside = mechanisms.filter(({ comesFirst }) => comesFirst !== true);
  // Describes the producer-side duplicates that remain after the last mechanism.
  const leaves = mechanisms.at(-1)?.leaves;
  const remains = leaves === undefined ? '' : `; it misses ${leaves}`;
  const composed: Design = {
    ...design,
    parts: [...mechanisms.map(({ id }) => id), ...design.parts],
    components: [...mechanisms, design],
    key,
    name: [...first, design, ...beside].map(({ name }) => name).join(' + '),
    summary: [...first, design, ...beside].map(({ summary }) => summary).join(' '),
    passes: mechanisms.reduce(
      (sofar, { passes }) => combineCoverage(sofar, passes ?? letsThrough({})),
      design.passes ?? letsThrough({}),
    ),
    tables: [design, ...beside, ...first].flatMap(({ tables }) => tables),
    otherState: [design, ...mechanisms].flatMap(({ otherState = [] }) => otherState),
    missedResends: 'none',
    uncovered: joinDescriptions([leaves ?? 'none', design.uncovered]),
    conditions: memoizeContext((context) => mergeConditions([design, ...mechanisms], context)),
    crossings: (context) => [design, ...mechanisms].flatMap(({ crossings }) => crossings?.(context) ?? []),
    drawback: (context) => {
      const [rows, bytes, writes] = (['rows', 'bytes', 'writesPerSecond'] as const).map((part) =>
        designFigure(composed, part),
      );
      return context.value(writes ?? '') === undefined || context.value(rows ?? '') === undefined
        ? design.drawback(context)
        : `Stores ${describeRowsAndBytes(context, rows ?? '', bytes ?? '')}, and writes {${writes}}${remains}.`;
    },
    combinesWhen:
      when ??
      ((context) =>
        (design.combinesWhen?.(context) ?? true) &&
        (countMissedResends(composed, context) < countMissedResends(design, context) ||
          mechanisms.some(({ id }) => design.statedPart?.(context.profile) === id)) &&
        mechanisms.every(({ conditions }) => isPossible(conditions(context)))),
  };
  return composed;
}

/**
 * Collects the conditions of all parts, keeping the first of each id. This runs for every Monte Carlo sample, so it
 * uses a loop: `flatMap` takes several times as long.
 */
function mergeConditions(parts: readonly Pick<Design, 'conditions'>[], context: DesignContext): readonly Condition[] {
  const merged: Condition[] = [];
  for (const { conditions } of parts) {
    for (const condition of conditions(context))
      if (!merged.some(({ id }) => id === condition.id)) merged.push(condition);
  }
  return merged;
}

const joinDescriptions = (words: readonly string[]): string =>
  [...new Set(words.filter((text) => text !== 'none'))].join('; ');

const countMissedResends = (design: Design, { value }: DesignContext): number =>
  value(designFigure(design, 'hop1Left')) ?? 0;
