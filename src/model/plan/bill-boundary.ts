// Searches for the value of an input at which the bills change the recommendation. No pair of metrics crosses there,
// so each step of the search decides anew.
import type { Design } from '../designs/design.ts';
import { bisect, type Boundary } from '../evaluation/intervals.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import { reconfigure } from '../recommend/decision.ts';
import type { FlipPoint } from '../results/plan.ts';

/** A boundary that is further than this factor from the start is not searched. */
const reach = 256;

interface Search {
  readonly input: InputPath;
  /** A value at which the design is recommended. */
  readonly start: number;
  readonly side: FlipPoint['side'];
  /** How often the last factor of two is halved. Seven times give two digits. */
  readonly halvings: number;
}

export const recommendAt = (profile: Profile, input: InputPath, value: number): Design =>
  reconfigure(profile, { [input]: value }).choice.recommended;

/** The design is recommended at `holds`, and another at `fails`. */
export function findBillBoundary(
  profile: Profile,
  design: Design,
  { input, start, side, halvings }: Search,
): Boundary | undefined {
  const isKept = (value: number): boolean => recommendAt(profile, input, value) === design;
  const factor = side === 'above' ? 2 : 0.5;
  for (let value = start; value < start * reach && value > start / reach; value *= factor)
    if (!isKept(value * factor)) return bisect(isKept, value, value * factor, { steps: halvings });
  return undefined;
}
