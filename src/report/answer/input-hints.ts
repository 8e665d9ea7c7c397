import type { Plan } from '../../model/index.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import type { Profile } from '../../model/inputs.ts';
import { nameFlagOrKey, printArgument, writeArguments } from '../../profile/input-names.ts';
import { joinWithCommas, type Text } from '../content.ts';
import { templateText } from '../template.ts';

/** Fills in a sentence template, and appends in parentheses the flags or paths of the inputs that the user can set. */
export function withInputs(plan: Plan, template: string, inputs: readonly string[]): Text {
  const names = [...new Set(inputs)].map((input) => ({ code: nameFlagOrKey(input, plan.profile) }));
  return [templateText(template, plan), names.length === 0 ? [] : [' (', ...joinWithCommas(names), ')']].flat();
}

export const hasFlag = ({ profile }: Plan, input: string): boolean => nameFlagOrKey(input, profile) !== input;

/** Like `withInputs`, but omits inputs without a flag, because the reader of a summary does not know input paths. */
export const withFlags = (plan: Plan, template: string, inputs: readonly string[]): Text =>
  withInputs(
    plan,
    template,
    inputs.filter((input) => hasFlag(plan, input)),
  );

export const endSentence = (text: Text): Text => [text, '.'].flat();

/**
 * The command-line arguments that set an input. If the profile's library has its own setting for the input, that name
 * is used, unless the user set the input with `--window`.
 * @param typed the flag with which the user set this input on the command line, if any
 */
export function writeFlag(input: string, value: unknown, profile: Profile, typed?: string): string {
  const text = printArgument(input, value);
  const setting = typed === '--window' ? undefined : profile.library?.settings?.[input];
  if (setting !== undefined && setting.means === undefined) return `--set ${setting.name}=${quoteForShell(text)}`;
  return writeArguments(input, text, profile);
}
