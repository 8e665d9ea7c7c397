import type { DrillCrash } from './document.ts';

/** Whether one fault, or all together, did something that the design must prevent. */
export const hasFailed = ({
  appliedTwice,
  lost,
  claims,
}: Pick<DrillCrash, 'appliedTwice' | 'lost' | 'claims'>): boolean =>
  appliedTwice > (claims?.interrupted ?? 0) || lost > 0 || (claims?.unfenced ?? 0) > 0;
