import { evaluateDesign } from '../cost/quote.ts';
import { nameDesign, nameSelected } from '../designs/choices.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { judgeHorizons, unprotectedBy } from '../evaluation/horizons.ts';
import { sheetFor } from '../evaluation/sheet.ts';
import { Variation } from '../evaluation/variation.ts';
import { findDependents } from '../formula/dependencies.ts';
import { type Profile, type Values, withValues } from '../inputs/profile.ts';
import type { DesignIdentity, DesignName } from '../results/named-design.ts';
import { watchInputs } from '../inputs/watched-inputs.ts';
import { listChallengers } from '../recommend/candidates.ts';
import { chooseDesigns, type DesignChoice } from '../recommend/choice.ts';
import { configure } from '../recommend/decision.ts';
import { reopen } from '../recommend/restate.ts';
import { chooseScale } from '../recommend/scale.ts';
import type { Level } from '../results/finding.ts';
import { judgeLevel } from '../rules/assumptions.ts';
import { rules } from '../rules/index.ts';
import type { Rule, RuleContext } from '../rules/rule.ts';
import { countPartitions } from '../recommend/partitions.ts';
import { growCounts } from '../recommend/preset-counts.ts';

export interface ScenarioFinding {
  readonly rule: string;
  readonly level: Level;
}

/** A rule to run for each scenario, or a finding that all scenarios have. */
type PossibleFinding = Rule | ScenarioFinding;

interface Traced<Result> {
  readonly result: Result;
  /** Whether it read a value that the varied inputs can change. If not, every scenario has this result. */
  readonly isVaried: boolean;
}

/**
 * A profile in which some inputs are varied, as in a sweep or in sampling. `Variation` recomputes the metrics, and this
 * class adds the recommendation and the findings for the current values, without building a full plan.
 */
export class Scenario extends Variation {
  #context = this.#createContext();
  #choice: DesignChoice | undefined;
  /** By the designs that were chosen. */
  readonly #findings = new Map<string, readonly PossibleFinding[]>();

  /** Undefined if the metric is absent or unbounded. */
  value(figureId: string): number | undefined {
    const number = this.metric(figureId);
    return Number.isFinite(number) ? number : undefined;
  }

  override set(index: number, value: number): void {
    super.set(index, value);
    this.#choice = undefined;
    // Other modules cache results by context object, so new values need a new context.
    this.#context = this.#createContext();
  }

