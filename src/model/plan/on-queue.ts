import { designFigure } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import { nameDesign } from '../recommend/candidates.ts';
import { decide } from '../recommend/decide.ts';
import type { QueueAlternative } from '../results/plan.ts';

/** The recommendation for the same workload on a queue; undefined if the profile names its broker or has a queue. */
export function recommendOnQueue(profile: Profile): QueueAlternative | undefined {
  const path = 'source.kind';
  if (choice(profile, path) === 'queue' || profile.systems?.source !== undefined) return undefined;
  const inputs = new Map(profile.inputs).set(path, {
    path,
    value: 'queue',
    written: 'queue',
    origin: { kind: 'program' },
  });
  const context = contextOf({ ...profile, inputs });
  const design = decide(context);
  const bytes = context.value(designFigure(design, 'bytes'));
  const writesPerSecond = context.value(designFigure(design, 'writesPerSecond'));
  return {
    ...nameDesign(context.profile, design),
    ...(bytes !== undefined && { bytes }),
    ...(writesPerSecond !== undefined && { writesPerSecond }),
  };
}
