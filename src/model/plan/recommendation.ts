import { checkFeasibility } from '../capacity/feasibility.ts';
import { findLaterCall } from '../delivery/effects.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { nameDesign } from '../designs/choices.ts';
import { type Design, type DesignContext, type Rationale, hasTable, when } from '../designs/design.ts';
import { repeatsLaterCall } from '../designs/second-effect.ts';
import { applies, choice, findOwningLibrary } from '../inputs/profile.ts';
import { listPlaceholders } from '../inputs/template.ts';
import { suitsLibrary } from '../recommend/criteria.ts';
import { guaranteeHandler, losesWritesInFailover } from '../recommend/guarantee.ts';
import type { FlipPoint, Recommendation } from '../results/plan.ts';
import type { Requirement } from '../results/verdict.ts';
import { explainDesign } from './rationale.ts';

/** The recommended design with its reasons. */
export function recommend(
  context: DesignContext,
  design: Design,
  listFlipPoints: () => readonly FlipPoint[],
  requirements: readonly Requirement[],
): Recommendation {
  const { profile, value } = context;
  const isKnown = (id: string): boolean => value(id) !== undefined || (profile.inputs.has(id) && applies(profile, id));
  const isSayable = (text: string): boolean => listPlaceholders(text).every(isKnown);
  const { reason, reasons, uncovered } = explainChoice(context, design);
  const { feasible } = checkFeasibility(context, design, requirements);
  return {
    ...nameDesign(profile, design),
    guarantee: guaranteeHandler(context, design),
    feasible,
    ...(reason !== undefined && isSayable(reason) && { reason }),
    reasons: [...reasons, ...(feasible === null ? uncheckedThroughput(context, design) : [])].filter(isSayable),
    requirements,
    get flipPoints() {
      return listFlipPoints();
    },
    uncovered: [
      ...uncovered,
      ...when(
        repeatsLaterCall(profile) && !hasTable(design, 'claims'),
        `A crash or a timeout between the ${findLaterCall(profile)} and its mark, which repeats it.`,
      ),
      ...when(
        losesWritesInFailover(profile),
        'A failover of the database, which loses recent writes. The source cannot replay their messages.',
      ),
    ],
  };
}

/** What the handler does in a design whose tables do not tell, whoever chose it. */
export const listInstructions = (context: DesignContext, design: Design): readonly string[] =>
  [explainDesign(context, design).instructions ?? []].flat();

/**
 * Explains why the design is recommended. If the profile's library implements it, that is the only reason, because
 * the design was not chosen among others.
 */
function explainChoice(context: DesignContext, design: Design): Rationale {
  const [rationale, library] = [
    explainDesign(context, design),
    findOwningLibrary(context.profile, publishesOnly(context.profile) ? 'outbox' : 'inbox'),
  ];
  if (library === undefined || !suitsLibrary(context.profile, design)) return rationale;
  const reason = `This is the design of ${library.name}. To compare it with others, plan without the library.`;
  return { ...rationale, reason, reasons: [reason] };
}

/**
 * Asks for `effect.transactionTime` if the throughput of an inbox or of stored offsets could not be checked. This is
 * only for a log: on a queue, the requirement `consumers-keep-up` already names the missing input.
 */
function uncheckedThroughput({ profile }: DesignContext, design: Design): readonly string[] {
  if (design.id !== 'keyed-inbox' && design.id !== 'stored-position') return [];
  if (choice(profile, 'source.kind') !== 'log') return [];
  return ['To check that the consumers keep up with {traffic.peakPerSecond} at peak, set effect.transactionTime.'];
}
