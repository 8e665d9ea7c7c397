// The criteria by which the planner rejects designs until it can recommend one. In a reason, `{id}` is a placeholder
// for the value of a metric or input.
import { listNeeded, makesInfeasible, runCheck } from '../capacity/check.ts';
import { listStoreChecks } from '../capacity/checks.ts';
import { duplicateCauses } from '../delivery/delays.ts';
import { listDesignsNamed } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import { type Design, type DesignContext, hasTable, isPlainInbox } from '../designs/design.ts';
import { explainUnguarded } from '../designs/second-effect.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { lowerFirst } from '../inputs/template.ts';
import type { Condition } from '../results/design.ts';
import type { Rejection } from '../results/plan.ts';
import { storeName } from '../stores/index.ts';
import { findStatedLayout } from '../tables/inbox.ts';
import { findChallenger } from './candidates.ts';
import { guaranteeOf, unhandledCauses, weaknessOf } from './guarantee.ts';
import { findOverload, isDedupTableSmall, isInboxSmall, outwritesInbox } from './overhead.ts';

/** A design with its conditions, evaluated for one profile. */
export interface CheckedDesign {
  readonly design: Design;
  readonly conditions: readonly Condition[];
}

type Explanation = Omit<Rejection, 'step'>;

/** One test of a design. A later criterion decides only between designs that all earlier ones rate equally. */
export interface Criterion {
  readonly step: Rejection['step'];
  /** 0 if there is nothing against the design; the lower penalty wins. */
  readonly penalty: (context: DesignContext, checked: CheckedDesign) => number;
  /** Why a design with a penalty lost. */
  readonly explain: (context: DesignContext, checked: CheckedDesign) => Explanation;
}

/** The metric that rejected a design, with the limit it was compared with. */
export function evidenceOf(context: DesignContext, figure: string, limit?: number): Omit<Explanation, 'reason'> {
  const value = context.value(figure);
  return value === undefined ? {} : { figure, value, ...(limit !== undefined && { limit }) };
}

