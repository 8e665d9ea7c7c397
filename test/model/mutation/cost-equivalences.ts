import type { Equivalence } from './judge.ts';

export const costEquivalences: readonly Equivalence[] = [
  {
    figures: /./,
    change: /^either(?<rest>\(.+, (?:0|noneLost)\).*) → (?:total|longest)\k<rest>$/,
    because: 'counts and sizes are never negative',
  },
  {
    figures: /^cost\.usage/,
    change: /^either(?<rest>\(cost\.provisionedIo .+, billing\.free\)) → (?:total|longest)\k<rest>$/,
    because: 'a price is never negative',
  },
  {
    figures: /^cost\.usage/,
    change: /^either\((?<part>cost\.provisionedIo .+), billing\.free\) → either\(\k<part>, cost\.writes\)$/,
    because: 'an instance with its own volume has no write charge',
  },
  {
    figures: /^provision\.vcpus(?:Low|High)$/,
    change: /→ (?:longest\(ifGiven\(provision\.tpcbPerVcpu, 1 |shortest\(ifGiven\(provision\.tpcbPerVcpu, calibrated)/,
    because: 'a calibrated range is within the default range',
  },
  {
    figures: /^provision\.drainIops$/,
    change: /^ifGiven\(provision\.commitsPerSecond, .+ → ifGiven\(provision\.iops, /,
    because: 'the IOPS are known exactly when the commits and the added IOPS are',
  },
  {
    figures: /^cost\.writesQuantity$/,
    change:
      /→ provision\.writesPerSecond \* (?:one(?:Year|Day|Hour|Minute)|usualWindow|assumed\w+|\w+Statement|\w+Flush|busyHostDelay|mongodbRewriteTime|batchedMessageTime) \/ oneRow > 0$/,
    because: 'the condition only asks whether there are writes, and positive factors do not change that',
  },
  {
    figures: /^cost\.writesQuantity$/,
    change: /^either\((?<commits>provision\.commitsPerSecond .+), 0\) → \k<commits>$/,
    because: 'neither zero nor absent commits exceed the full log writes',
  },
  {
    figures: /^cost\.(?:total|provisionedIo)$/,
    change: /^either\(price\.(?:iops|bandwidth|reads), billing\.free\) → (?!price\.\w+$)/,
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
    change: /→ ceil\(.+\) \* billing\.hours > 1$/,
    because: 'the smallest capacity is one unit for a whole month',
  },
];
