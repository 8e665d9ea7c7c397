// The criteria by which the planner rejects designs until it can recommend one. In a reason, `{id}` is a placeholder
// for the value of a metric or input.
import { type Check, listNeeded, makesInfeasible, runCheck } from '../capacity/check.ts';
import { listStoreChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { statesDatabase } from '../capacity/machines.ts';
import { duplicateCauses } from '../delivery/delays.ts';
import { listDesignsNamed } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import { type Design, type DesignContext, findKeyTable, hasTable } from '../designs/design.ts';
import { explainUnguarded } from '../designs/second-effect.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { lowerFirst } from '../inputs/template.ts';
import type { Condition } from '../results/design.ts';
import type { Rejection } from '../results/plan.ts';
import { storeName, storeOf } from '../stores/index.ts';
import { findStatedLayout } from '../tables/inbox.ts';
import { cleanupOf } from '../tables/table.ts';
import { clearlyBelow } from './clear-saving.ts';
import { guaranteeOf, unhandledCauses, weaknessOf } from './guarantee.ts';
import { bytesPerWriteUnit } from './thresholds.ts';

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

/** The price of writes per second plus storage, in write units. A transactional write of a small item takes two. */
const weighItems = (writes: number, bytes = 0): number => 2 * writes + bytes / bytesPerWriteUnit;

/**
 * Whether a dedup table costs about as much as an inbox, in a store that bills each write, such as DynamoDB. If every
 * message is checked, the dedup table saves only storage, which is seldom much of the bill. Batching does not change
 * that.
 */
export function costsLikeInbox({ profile, value }: DesignContext): boolean {
  if (storeOf(profile).medium !== 'items') return false;
  const dedupTable = weighItems(value('narrowCheck.writesPerSecond') ?? 0, value('narrowCheck.peakBytes'));
  const inbox = weighItems(
    value('expiringTable.writesPerSecond') ?? Infinity,
    value('inbox.coveringBytes') ?? Infinity,
  );
  return value('narrowCheck.share') === 1 && dedupTable >= clearlyBelow(inbox);
}

/**
 * Whether stored offsets with a dedup table lose to an inbox with a TTL, which has one write per message and no cleanup
 * job. They lose if the inbox writes clearly less, or if `costsLikeInbox` holds.
 */
function outwritesInbox(context: DesignContext): boolean {
  const { profile, value } = context;
  if (storeOf(profile).ttl === undefined) return false;
  const writes = (value('position.updatesPerSecond') ?? 0) + (value('narrowCheck.writesPerSecond') ?? 0);
  return clearlyBelow(writes) >= (value('expiringTable.writesPerSecond') ?? Infinity) || costsLikeInbox(context);
}

/**
 * The first load check that the design fails on the user's own database, if the profile states its vCPUs or IOPS. The
 * limits in `inbox.small.*` assume spare capacity, so even a small inbox can overload that database.
 */
function findOverload(context: DesignContext, design: Design): Check | undefined {
  const { profile } = context;
  return statesDatabase(profile)
    ? listLoadChecks(profile, design).find((check) => makesInfeasible(context, check))
    : undefined;
}

/**
 * An inbox that removes rows one by one is cheap enough while it is small and does not overload the database. A dedup
 * table is a second table next to the offsets, so it must hold fewer rows than an inbox would.
 */
function isCheapEnough(context: DesignContext, design: Design): boolean {
  const { profile, value } = context;
  if (design.hasUniqueRow) return (value('uniqueKey.bytes') ?? 0) <= (value('uniqueKey.limit') ?? Infinity);
  const table = findKeyTable(design);
  if (table?.role === 'keys') {
    const cleanup = cleanupOf(profile, table);
    return (
      cleanup === 'drop-partitions' ||
      (!exceededSmallLimit(context) && !findOverload(context, design)) ||
      (cleanup === 'ttl' && outwritesInbox(context))
    );
  }
  if (table?.role !== 'dedup-table') return true;
  return !outwritesInbox(context) && (value('narrowCheck.peakRows') ?? 0) < (value('inbox.coveringRows') ?? Infinity);
}

const cheapEnough: Criterion = {
  step: 'cost',
  // A unique key that is too large grows for ever, so it also loses to a table that is too large.
  penalty: (context, { design }) => (isCheapEnough(context, design) ? 0 : design.hasUniqueRow ? 2 : 1),
  explain: (context, { design }) => {
    if (design.hasUniqueRow) {
      const size = context.profile.inputs.has('inbox.rowRetention')
        ? 'take {uniqueKey.bytes}'
        : 'grow by {uniqueKey.monthBytes} a month';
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
        reason: 'The dedup table would hold {narrowCheck.peakRows}, no fewer than an inbox ({inbox.coveringRows}).',
        ...evidenceOf(context, 'narrowCheck.peakRows', context.value('inbox.coveringRows')),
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
  fits,
  cheapEnough,
];
