import { sheetFor } from '../evaluation/sheet.ts';
import { listInputsBehind } from '../evaluation/input-values.ts';
import { isInputPath } from '../inputs/ids.ts';
import { applies, isOpen, type Profile } from '../inputs/profile.ts';
import { listPlaceholders } from '../inputs/template.ts';
import { watchInputs } from '../inputs/watched-inputs.ts';
import type { Finding } from '../results/finding.ts';
import { type Rule, type RuleContext, runRule } from '../rules/rule.ts';

/** Returns the inputs that a rule asks for when it runs, in that order, whether they are set or not. */
function listReads(rule: Rule, context: RuleContext): readonly string[] {
  const paths = new Set<string>();
  const profile = watchInputs(context.profile, (path) => {
    if (path !== undefined) paths.add(path);
  });
  runRule(rule, { ...context, profile });
  return [...paths];
}

/** These select a rule, but changing them is never its fix. */
const circumstances: ReadonlySet<string> = new Set(['effect.harm', 'effect.kind', 'source.kind']);

const selectGiven = (profile: Profile, paths: readonly string[]): readonly string[] =>
  [...new Set(paths)].filter(
    (path) => isInputPath(path) && !isOpen(profile, path) && applies(profile, path) && !circumstances.has(path),
  );

/**
 * The inputs that trigger a finding: those that its rule names, or else the given ones that the rule proposes to
 * change, that its text names, that it read, and that its metrics depend on.
 */
export function listTriggers(
  finding: Finding,
  proposed: readonly string[],
  rule: Rule,
  context: RuleContext,
): readonly string[] {
  const { profile } = context;
  if (finding.inputs !== undefined) return finding.inputs;
  const named = listPlaceholders(finding.message);
  const read = listReads(rule, context);
  const behind = listInputsBehind(sheetFor(profile).figures, [...finding.figures, ...named]);
  const given = selectGiven(profile, [...proposed, ...named, ...read, ...behind]);
  return given.length > 0 ? given : [...new Set([...named, ...read, ...behind])].filter(isInputPath).slice(0, 1);
}