  #createContext(): DesignContext {
    // `assumed` can stay empty: it changes only the wording of a design's requirements, never the recommendation.
    return { profile: this.profile, value: (id) => this.value(id), assumed: [] };
  }

  #choose(): DesignChoice {
    return (this.#choice ??= chooseDesigns(this.#context));
  }

  /** Whether bills can decide the design. */
  hasChallengers(): boolean {
    return listChallengers(this.#context).length > 0;
  }

  /** Whether a full plan would assume several source partitions, or raise a preset's count, such as cleanup workers. */
  assumesCounts(): boolean {
    const { selected } = this.#choose();
    return countPartitions(this.#context, selected) > 1 || growCounts(this.#context, selected) !== undefined;
  }

  /** The batch size and shard count that a full plan would choose. Undefined if it changes none. */
  chooseScale(): Values | undefined {
    return chooseScale(this.#context, this.#choose().selected)?.values;
  }

  /**
   * Returns a reader of these `provision.*` and `cost.*` metrics of the selected design. It sizes and prices a design
   * only once if that reads no varied value.
   */
  prepareLoadReader(ids: readonly string[]): () => Float64Array {
    const readLoad = (context: DesignContext, design: Design): Float64Array =>
      new Float64Array(ids.map(evaluateDesign(context, design).read));
    const unvaried = new Map<Design, Float64Array | undefined>();
    return () => {
      const { selected } = this.#choose();
      if (!unvaried.has(selected)) {
        const { result, isVaried } = this.#trace(this.#createRuleContext(), (context) => readLoad(context, selected));
        unvaried.set(selected, isVaried ? undefined : result);
      }
      return unvaried.get(selected) ?? readLoad(this.#context, selected);
    };
  }

  answer(): DesignIdentity {
    const { design, parts, name } = nameDesign(this.profile, this.#choose().recommended);
    return { design, parts, name };
  }

  nameSelected(): DesignName | undefined {
    return nameSelected(this.profile, this.#choose().selected);
  }

  /** Failures and warnings only. */
  findings(): readonly ScenarioFinding[] {
    const { recommended, selected, stated } = this.#choose();
    const key = `${recommended.key} ${selected.key} ${stated?.input} ${stated?.next?.input} ${stated?.next?.design.key}`;
    const context = this.#createRuleContext();
    const possible = this.#findings.get(key) ?? this.#possibleFindings(context);
    this.#findings.set(key, possible);
    return possible
      .map((each) => ('rule' in each ? each : severeFindingOf(each, context)))
      .filter((finding) => finding !== undefined);
  }

  #createRuleContext(): RuleContext {
    return {
      profile: this.profile,
      value: this.#context.value,
      read: (id) => this.read(id),
      assumed: [],
      horizons: judgeHorizons((id) => this.read(id), unprotectedBy(this.profile)),
      missing: [],
      choice: () => this.#choose(),
    };
  }

  /**
   * A rule that reads a varied value is returned, to be run for every sample with this choice of designs. Any other rule
   * is replaced with its finding, if any. Running every rule for every sample takes 1.7 times as long.
   */
  #possibleFindings(context: RuleContext): readonly PossibleFinding[] {
    // Without a varied input there is only one scenario, and recording the reads would be wasted.
    if (this.changingInputs.length === 0) return severeRules;
    return severeRules.flatMap((rule): PossibleFinding | readonly [] => {
      const { result, isVaried } = this.#trace(context, (watched) => severeFindingOf(rule, watched));
      return isVaried ? rule : (result ?? []);
    });
  }

  /** Runs `compute`, and records what it reads. */
  #trace<Result>(context: RuleContext, compute: (watched: RuleContext) => Result): Traced<Result> {
    const variedIds = findDependents(this.figures, this.changingInputs);
    let isVaried = false;
    /** Undefined stands for a read that cannot be traced to one input or metric, and so counts as varied. */
    const recordRead = (id: string | undefined): void => void (isVaried ||= id === undefined || variedIds.has(id));
    // The context is new, so that `compute` finds nothing cached for it.
    const result = compute({
      ...context,
      profile: watchInputs(context.profile, recordRead),
      value: (id) => (recordRead(id), context.value(id)),
      read: (id) => (recordRead(id), context.read(id)),
      get horizons() {
        recordRead(undefined);
        return context.horizons;
      },
    });
    return { result, isVaried };
  }
}

/**
 * Returns a function that takes one value for each of `paths` and evaluates the scenario. The scenario has the batch
 * size, shards and partitions that a full plan would choose for those values.
 */
export function prepareScenarios(
  stated: Profile,
  paths: readonly string[],
  sheetOf: typeof sheetFor,
): (...values: readonly number[]) => Scenario {
  const profile = reopen(stated);
  const scenarios = new Map<string, Scenario>();
  const evaluate = (scale: Values, values: readonly number[], sheet = sheetOf): Scenario => {
    const key = JSON.stringify([scale, sheet === sheetFor]);
    const scenario = scenarios.get(key) ?? new Scenario(withValues(profile, scale, 'default'), paths, sheet);
    scenarios.set(key, scenario);
    values.forEach((value, index) => scenario.set(index, value));
    scenario.evaluate();
    return scenario;
  };
  return (...values) => {
    // The planner's choices do not read the metrics of the selected design, which take a quote.
    const unscaled = evaluate({}, values, sheetFor);
    if (unscaled.hasChallengers() || unscaled.assumesCounts()) {
      // The assumed counts and the winning candidate vary with the values, so this scenario is not cached.
      const scenario = new Scenario(configure(unscaled.profile).context.profile, [], sheetOf);
      scenario.evaluate();
      return scenario;
    }
    const scale = unscaled.chooseScale();
    return scale === undefined && sheetOf === sheetFor ? unscaled : evaluate(scale ?? {}, values);
  };
}

function severeFindingOf(rule: Rule, context: RuleContext): ScenarioFinding | undefined {
  const level = judgeLevel(rule, context) ?? 'info';
  return level === 'info' ? undefined : { rule: rule.id, level };
}

const severeRules = rules.filter(({ level }) => level !== 'info');
