import { type Design, usesWindow } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { configuredInbox, type DesignChoice } from '../recommend/choice.ts';
import type { ConcernedDesign, Finding } from '../results/finding.ts';
import { cleanupOf } from '../tables/table.ts';
import { findingOf, type Rule, type RuleContext } from './rule.ts';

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

/** Runs a rule, names the design that its finding concerns, and sets the level by whether anybody chose that design. */
export function applyRule(rule: Rule, context: RuleContext): Finding | undefined {
  const found = findingOf(rule, context);
  if (found === undefined) return undefined;
  const { about = concernOf(rule, context), related = [], ...texts } = found;
  const finding = { rule: rule.id, level: rule.level, ...texts, figures: [...(found.figures ?? []), ...related] };
  if (about === undefined) return finding;
  const choice = context.choice();
  const isInUse = about === choice.selected;
  const concerns = describeConcern(choice, about);
  if (choice.stated?.input === 'design') return isInUse ? { ...finding, concerns } : undefined;
  return {
    ...finding,
    concerns,
    ...(followsFromDefault(rule, context, isInUse) && { level: 'info' }),
    ...(!isInUse && {
      message: `With the ${about.name} (${concerns.role === 'recommended' ? '' : 'not '}recommended): ${finding.message}`,
    }),
  };
}

/** A default window must not fail a gate. */
function followsFromDefault({ id, concerns }: Rule, { profile, value }: RuleContext, isInUse: boolean): boolean {
  const origin = profile.inputs.get('inbox.window')?.origin.kind;
  // A preset whose effect needs no inbox has a window only to size the comparison.
  const isUnstated = origin === 'default' || (origin === 'preset' && toleratesDuplicates(profile));
  const isDefault = isUnstated && value('window.effective') === profile.inputs.get('inbox.window')?.value;
  if (!isDefault || concerns !== 'window') return false;
  return !isInUse || id === 'window.not-covered' || id === 'window.far-too-long';
}
