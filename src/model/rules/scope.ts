// Decides which design a finding is about ("concerns"), and adjusts findings about a design that is not selected.
import { nameDesign, nameRival, nameSelected } from '../designs/choices.ts';
import { type Design, type DesignContext, usesWindow } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { configuredInbox, type DesignChoice } from '../recommend/choice.ts';
import type { ConcernedDesign, Finding } from '../results/finding.ts';
import { cleanupOf } from '../tables/table.ts';
import { findingOf, type RuleResult, type Rule, type RuleContext } from './rule.ts';

/**
 * The design whose table retains keys for `inbox.window`: the selected or else the recommended one. If neither has such
 * a table, it is the inbox that the `inbox.*` inputs describe.
 */
export const findWindowDesign = (
  { selected, recommended }: Pick<DesignChoice, 'selected' | 'recommended'>,
  getContext: () => DesignContext,
): Design => [selected, recommended].find(usesWindow) ?? configuredInbox(getContext());

export const windowDesignOf = (context: RuleContext): Design => findWindowDesign(context.choice(), () => context);

export function describeConcern({ profile, choice }: RuleContext, design: Design): ConcernedDesign {
  const { stated, recommended } = choice();
  if (design === recommended) return { ...nameDesign(profile, design), role: 'recommended' };
  return design === stated?.design
    ? { ...nameDesign(profile, design, nameSelected(profile, design)), role: 'reviewed' }
    : { ...nameDesign(profile, design, nameRival(design)), role: 'alternative' };
}

/**
 * The design that a rule's findings are about, or undefined for a rule about the workload. A rule about the delete job
 * falls back to the plain inbox if the design with the window has no such job.
 */
export function concernOf({ concerns }: Pick<Rule, 'concerns'>, context: RuleContext): Design | undefined {
  if (concerns === undefined) return undefined;
  if (concerns === 'design') return context.choice().selected;
  const design = windowDesignOf(context);
  const deletes = design.tables.some(
    (table) => table.role !== 'outbox' && cleanupOf(context.profile, table) === 'delete',
  );
  return concerns === 'window' || deletes ? design : designs.keyedInbox;
}

/** The finding of a rule, before the planner determines the inputs that caused it and tests its fix. */
export interface Judged extends Finding {
  /** The fix that the rule suggests, not yet tested. */
  readonly proposed?: RuleResult['fix'];
  /** The assumed inputs that the finding depends on. */
  readonly assumed?: readonly string[];
  /** A sentence that asks the user to set the `assumed` inputs. */
  readonly question?: string;
}

/** Runs a rule and names the design that its finding concerns. A problem of a design that nobody chose is a note. */
export function applyRule(rule: Rule, context: RuleContext): Judged | undefined {
  const found = findingOf(rule, context);
  if (found === undefined) return undefined;
  const { about = concernOf(rule, context), related = [], fix, ...texts } = found;
  const figures = [...(found.figures ?? []), ...related];
  const finding = { rule: rule.id, level: rule.level, ...texts, figures, ...(fix && { proposed: fix }) };
  if (about === undefined) return finding;
  const choice = context.choice();
  const concerns = describeConcern(context, about);
  if (about === choice.selected) return { ...finding, concerns };
  if (choice.stated?.input === 'design') return undefined;
  // A finding about an alternative design becomes a note, with two exceptions. A delete job that the profile describes
  // runs whichever design is selected, and so does a design that the rule itself found in use (`found.about`).
  const isUnusedAlternative =
    concerns.role === 'alternative' && rule.concerns !== 'deletes' && !(rule.concerns === 'design' && found.about);
  return {
    ...finding,
    concerns,
    ...(isUnusedAlternative && { level: 'info' }),
    message: `With the ${about.name} (${concerns.role === 'recommended' ? '' : 'not '}recommended): ${finding.message}`,
  };
}
