import type { Equivalence } from './judge.ts';

export const costEquivalences: readonly Equivalence[] = [
  {
    figures: /./,
    change: /^either(?<rest>\(.+, (?:0|noneLost)\).*) → (?:total|longest)\k<rest>$/,
    because: 'counts and sizes are never negative',
  },
  {
    figures: /^cost\.(?:volumeGiB|extraIops)$/,
    change: /→ cost\.existing\.operations(?: > billing\.includedIops)?$/,
    because: 'neither zero nor absent operations exceed the included IOPS',
  },
  {
    figures: /^cost\.total$/,
    change: /^either\(price\.(?:iops|reads), billing\.free\) → /,
    isBroad: true,
    because: 'this price is multiplied by a quantity of zero, so any known price will do',
  },
  {
    figures: /^cost\.total$/,
    change: /cost\.existing\.operations.* > 0 → (?!floor|.*\.write).*cost\.existing\.operations.* > 0$/,
    isBroad: true,
    because: 'the condition only asks whether there are operations, and positive factors do not change that',
  },
  {
    figures: /^cost\.total$/,
    change: /^cost\.monthly → cost\.instance$/,
    because: 'cache nodes have no other charge',
  },
  {
    figures: /Quantity$/,
    change: /→ billing\.dedicated \/ given\(provision\.\w+\)$/,
    because: 'what is given is 1 or absent',
  },
  {
    figures: /^cost\.total$/,
    change: /→ ceil\(.+\) \* billing\.hours > 1$/,
    because: 'the smallest capacity is one unit for a whole month',
  },
];
