// A value that the user states overrides, or hides, the one read from the service's configuration files. This module
// reports the problems that the deployed service has with the hidden value, and that the plan would otherwise miss.
import { evaluateProfile } from '../evaluation/evaluation.ts';
import { pinWindows } from '../evaluation/pinned-windows.ts';
import { printChoice } from '../inputs/index.ts';
import { isDeployed, type Profile, type ResolvedInput } from '../inputs/profile.ts';
import { joinWords } from '../inputs/template.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import { type Finding, levels } from '../results/finding.ts';
import { accepts } from '../rules/accept-entries.ts';
import { findRisk, hiddenRule, isOfRule, summarizeRule } from '../rules/catalogue.ts';
import { createRuleContext, type RuleContext } from '../rules/rule.ts';
import { sanitize } from '../rules/unread-settings.ts';
import { lateDuplicateRules } from '../verdict/delays.ts';
import { diagnose } from './diagnosis.ts';

/** The deployed settings that the user has overridden with a different value. */
const listHidden = ({ inputs }: Profile): readonly ResolvedInput[] =>
  [...inputs.values()].flatMap(({ value, hides }) =>
    hides && isDeployed(hides) && JSON.stringify(hides.value) !== JSON.stringify(value) ? hides : [],
  );

const isHarm = (finding: Finding): boolean =>
  finding.level === 'failure' ||
  (finding.level === 'warning' && (findRisk(finding.rule) !== undefined || isOfRule(finding, ...lateDuplicateRules)));

/**
 * The failures and harmful warnings that appear only when `settings` replace the stated values. The design and the
 * dedup windows stay as planned, and rules listed under `accept` are left out.
 */
export function listHiddenProblems(
  stated: Profile,
  choice: DesignChoice,
  settings = listHidden(stated),
): readonly Finding[] {
  const pinned = pinWindows(stated);
  const revealed = new Map([...pinned.inputs, ...settings.map((input) => [input.path, input] as const)]);
  const [known = [], deployed = []] = [pinned, { ...pinned, inputs: revealed }].map((profile) =>
    diagnose(createRuleContext(profile, evaluateProfile(profile).read, () => choice)),
  );
  const isKnown = ({ rule, level }: Finding): boolean =>
    known.some((each) => each.rule === rule && levels.indexOf(each.level) >= levels.indexOf(level)) ||
    accepts(stated, rule);
  return deployed.filter((finding) => isHarm(finding) && !isKnown(finding));
}

function describeHidden({ path, written, origin }: ResolvedInput, { inputs }: Profile): string {
  const source = origin.kind === 'setting' ? `${origin.setting} (${origin.file}:${origin.line})` : path;
  const verb = origin.kind === 'setting' && origin.isDefault ? 'defaults to' : 'gives';
  return `${path} is stated as ${printChoice(path, String(inputs.get(path)?.written))}, but ${source} ${verb} ${printChoice(path, written)}`;
}

export function reportHidden({ profile, choice }: RuleContext): readonly Finding[] {
  const hidden = listHidden(profile);
  const [problem] = hidden.length === 0 ? [] : listHiddenProblems(profile, choice());
  if (problem === undefined) return [];
  const sufficientCauses = hidden.filter(
    (input) => hidden.length > 1 && listHiddenProblems(profile, choice(), [input]).length > 0,
  );
  const causes = sufficientCauses.length > 0 ? sufficientCauses : hidden;
  const differences = causes.map((input) => describeHidden(input, profile)).join('; ');
  const inputs = causes.map(({ path }) => path);
  return [
    {
      rule: hiddenRule.id,
      level: hiddenRule.level,
      message: sanitize(
        `The plan does not use what is configured: ${differences}. As configured, ${summarizeRule(problem.rule)}.`,
      ),
      advice: `Correct the configuration, and remove the stated ${joinWords(inputs)}. If your value is the deployed one, add ${hiddenRule.id} and a reason under accept in the profile.`,
      figures: [],
      inputs,
      basis: 'stated',
    },
  ];
}
