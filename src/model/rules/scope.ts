import type { Design } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { usesWindow } from '../designs/key-table.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { configuredInbox, type DesignChoice } from '../recommend/choice.ts';
import type { ConcernedDesign, Finding } from '../results/finding.ts';
import { findingOf, type Rule, type RuleContext } from './rule.ts';

/** Rules whose result follows from the length of the inbox window. */
const aboutWindow: ReadonlySet<string> = new Set([
  'window.not-covered',
  'window.no-horizon',
  'window.far-too-long',
  'window.count-limit-first',
  'window.retention-first',
  'window.eviction-first',
  'window.partition-far-longer',
  'inbox.disk-fills-first',
  'inbox.refuses-writes',
  'store.exceeds-memory',
  'store.index-exceeds-memory',
  'store.expiry-lag',
]);

/** The user's design if there is one, otherwise the recommended one. */
export const designInUse = ({ stated, recommended }: DesignChoice): Design => stated?.design ?? recommended;

/** The design whose table retains keys for `inbox.window`. It is an alternative if no design in use has such a table. */
export function windowDesignOf(context: RuleContext): Design {
  const choice = context.choice();
  return [designInUse(choice), choice.recommended].find(usesWindow) ?? configuredInbox(context);
}

export function describeConcern({ stated, recommended }: DesignChoice, design: Design): ConcernedDesign {
  const { id, parts, name } = design;
  const otherwise = design === stated?.design ? 'reviewed' : 'alternative';
  return { design: id, parts, name, role: design === recommended ? 'recommended' : otherwise };
}

function concernOf(rule: string, context: RuleContext): Design | undefined {
  if (rule.startsWith('cleanup.')) return designs.keyedInbox;
  if (aboutWindow.has(rule)) return windowDesignOf(context);
  return /^(?:reliance|design|position)\./.test(rule) ? designInUse(context.choice()) : undefined;
}

/** Runs a rule, names the design that its finding concerns, and sets the level by whether anybody chose that design. */
export function applyRule(rule: Rule, context: RuleContext): Finding | undefined {
  const found = findingOf(rule, context);
  if (found === undefined) return undefined;
  const { about = concernOf(rule.id, context), ...texts } = found;
  const finding = { rule: rule.id, level: rule.level, ...texts };
  if (about === undefined) return finding;
  const choice = context.choice();
  const isInUse = about === designInUse(choice);
  const concerns = describeConcern(choice, about);
  if (choice.stated?.input === 'design') return isInUse ? { ...finding, concerns } : undefined;
  return {
    ...finding,
    concerns,
    ...(followsFromDefault(rule.id, context, isInUse) && { level: 'info' }),
    ...(!isInUse && {
      message: `With the ${about.name} (${concerns.role === 'recommended' ? '' : 'not '}recommended): ${finding.message}`,
    }),
  };
}

/** A window that nobody stated must not fail a gate. */
function followsFromDefault(rule: string, { profile, value }: RuleContext, isInUse: boolean): boolean {
  const origin = profile.inputs.get('inbox.window')?.origin.kind;
  // A preset whose effect needs no inbox has a window only to size the comparison.
  const isUnstated = origin === 'default' || (origin === 'preset' && toleratesDuplicates(profile));
  const isDefault = isUnstated && value('window.effective') === profile.inputs.get('inbox.window')?.value;
  if (!isDefault || !aboutWindow.has(rule)) return false;
  return !isInUse || rule === 'window.not-covered' || rule === 'window.far-too-long';
}
