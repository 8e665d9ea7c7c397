import type { Plan } from '../../model/index.ts';

/** What the guarantee of the design to build rests on, unless the profile confirms it. */
export function describeConditions({ selected }: Plan): string | undefined {
  const open = selected.conditions.flatMap(({ brief, holds }) => (holds === true ? [] : (brief ?? [])));
  return open.length === 0 || !selected.possible ? undefined : `${open.join(', ')}.`;
}
