import { type Design, usesWindow } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { configuredInbox, type DesignChoice } from '../recommend/choice.ts';
import type { ConcernedDesign, Finding } from '../results/finding.ts';
import { cleanupOf } from '../tables/table.ts';
import { findingOf, type RuleResult, type Rule, type RuleContext } from './rule.ts';

/** The design whose table retains keys for `inbox.window`. It is an alternative if no design in use has such a table. */
export function windowDesignOf(context: RuleContext): Design {
  const choice = context.choice();
  return [choice.selected, choice.recommended].find(usesWindow) ?? configuredInbox(context);
}

export function describeConcern({ stated, recommended }: DesignChoice, design: Design): ConcernedDesign {
  const { key, id, parts, name } = design;
  const otherwise = design === stated?.design ? 'reviewed' : 'alternative';
  return { key, design: id, parts, name, role: design === recommended ? 'recommended' : otherwise };
}

export function concernOf({ concerns }: Pick<Rule, 'concerns'>, context: RuleContext): Design | undefined {
  if (concerns === undefined) return undefined;
  if (concerns === 'design') return context.choice().selected;
  const design = windowDesignOf(context);
  const deletes = design.tables.some(
    (table) => table.role !== 'outbox' && cleanupOf(context.profile, table) === 'delete',
  );
  return concerns === 'window' || deletes ? design : designs.keyedInbox;
}

/** A finding before its triggers and its fix are known. */
export interface Judged extends Finding {
  readonly proposed?: RuleResult['fix'];
  /** The assumed inputs that it rests on, and a sentence that asks for them. */
  readonly assumed?: readonly string[];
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
  const concerns = describeConcern(choice, about);
  if (about === choice.selected) return { ...finding, concerns };
  if (choice.stated?.input === 'design') return undefined;
  // A delete job that the profile describes runs whichever design is selected, as does a design that the rule found in use.
  const isIdle =
    concerns.role === 'alternative' && rule.concerns !== 'deletes' && !(rule.concerns === 'design' && found.about);
  return {
    ...finding,
    concerns,
    ...(isIdle && { level: 'info' }),
    message: `With the ${about.name} (${concerns.role === 'recommended' ? '' : 'not '}recommended): ${finding.message}`,
  };
}
