import type { ValueId, FigureId } from '../../generated/ids.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import type { InputPath } from '../inputs/index.ts';
import { choice, nameOf, type Profile } from '../inputs/profile.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import type { Finding, Level } from '../results/finding.ts';
import type { HorizonVerdict, MissingInput } from '../results/plan.ts';

/** What a rule may look at. */
export interface RuleContext extends DesignContext {
  readonly horizons: readonly HorizonVerdict[];
  /** What nobody gave, the weightiest first. */
  readonly missing: readonly MissingInput[];
  /** A function, so that a sweep decides only where a rule asks. */
  readonly choice: () => DesignChoice;
}

/** What a rule found: a finding without its name, and with a level only where it is not that of the rule. */
export type Found = Pick<Finding, 'message' | 'advice'> & {
  readonly figures: readonly ValueId[];
  readonly inputs?: readonly InputPath[];
} & Partial<Pick<Finding, 'level'>> & {
    /** The design that the finding concerns, if the rule itself determines it. */
    readonly about?: Design;
  };

/** One thing that goes wrong in production, and how a plan shows it. Its texts are templates, see `Finding`. */
export interface Rule {
  readonly id: string;
  readonly level: Level;
  /** One sentence for the list of rules: when it speaks. */
  readonly when: string;
  /** One sentence: what happens in production where it is true. */
  readonly why?: string;
  readonly check: (context: RuleContext) => Found | undefined;
}

/** Figures that count what arises: duplicates, losses, messages that escape a window. */
const counted = /^(?:duplicates|loss|escape)\./;

/** What a rule finds. Where all that it counts is 0 nothing arises, and it is silent. */
export function findingOf({ check }: Rule, context: RuleContext): Found | undefined {
  const found = check(context);
  const counts = found?.figures.filter((id) => counted.test(id)) ?? [];
  if (counts.length > 0 && counts.every((id) => context.value(id) === 0)) return undefined;
  return found && withSettings(found, context.profile);
}

/** What a rule found, with the settings of configuration files that it is about. */
function withSettings(found: Found, profile: Profile): Found {
  const settings = (found.inputs ?? []).filter((path) => profile.inputs.get(path)?.origin.kind === 'setting');
  const names = settings.map((path) => nameOf(profile, path)).filter((name) => !found.message.includes(name));
  return names.length === 0 ? found : { ...found, message: `${found.message} Set by ${names.join(' and ')}.` };
}

/** Whether a second effect does harm at all; where it does none, carelessness is a choice. */
export const isHarmful = (profile: Profile): boolean => choice(profile, 'effect.harm') !== 'none';

/** A clause when its figure is in the plan, else nothing. */
export const clause = ({ value }: DesignContext, figure: FigureId, text: string): string =>
  value(figure) === undefined ? '' : text;
