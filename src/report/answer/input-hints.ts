import type { Plan } from '../../model/index.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import type { Profile } from '../../model/inputs.ts';
import { nameFlagOrKey, printArgument, writeArguments } from '../../profile/input-names.ts';
import { joinWithCommas, type Text } from '../content.ts';
import { templateText } from '../template.ts';

/** A template, followed by the inputs that settle it. */
export function withInputs(plan: Plan, template: string, inputs: readonly string[]): Text {
  const names = [...new Set(inputs)].map((input) => ({ code: nameFlagOrKey(input, plan.profile) }));
  return [templateText(template, plan), names.length === 0 ? [] : [' (', ...joinWithCommas(names), ')']].flat();
}

export const hasFlag = ({ profile }: Plan, input: string): boolean => nameFlagOrKey(input, profile) !== input;

/** The same for a summary, whose reader knows no dotted names. */
export const withFlags = (plan: Plan, template: string, inputs: readonly string[]): Text =>
  withInputs(
    plan,
    template,
    inputs.filter((input) => hasFlag(plan, input)),
  );

export const endSentence = (text: Text): Text => [text, '.'].flat();

/** The arguments that set an input. The name that a library has for it is preferred, unless the user typed `--window`. */
export function writeFlag(input: string, value: unknown, profile: Profile, typed?: string): string {
  const text = printArgument(input, value);
  const setting = typed === '--window' ? undefined : profile.library?.settings?.[input];
  if (setting !== undefined && setting.means === undefined) return `--set ${setting.name}=${quoteForShell(text)}`;
  return writeArguments(input, text, profile);
}
