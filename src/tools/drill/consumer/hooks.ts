import type { ClaimEvent } from '../ledger.ts';

/** The callbacks through which a drill adds processing time and faults to the handling of one delivery. */
export interface Hooks {
  /** Sleeps for the simulated processing time. Resolves to false if the handler is to fail. */
  readonly work: () => Promise<boolean>;
  /**
   * The handler awaits this where a crash would do the most harm. It blocks if the drill is about to inject a fault.
   */
  readonly crashPoint: () => Promise<void>;
  /**
   * For a design with claims: whether the crash point is before the effect, where a crash risks a lost message, or
   * after it, where a crash risks a duplicate.
   */
  readonly crashesBeforeEffect: boolean;
  readonly holdsAfterCommit: boolean;
  /** Records what happened to the claim, such as a wait or a takeover, for the drill's results. */
  readonly record: (event: ClaimEvent) => void;
  /** Whether another worker has taken over the expired claim on this message. */
  readonly wasTakenOver: () => Promise<boolean>;
}
