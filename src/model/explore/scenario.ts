import type { DesignContext } from '../designs/design.ts';
import { judgeHorizons, unprotectedBy } from '../evaluation/horizons.ts';
import { Variation } from '../evaluation/variation.ts';
import type { Profile, ResolvedInput } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';
import { nameDesign } from '../recommend/candidates.ts';
import { chooseDesigns, type DesignChoice } from '../recommend/choice.ts';
import { decide } from '../recommend/decide.ts';
import type { Level } from '../results/finding.ts';
import { rules } from '../rules/index.ts';
import type { Rule, RuleContext } from '../rules/rule.ts';
import { judgeRule } from '../rules/unread-source.ts';

/** The design that a variant is answered with. */
export interface ScenarioDesign {
  readonly design: DesignId;
  readonly parts: readonly string[];
  readonly name: string;
}

/** A finding of a variant, without its texts. */
export interface ScenarioFinding {
  readonly rule: string;
  readonly level: Level;
}

/** A rule to run for each variant, or a finding that all scenario have. */
type PossibleFinding = Rule | ScenarioFinding;

/** A variation that also gives the recommendation and findings for the current values, without building a plan. */
export class Scenario extends Variation {
  // Assumptions change the wording of a condition, never the recommendation.
  readonly #context: DesignContext = { profile: this.profile, value: (id) => this.value(id), assumed: [] };
  #findings: readonly PossibleFinding[] | undefined;

  /** The value of a figure; undefined when it does not apply or has no end. */
  value(figureId: string): number | undefined {
    const number = this.numbers[this.position(figureId) ?? -1];
    return Number.isFinite(number) ? number : undefined;
  }

  answer(): ScenarioDesign {
    return nameDesign(this.profile, decide(this.#context));
  }

  /** What is worth knowing and no more (level info) is left out. */
  findings(): readonly ScenarioFinding[] {
    let choice: DesignChoice | undefined;
    const context: RuleContext = {
      ...this.#context,
      horizons: judgeHorizons((id) => this.read(id), unprotectedBy(this.#context.profile)),
      missing: [],
      choice: () => (choice ??= chooseDesigns(this.#context)),
    };
    this.#findings ??= this.#possibleFindings(context);
    return this.#findings.flatMap((each) => ('check' in each ? graveFindingOf(each, context) : each));
  }

  /** What can be found: for sure, where a rule read nothing that changes, else by asking the rule of each variant. */
  #possibleFindings(context: RuleContext): readonly PossibleFinding[] {
    const moving = new Set([...this.changingInputs, ...this.reached().map(([id]) => id)]);
    const inputs = new WatchedInputs(context.profile.inputs, moving);
    const watched: RuleContext = {
      ...context,
      profile: { ...context.profile, inputs },
      value: (id) => {
        inputs.sawChange ||= moving.has(id);
        return context.value(id);
      },
      choice: () => {
        inputs.sawChange = true;
        return context.choice();
      },
      get horizons() {
        inputs.sawChange = true;
        return context.horizons;
      },
    };
    return graveRules.flatMap((rule): readonly PossibleFinding[] => {
      inputs.sawChange = false;
      const found = graveFindingOf(rule, watched);
      return inputs.sawChange ? [rule] : found;
    });
  }
}

function graveFindingOf(rule: Rule, context: RuleContext): readonly ScenarioFinding[] {
  const level = judgeRule(rule, context)?.level ?? 'info';
  return level === 'info' ? [] : [{ rule: rule.id, level }];
}

/** Inputs that notice when one is read that changes from variant to variant, or when all are. */
class WatchedInputs extends Map<string, ResolvedInput> {
  sawChange = false;
  readonly #moving: ReadonlySet<string>;

  constructor(inputs: Profile['inputs'], moving: ReadonlySet<string>) {
    super();
    for (const [path, input] of inputs) this.set(path, input);
    this.#moving = moving;
  }

  override get(path: string): ResolvedInput | undefined {
    this.sawChange ||= this.#moving.has(path);
    return super.get(path);
  }

  override [Symbol.iterator](): MapIterator<[string, ResolvedInput]> {
    return this.entries();
  }

  override entries(): MapIterator<[string, ResolvedInput]> {
    this.sawChange = true;
    return super.entries();
  }

  override values(): MapIterator<ResolvedInput> {
    this.sawChange = true;
    return super.values();
  }
}

const graveRules = rules.filter(({ level }) => level !== 'info');
