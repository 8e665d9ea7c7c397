import { printMoney } from '../../units/money.ts';
import { makesInfeasible, runCheck } from '../capacity/check.ts';
import { listStoreChecks } from '../capacity/checks.ts';
import { isUnsized } from '../capacity/demand.ts';
import { quoteDesign } from '../cost/quote.ts';
import { designFigure } from '../designs/design-figures.ts';
import { type Design, type DesignContext, findKeyTable, hasTable } from '../designs/design.ts';
import { exceededSmallLimit } from '../designs/thresholds.ts';
import { quantity } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import type { Rejection } from '../results/plan.ts';
import { storeName } from '../stores/index.ts';
import { cleanupOf } from '../tables/table.ts';
import { guaranteeOf, unhandledCauses, weaknessOf } from './guarantee.ts';

/** A design with its conditions, evaluated for one profile. */
export interface Candidate {
  readonly design: Design;
  readonly conditions: readonly Condition[];
}

type Explanation = Omit<Rejection, 'step'>;

/** One test of the pipeline. A later test decides only between designs that all earlier tests rate equally. */
export interface Criterion {
  readonly step: Rejection['step'];
  /** 0 if there is nothing against the design; the lower penalty wins. */
  readonly penalty: (context: DesignContext, candidate: Candidate) => number;
  /** Why a design with a penalty lost. */
  readonly explain: (context: DesignContext, candidate: Candidate) => Explanation;
}

/** The metric that rejected a design, with the limit it was compared with. */
export function evidenceOf(context: DesignContext, figure: string, limit?: number): Omit<Explanation, 'reason'> {
  const value = context.value(figure);
  return value === undefined ? {} : { figure, value, ...(limit !== undefined && { limit }) };
}

/** One sentence that lists unmet conditions, each with what the profile has instead. */
export function describeUnmet(conditions: readonly Condition[]): string {
  const clauses = conditions.map(({ text, instead }) => {
    const requirement = text.charAt(0).toLowerCase() + text.slice(1).replace(/\.$/, '');
    return `that ${requirement}${instead === undefined ? '' : ` (${instead})`}`;
  });
  const last = clauses.pop() ?? '';
  return `It requires ${clauses.length === 0 ? last : `${clauses.join(', ')}, and ${last}`}.`;
}

/** Why a condition fails, as a rejection. */
export function explainCondition(context: DesignContext, condition: Condition): Explanation {
  const { id, compares } = condition;
  return {
    reason: describeUnmet([condition]),
    condition: id,
    ...(compares && evidenceOf(context, compares.needed, context.value(compares.available))),
  };
}

export function failsAt(wanted: 'possible' | 'correct'): (condition: Condition) => boolean {
  return ({ holds, isPractice, step = 'possible' }) => holds === false && isPractice !== true && step === wanted;
}

function meetsConditions(step: 'possible' | 'correct'): Criterion {
  const fails = failsAt(step);
  return {
    step,
    penalty: (_context, { conditions }) => Number(conditions.some(fails)),
    explain: (context, { conditions }) => {
      const later = conditions.filter((each) => each.holds === false && each.isPractice !== true && !fails(each));
      const failed = [...conditions.filter(fails), ...later];
      return { ...(failed[0] && explainCondition(context, failed[0])), reason: describeUnmet(failed) };
    },
  };
}

const residuals = ['hop2Left', 'hop1Left', 'lost'] as const;

/** Duplicates applied and messages lost per day. */
export const residualOf = ({ value }: DesignContext, design: Design): number =>
  residuals.reduce((sum, part) => sum + (value(designFigure(design, part)) ?? 0), 0);

function explainWeakness(context: DesignContext, { design }: Candidate): Explanation {
  const { profile, value } = context;
  if (guaranteeOf(context, design) === 'separate-store') {
    return {
      reason: `Keys in ${storeName(profile)} do not commit with the effect, which puts {inbox.atRiskPerCrash} at risk per crash.`,
      ...evidenceOf(context, 'inbox.atRiskPerCrash', 0),
    };
  }
  const causes = unhandledCauses(profile, design);
  const missed = residuals.map((part) => designFigure(design, part)).filter((id) => (value(id) ?? 0) > 0);
  const amounts = missed.length === 0 ? '' : ` (${missed.map((id) => `{${id}}`).join(' + ')})`;
  return {
    reason: causes.length === 0 ? design.drawback(context) : `Does not remove ${causes.join(' or ')}${amounts}.`,
    ...(missed[0] !== undefined && evidenceOf(context, missed[0], 0)),
  };
}

