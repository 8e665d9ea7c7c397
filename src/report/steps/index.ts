// The steps that build a design. The summary, the checklist of the design note and the header of `ddl` all print these.
// Each must be safe for a reader who does exactly what it says, and nothing else.
import type { Design, Plan } from '../../model/index.ts';
import { owners } from '../../model/inputs.ts';
import { listConsumerSteps } from './acknowledgement.ts';
import { listCleanupSteps } from './cleanup.ts';
import { listHandlerSteps } from './handler.ts';
import { listKeySteps } from './keys.ts';
import { listRequiredSteps } from './requirements.ts';
import type { Step } from './step.ts';

/** The steps for the selected or the recommended design of a plan, sorted by owner. */
export const listSteps = (plan: Plan, design: Design): readonly Step[] =>
  [listKeySteps, listHandlerSteps, listCleanupSteps, listConsumerSteps, listRequiredSteps]
    .flatMap((list) => list(plan, design))
    .toSorted((one, other) => owners.indexOf(one.owner) - owners.indexOf(other.owner));
