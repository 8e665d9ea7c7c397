import type { RuleId } from '../../generated/ids.ts';
import type { Finding } from '../results/finding.ts';
import type { Requirement } from '../results/verdict.ts';

/** A requirement before the rules have run. */
export interface Need extends Omit<Requirement, 'rule' | 'level' | 'accepted'> {
  /** The rules that report it if it is broken. By default, any whose finding names one of its inputs. */
  readonly reportedBy?: readonly RuleId[];
  /** The level and the advice of its finding, if no rule reports it. By default, it is a failure, and a warning for a capacity. */
  readonly unreported?: Partial<Pick<Finding, 'level' | 'advice'>>;
  /** The rule of a note or warning that casts enough doubt on it to withhold the tick. */
  readonly doubtedBy?: RuleId;
  /**
   * The requirement is a setup step of a named system or library. It is listed early, because it is easy to overlook.
   */
  readonly isSetup?: true;
}

/**
 * Creates an open requirement: one that nothing in the profile confirms.
 * @param limit the sentence that the summary prints under "Safe if", without a period
 * @param isMinor whether the requirement is much the same for every service, or rarely matters
 */
export const leaveOpen = (
  { id, kind, inputs }: Pick<Need, 'id' | 'kind' | 'inputs'>,
  limit: string,
  isMinor = false,
): Need => ({ id, kind, state: 'open', text: `${limit}.`, inputs, limit, ...(isMinor && { minor: true }) });

/** Like `leaveOpen`, for something that the user must do. The summary prints the instruction as a step. */
export const requireAction = (...open: Parameters<typeof leaveOpen>): Need => ({ ...leaveOpen(...open), action: true });
