import { type Check, listNeeded, runCheck } from '../capacity/check.ts';
import { listStoreChecks, listWorkloadChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { type Crossing, type Design, type DesignContext, hasTable } from '../designs/design.ts';
import { smallInboxCrossings } from '../designs/thresholds.ts';
import {
  contextOf,
  evaluateProfile,
  evaluateWith,
  type Evaluation,
  type FigureReader,
} from '../evaluation/evaluation.ts';
import { type Boundary, boundariesOf, domainOf } from '../evaluation/intervals.ts';
import { inputAt, type QuantityPath } from '../inputs/index.ts';
import { applies, type Profile, quantity } from '../inputs/profile.ts';
import { type Configuration, reconfigure, reopen } from '../recommend/configuration.ts';
import { decide } from '../recommend/decide.ts';
import { batchInput } from '../recommend/scale.ts';
import { levels } from '../results/finding.ts';
import type { FlipPoint } from '../results/plan.ts';
import { judgeLevel } from '../rules/assumptions.ts';
import { rules } from '../rules/index.ts';
import { createRuleContext } from '../rules/rule.ts';

/** Each pair of metrics crosses once, so a coarse scan finds the place. */
const stepsPerDecade = 1;

/** Two numbers that are equal by their formulas differ by no more than this. */
const rounding = 1e-12;

/** Far enough past a threshold to be clear of rounding, as a fraction of its value. */
const margin = 1e-6;

const digits = 6;

/**
 * The input values at which the recommendation or a verdict changes. A design says which metrics may cross; a
 * plan on each side of a crossing then shows whether anything changes there.
 */
export function findThresholds(
  context: DesignContext,
  design: Design,
  evaluation: Evaluation,
  most: number,
): FlipPoint[] {
  const found: FlipPoint[] = [];
  const own = (design.crossings?.(context) ?? []).filter((crossing) => isBinding(crossing, evaluation.read));
  // The summary shows the first few, so capacity comes before the delays.
  const first = own.filter((crossing) => smallInboxCrossings.includes(crossing) || crossing.input === 'inbox.window');
  const ofChecks = listCheckCrossings(context, design);
  const crossings = new Set<Candidate>([...first, ...ofChecks.filter((each) => !isDelay(each)), ...own, ...ofChecks]);
  const open = reopen(context.profile);
  // Where the design changes, the load is another, and a batch may not be needed.
  const unscaled = open === context.profile ? evaluation : evaluateProfile(open);
  for (const crossing of crossings) {
    if (found.length >= most) break;
    const point = thresholdOf(
      context,
      design,
      crossing,
      smallInboxCrossings.some((each) => each === crossing) ? unscaled : evaluation,
    );
    if (point !== undefined && !found.some((other) => isSame(other, point))) found.push(point);
  }
  return found;
}

const isDelay = ({ input }: Candidate): boolean => input === 'consumer.slowTime';

/** A crossing of two metrics, or of the need and the capacity of a check. */
interface Candidate extends Crossing<string> {
  readonly check?: Check;
}

function listCheckCrossings(context: DesignContext, design: Design): readonly Candidate[] {
  const { profile } = context;
  const commits = hasTable(design, 'keys') || hasTable(design, 'offsets');
  const checks = [
    ...listStoreChecks(profile, design),
    ...listWorkloadChecks(profile),
    ...listLoadChecks(profile, design),
  ];
  return checks.flatMap((check) => {
    const { rule, available, threshold } = check;
    const [larger = rule] = check.reads ?? listNeeded(check);
    const isKnown = runCheck(context, check) !== undefined;
    // The longest transaction or handler that causes no problem is worth knowing before it has been measured.
    const isUseful = (input: QuantityPath): boolean =>
      isKnown ||
      (commits && input === 'effect.transactionTime' && applies(profile, 'source.partitions')) ||
      (input === 'consumer.slowTime' && quantity(profile, 'consumer.slowShare') !== 0);
    if (threshold === undefined) return [];
    const finding = { rule, appears: threshold.appears, clears: threshold.clears };
    return threshold.inputs
      .filter(isUseful)
      .map((input) => ({ input, larger, smaller: String(available), finding, check }));
  });
}

/** Both limits of a small inbox are proportional to throughput, so only the tighter one can be a threshold. */
function isBinding(crossing: Crossing, read: FigureReader): boolean {
  const load = ({ larger, smaller }: Crossing): number => read(larger) / read(smaller);
  const isTighter = (other: Crossing): boolean => Number.isFinite(load(other)) && load(other) > load(crossing);
  return !smallInboxCrossings.includes(crossing) || !smallInboxCrossings.some(isTighter);
}

const isSame = (one: FlipPoint, other: FlipPoint): boolean =>
  one.input === other.input && one.value === other.value && one.text === other.text;

function readSides(
  profile: Profile,
  { larger, smaller, check }: Candidate,
  read: FigureReader,
): readonly [number, number] {
  if (check === undefined) return [read(larger), read(smaller)];
  const { needed = Number.NaN, available = Number.NaN } = runCheck(contextOf(profile, read), check) ?? {};
  return [needed, available];
}

function exceeds(profile: Profile, crossing: Candidate, read: FigureReader): boolean {
  const [larger, smaller] = readSides(profile, crossing, read);
  return larger > smaller * (1 + rounding);
}

function thresholdOf(
  context: DesignContext,
  design: Design,
  crossing: Candidate,
  evaluation: Evaluation,
): FlipPoint | undefined {
  const boundary = nearestCrossing(context.profile, crossing, evaluation);
  if (boundary === undefined) return undefined;
  const { input, finding } = crossing;
  const side = boundary.holds > boundary.fails ? 'above' : 'below';
  const outward = side === 'above' ? 1 + margin : 1 - margin;
  const point = { input, value: Number(boundary.fails.toPrecision(digits)), side } as const;
  const planAt = (value: number): Configuration => reconfigure(context.profile, { [input]: value });
  // Most crossings change nothing, which one decision shows.
  if (
    finding === undefined &&
    decide(evaluateWith(reopen(context.profile), { [input]: boundary.holds * outward })) === design
  )
    return undefined;
  const [within, beyond] = [planAt(boundary.fails / outward), planAt(boundary.holds * outward)];
  // Otherwise the recommendation has already changed at a nearer threshold.
  if (within.choice.recommended !== design) return undefined;
  const appears = !exceeds(context.profile, crossing, evaluation.read);
  const [larger, smaller] = appears ? [crossing.larger, crossing.smaller] : [crossing.smaller, crossing.larger];
  const other = beyond.choice.recommended;
  if (other !== design)
    return {
      ...point,
      text: `The recommendation changes to ${other.name}.`,
      changes: { kind: 'design', larger, smaller },
    };
  if (finding === undefined) return undefined;
  const { rule } = finding;
  if (Math.sign(rateFinding(beyond, rule) - rateFinding(within, rule)) === (appears ? 1 : -1))
    return { ...point, text: appears ? finding.appears : finding.clears, changes: { kind: 'finding', rule, appears } };
  // The planner avoids the finding.
  const [before, after] = [within, beyond].map((each) => quantity(each.context.profile, batchInput) ?? 1);
  const text = `The plan needs ${after} messages per transaction.`;
  return appears && before !== after ? { ...point, text, changes: { kind: 'figures', larger, smaller } } : undefined;
}

/** 0 without a warning or failure of this rule, and more for a graver one. */
function rateFinding({ context, evaluation, choice }: Configuration, id: string): number {
  const ruleContext = createRuleContext(context.profile, evaluation.read, () => choice);
  const rule = rules.find((each) => each.id === id);
  return levels.indexOf((rule && judgeLevel(rule, ruleContext)) ?? 'info');
}

function nearestCrossing(profile: Profile, crossing: Candidate, { read, vary }: Evaluation): Boundary | undefined {
  const { input, larger, smaller } = crossing;
  const declaration = inputAt(input);
  const now = read(input);
  const isIncomplete = (reading: FigureReader): boolean => readSides(profile, crossing, reading).some(Number.isNaN);
  // Another value of an input that is already set cannot supply a missing metric.
  if (declaration?.kind !== 'quantity' || (!Number.isNaN(now) && isIncomplete(read))) return undefined;
  const needed = crossing.check === undefined ? [larger] : (crossing.check.reads ?? listNeeded(crossing.check));
  // A need that is computed can read any metric.
  const at = vary([input], needed.length === 0 ? undefined : [...needed, smaller]);
  const today = exceeds(profile, crossing, read);
  const domain = domainOf(declaration);
  const differs = (value: number): boolean => exceeds(profile, crossing, at(value)) !== today;
  const [nearest] = boundariesOf(
    differs,
    { ...domain, withZero: false },
    stepsPerDecade,
    Number.isNaN(now) ? [] : [now],
  ).toSorted((a, b) => distance(a.fails, now) - distance(b.fails, now));
  return nearest === undefined || isIncomplete(at(nearest.holds)) || isIncomplete(at(nearest.fails))
    ? undefined
    : nearest;
}

const distance = (value: number, now: number): number =>
  Number.isNaN(now) || now === 0 ? value : Math.abs(Math.log(value / now));
