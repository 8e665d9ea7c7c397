import type { ClaimEvent } from '../ledger.ts';

/** What a lane does while one of its deliveries is applied. */
export interface Hooks {
  /** Takes the processing time. False if the handler failed. */
  readonly work: () => Promise<boolean>;
  /** Awaited where a fault does the most harm. */
  readonly crashPoint: () => Promise<void>;
  /** Under a claim, a crash before the effect risks a loss, and one after it a duplicate. */
  readonly crashesBeforeEffect: boolean;
  readonly record: (event: ClaimEvent) => void;
  readonly wasTakenOver: () => Promise<boolean>;
}
