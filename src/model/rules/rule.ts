import type { ValueId, FigureId } from '../../generated/ids.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import type { InputPath } from '../inputs/index.ts';
import { choice, nameOf, type Profile } from '../inputs/profile.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import type { Finding, Level } from '../results/finding.ts';
import type { HorizonVerdict, MissingInput } from '../results/plan.ts';

export interface RuleContext extends DesignContext {
  readonly horizons: readonly HorizonVerdict[];
  /** The most important first. */
  readonly missing: readonly MissingInput[];
  /** A function, so that a sweep decides only where a rule asks. */
  readonly choice: () => DesignChoice;
}

/** The result of a rule. `level` overrides the rule's own. */
export type Found = Pick<Finding, 'message' | 'advice'> & {
  readonly figures?: readonly ValueId[];
  /** Further metrics, whose ids are built at run time. */
  readonly related?: readonly string[];
  readonly inputs?: readonly InputPath[];
} & Partial<Pick<Finding, 'level'>> & {
    /** The design that the finding concerns, if the rule itself determines it. */
    readonly about?: Design;
  };

/** One production problem. Its texts are templates, see `Finding`. */
export interface Rule {
  readonly id: string;
  readonly level: Level;
  /** One sentence with its condition. */
  readonly when: string;
  /** One sentence with its consequence. */
  readonly why?: string;
  /** What its findings are about: the selected design, the table with `inbox.window`, or the delete job. By default, the workload. */
  readonly concerns?: 'design' | 'window' | 'deletes';
  readonly check: (context: RuleContext) => Found | undefined;
}

/** Metrics that count duplicates or lost messages. */
const counted = /^(?:duplicates|loss|escape)\./;

/** A finding is dropped if every count in it is 0. */
export function findingOf({ check }: Rule, context: RuleContext): Found | undefined {
  const found = check(context);
  if (found === undefined) return undefined;
  const counts = [...(found.figures ?? []), ...(found.related ?? [])].filter((id) => counted.test(id));
  if (counts.length > 0 && counts.every((id) => context.value(id) === 0)) return undefined;
  return withSettings(found, context.profile);
}

function withSettings(found: Found, profile: Profile): Found {
  const settings = (found.inputs ?? []).filter((path) => profile.inputs.get(path)?.origin.kind === 'setting');
  const names = settings.map((path) => nameOf(profile, path)).filter((name) => !found.message.includes(name));
  return names.length === 0 ? found : { ...found, message: `${found.message} Set by ${names.join(' and ')}.` };
}

/** If duplicates have no impact, missing safeguards are a valid choice. */
export const isHarmful = (profile: Profile): boolean => choice(profile, 'effect.harm') !== 'none';

export const clause = ({ value }: DesignContext, figure: FigureId, text: string): string =>
  value(figure) === undefined ? '' : text;