/** One sentence that lists unmet conditions, each with what the profile has instead. */
export function describeUnmet(conditions: readonly Condition[]): string {
  const [only, other] = conditions;
  if (other === undefined && only?.negation !== undefined) return only.negation;
  const clauses = conditions.map(({ text, instead }) => {
    const requirement = lowerFirst(text).replace(/\.$/, '');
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

/**
 * Matches the failed conditions that rule out a design at this step. A condition that a change of code or settings can
 * meet (`isPractice`) never does.
 */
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

/**
 * Whether the design can be built with the profile's library. An inbox library supports only its own design and table
 * layout. An outbox library removes no duplicates, but it controls the consumer loop and the offsets, which rules out
 * stored offsets and broker transactions.
 */
export function suitsLibrary(profile: Profile, design: Design): boolean {
  const { library } = profile;
  if (library === undefined) return true;
  if (library.section === 'outbox') return !hasTable(design, 'offsets') && design.id !== 'broker-transactions';
  const isNamed = listDesignsNamed(library.defaults.design ?? '').includes(design);
  return isNamed && (!hasTable(design, 'keys') || design.tables.includes(findStatedLayout(profile)));
}

const builtByLibrary: Criterion = {
  step: 'possible',
  penalty: ({ profile }, { design }) => Number(!suitsLibrary(profile, design)),
  explain: ({ profile }) => ({ reason: `${profile.library?.name} does not build this design.` }),
};

/** The metrics for what a design fails to prevent: consumer-side duplicates, producer-side duplicates and losses. */
const residuals = ['hop2Left', 'hop1Left', 'lost'] as const;

/** Duplicates applied and messages lost per day. */
export const residualOf = ({ value }: DesignContext, design: Design): number =>
  residuals.reduce((sum, part) => sum + (value(designFigure(design, part)) ?? 0), 0);

function explainWeakness(context: DesignContext, { design }: CheckedDesign): Explanation {
  const { profile, value } = context;
  if (guaranteeOf(context, design) === 'separate-store') {
    if (hasTable(design, 'claims')) return { reason: design.drawback(context) };
    return {
      reason: `Keys in ${storeName(profile)} do not commit with the effect, which puts {inbox.atRiskPerCrash} at risk per crash.`,
      ...evidenceOf(context, 'inbox.atRiskPerCrash', 0),
    };
  }
  const causes = unhandledCauses(profile, design).map((cause) => duplicateCauses[cause].words);
  const missed = residuals.map((part) => designFigure(design, part)).filter((id) => (value(id) ?? 0) > 0);
  const amounts = missed.length === 0 ? '' : ` (${missed.map((id) => `{${id}}`).join(' + ')})`;
  return {
    reason: causes.length === 0 ? design.drawback(context) : `It does not remove ${causes.join(' or ')}${amounts}.`,
    ...(missed[0] !== undefined && evidenceOf(context, missed[0], 0)),
  };
}

const guardsSecondEffect: Criterion = {
  step: 'correct',
  penalty: ({ profile }, { design }) => Number(explainUnguarded(profile, design) !== undefined),
  explain: ({ profile }, { design }) => ({ reason: explainUnguarded(profile, design) ?? '' }),
};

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

const keepsStatedPart: Criterion = {
  step: 'correct',
  penalty: ({ profile }, { design }) => {
    const part = design.statedPart?.(profile);
    return Number(part !== undefined && !design.parts.includes(part));
  },
  explain: explainWeakness,
};

const exceededInStore = (context: DesignContext, { design }: CheckedDesign) =>
  listStoreChecks(context.profile, design).filter((check) => makesInfeasible(context, check));

const fits: Criterion = {
  step: 'capacity',
  // The penalty is the worst ratio of needed to available capacity. If nothing fits, the closest design wins.
  // Otherwise, a design that was rejected at a lower load could be recommended again at a higher one.
  penalty: (context, checked) =>
    exceededInStore(context, checked).reduce((worst, check) => {
      const { needed = 0, available = 1 } = runCheck(context, check) ?? {};
      return Math.max(worst, needed / available);
    }, 0),
  explain: (context, checked) => {
    const exceeded = exceededInStore(context, checked);
    const [first] = exceeded;
    const outcome = first && runCheck(context, first);
    const [figure] = first === undefined ? [] : listNeeded(first);
    return {
      reason: `Does not fit: ${exceeded.map(({ problem }) => problem(context)).join('; ')}.`,
      ...(outcome && figure !== undefined && { figure, value: outcome.needed, limit: outcome.available }),
    };
  },
};

/**
 * 0 for a design that is cheap enough: a small inbox, a dedup table that is far smaller than an inbox, or one that has
 * won by its bill. If none is, an inbox of any size is preferred, because stored offsets need more code and a unique key
 * grows for ever.
 */
function rateOverhead(context: DesignContext, design: Design): number {
  const { profile, value } = context;
  if (design.hasUniqueRow) return (value('uniqueKey.bytes') ?? 0) <= (value('uniqueKey.limit') ?? Infinity) ? 0 : 3;
  const winner = findChallenger(profile);
  if (winner?.includes(design) && winner.appliesTo(context)) return 0;
  if (isPlainInbox(design)) return isInboxSmall(context) || outwritesInbox(context) ? 0 : 1;
  return hasTable(design, 'dedup-table') && (outwritesInbox(context) || !isDedupTableSmall(context)) ? 2 : 0;
}

const cheapEnough: Criterion = {
  step: 'cost',
  penalty: (context, { design }) => rateOverhead(context, design),
  explain: (context, { design }) => {
    if (design.hasUniqueRow) {
      const size = context.profile.inputs.has('inbox.rowRetention')
        ? 'take {uniqueKey.totalBytes}'
        : 'grow by {uniqueKey.totalBytes} a year';
      return {
        reason: `A unique key on your own rows is simpler, but a new one would ${size}. If they already have one on the event id, you need no inbox (--design unique-key).`,
        ...evidenceOf(context, 'uniqueKey.bytes', context.value('uniqueKey.limit')),
      };
    }
    if (hasTable(design, 'dedup-table') && outwritesInbox(context)) {
      const writes = designFigure(design, 'writesPerSecond');
      const batch = quantity(context.profile, 'inbox.messagesPerTransaction') ?? 1;
      return {
        reason: `Writes {${writes}}${batch > 1 ? ` even in batches of ${batch}` : ''}, against {expiringTable.writesPerSecond} for an inbox table with TTL.`,
        ...evidenceOf(context, writes, context.value('expiringTable.writesPerSecond')),
      };
    }
    if (hasTable(design, 'dedup-table')) {
      return {
        reason:
          'The dedup table would take {narrowCheck.peakBytes}. Its code pays only up to {narrowCheck.limit}, a quarter of an inbox.',
        ...evidenceOf(context, 'narrowCheck.peakBytes', context.value('narrowCheck.limit')),
      };
    }
    const exceeded = exceededSmallLimit(context);
    const overload = exceeded === undefined ? findOverload(context, design) : undefined;
    if (overload !== undefined) return { reason: `Overloads the database: ${overload.problem(context)}.` };
    if (exceeded === undefined || context.value(exceeded.figure) === undefined) {
      return { reason: 'Its size has no known bound, so it does not count as a small inbox.' };
    }
    const { figure, limit } = exceeded;
    return {
      reason: `Needs {${figure}}, above the limit of {${limit}} for an inbox that deletes rows.`,
      ...evidenceOf(context, figure, quantity(context.profile, limit)),
    };
  },
};

/**
 * In order: the design is possible on these systems, is correct for this effect, fits the store and is cheap enough. Of
 * the designs that pass equally, the simplest wins.
 */
export const criteria: readonly Criterion[] = [
  meetsConditions('possible'),
  builtByLibrary,
  meetsConditions('correct'),
  guardsSecondEffect,
  strongestGuarantee,
  leastToReconcile,
  keepsStatedPart,
  fits,
  cheapEnough,
];