const strongestGuarantee: Criterion = {
  step: 'correct',
  penalty: (context, { design }) => weaknessOf(context, design),
  explain: explainWeakness,
};

const leastToReconcile: Criterion = {
  step: 'correct',
  penalty: (context, { design }) =>
    design.guarantee && guaranteeOf(context, design) === 'reconciled' ? residualOf(context, design) : 0,
  explain: explainWeakness,
};

const exceededInStore = (context: DesignContext, { design }: Candidate) =>
  listStoreChecks(context.profile, design).filter((check) => makesInfeasible(context, check));

const fits: Criterion = {
  step: 'capacity',
  penalty: (context, candidate) => exceededInStore(context, candidate).length,
  explain: (context, candidate) => {
    const exceeded = exceededInStore(context, candidate);
    const [first] = exceeded;
    const outcome = first && runCheck(context, first);
    return {
      reason: `Does not fit: ${exceeded.map(({ problem }) => problem(context)).join('; ')}.`,
      ...(outcome && { figure: first.needed[0], value: outcome.needed, limit: outcome.available }),
    };
  },
};

function monthlyCost(context: DesignContext, design: Design): number {
  const service = context.profile.pricing?.service;
  if (service === undefined) return 0;
  const { monthly, read } = quoteDesign(context, design, service);
  // A missing resend delay must not decide, so only the known part of the bill counts.
  return isUnsized(context, design) ? read('cost.writes') : monthly;
}

/** Compares whole dollars, so that cents do not outweigh simplicity. */
const lowestPrice: Criterion = {
  step: 'cost',
  penalty: (context, { design, conditions }) => {
    if (context.profile.pricing === undefined || design.ignoresPrice === true) return 0;
    // A window that is too short is cheap, but must not win for that reason.
    if (conditions.some(({ step, holds }) => step === 'sizing' && holds === false)) return Infinity;
    const monthly = monthlyCost(context, design);
    return Number.isNaN(monthly) ? Number.MAX_VALUE : Math.floor(monthly);
  },
  explain: (context, { design }) => {
    const monthly = monthlyCost(context, design);
    return Number.isFinite(monthly)
      ? {
          reason: `Costs more: ${isUnsized(context, design) ? 'at least ' : ''}${printMoney(monthly)} per month.`,
          figure: 'cost.monthly',
          value: monthly,
        }
      : { reason: 'Its cost is unknown: a size or price is missing, or no instance is large enough.' };
  },
};

/** An inbox that removes rows one by one is cheap enough while it is small; a second table must save rows. */
function isCheapEnough(context: DesignContext, design: Design): boolean {
  const { profile, value } = context;
  const table = findKeyTable(design);
  if (table?.role === 'keys') return cleanupOf(profile, table) === 'drop-partitions' || !exceededSmallLimit(context);
  return (
    table?.role !== 'short-window' || (value('narrowCheck.peakRows') ?? 0) < (value('inbox.coveringRows') ?? Infinity)
  );
}

const cheapEnough: Criterion = {
  step: 'cost',
  penalty: (context, { design }) => Number(!isCheapEnough(context, design)),
  explain: (context, { design }) => {
    if (hasTable(design, 'short-window')) {
      return {
        reason: 'The dedup table would hold {narrowCheck.peakRows}, no fewer than an inbox ({inbox.coveringRows}).',
        ...evidenceOf(context, 'narrowCheck.peakRows', context.value('inbox.coveringRows')),
      };
    }
    const exceeded = exceededSmallLimit(context);
    if (exceeded === undefined || context.value(exceeded.figure) === undefined) {
      return { reason: 'Its size has no known bound, so it does not count as a small inbox.' };
    }
    const { figure, limit } = exceeded;
    return {
      reason: `Needs {${figure}}, above the limit of {${limit}} for a small inbox.`,
      ...evidenceOf(context, figure, quantity(context.profile, limit)),
    };
  },
};

/** Possible on these systems, correct for this effect, keeps up and fits, cheap enough. Simplicity breaks ties. */
export const criteria: readonly Criterion[] = [
  meetsConditions('possible'),
  meetsConditions('correct'),
  strongestGuarantee,
  leastToReconcile,
  fits,
  lowestPrice,
  cheapEnough,
];
