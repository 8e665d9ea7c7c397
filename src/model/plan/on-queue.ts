import { nameDesign } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import { reconfigure } from '../recommend/decision.ts';
import type { QueueAlternative } from '../results/plan.ts';

/** The recommendation for the same workload on a queue; undefined if the profile names its broker or has a queue. */
export function recommendOnQueue(profile: Profile): QueueAlternative | undefined {
  const path = 'source.kind';
  if (choice(profile, path) === 'queue' || profile.systems?.source !== undefined) return undefined;
  const { context, choice: designs } = reconfigure(profile, { [path]: 'queue' });
  const design = designs.recommended;
  const bytes = context.value(designFigure(design, 'bytes'));
  return {
    ...nameDesign(context.profile, design),
    ...(bytes !== undefined && { bytes }),
  };
}
