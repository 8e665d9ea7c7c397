import { constants } from '../../../src/model/formula/constants.ts';
import type { Sheet } from '../../../src/model/formula/compile.ts';

/** Finds the names that a formula could have read by mistake. */
export function indexNames(
  { inputs, figures }: Pick<Sheet, 'inputs' | 'figures'>,
  unitOfInput: (name: string) => string,
) {
  const units = new Map<string, string>();
  // Names have the same meaning if they are equal constants, aliases, or the same formula over the same meanings.
  const meanings = new Map<string, string>();
  const firstWith = new Map<string, string>();
  const dependencies = new Map<string, ReadonlySet<string>>();
  const add = (name: string, unit: string, definition: string): void => {
    const meaning = meanings.get(definition) ?? firstWith.get(`${definition} ${unit}`) ?? name;
    firstWith.set(`${definition} ${unit}`, meaning);
    meanings.set(name, meaning);
    units.set(name, unit);
  };
  for (const [name, { value, unit }] of Object.entries(constants))
    if (name !== 'absent') add(name, unit, String(value));
  for (const name of inputs) add(name, unitOfInput(name), name);
  for (const { id, unit, expression, reads } of figures) {
    add(
      id,
      unit,
      expression.replaceAll(/[a-z][\w.]*/g, (name) => meanings.get(name) ?? name),
    );
    dependencies.set(id, new Set(reads.flatMap((name) => [name, ...(dependencies.get(name) ?? [])])));
  }
  const distinct = [...new Set(meanings.values())];
  const byUnit = new Map(
    [...new Set(units.values())].map((unit) => [unit, distinct.filter((name) => units.get(name) === unit)]),
  );
  const unitOf = (name: string): string => units.get(name) ?? '1';
  return {
    unitOf,
    /** One name for each other meaning of the same unit, unless it would make the formula `id` circular. */
    listSubstitutes: (replaced: string, id: string): readonly string[] => {
      const excluded = [meanings.get(replaced), meanings.get(id)];
      return (byUnit.get(unitOf(replaced)) ?? []).filter(
        (name) => !excluded.includes(name) && dependencies.get(name)?.has(id) !== true,
      );
    },
  };
}
