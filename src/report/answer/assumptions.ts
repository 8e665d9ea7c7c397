import {
  type Assumption,
  type Design,
  hasShortWindow,
  type Plan,
  rankAssumptions,
  usesWindow,
} from '../../model/index.ts';
import { type Inline, joinedByCommas, type Text } from '../content.ts';
import { levelMarks } from '../sections/findings.ts';
import { asksForDelay } from '../sections/problem.ts';
import { templateText } from '../template.ts';

/** An assumption as a report gives it. */
export interface ListedAssumption {
  readonly inputs: readonly string[];
  readonly text: Text;
}

/** The assumed inputs that have a flag of their own. */
export const flagsByInput: Readonly<Record<string, string>> = {
  'effect.kind': '--effect',
  'effect.harm': '--impact',
  'workload.peakFactor': '--peak',
  'source.partitions': '--partitions',
  'consumer.commitInterval': '--commit-interval',
  'consumer.rebalanceRate': '--rebalance-rate',
  'producer.retryRate': '--retry-rate',
  'inbox.rowSize': '--row-size',
};

/** What the user types to state these inputs. */
const nameInputs = (inputs: readonly string[]): readonly Inline[] => [
  ' (',
  ...joinedByCommas(inputs.map((input) => ({ code: flagsByInput[input] ?? input }))),
  ').',
];

type Ranked = Pick<Assumption, 'weight'> & ListedAssumption;

/** A window that covers the known delays is taken to cover the others. This stands for the warnings that ask for them. */
function assumeDelays(plan: Plan, design: Design): readonly Ranked[] {
  const [first, second] = plan.unknownDelays;
  const isWarned = plan.findings.some(asksForDelay);
  if (first === undefined || (!isWarned && (!usesWindow(design) || hasShortWindow(design)))) return [];
  const labels = [first.label, ...(second === undefined ? [] : [second.label])];
  const subject = plan.unknownDelays.length > 2 ? 'duplicate' : labels.join(' or ');
  const text = `No ${subject} ${subject === 'duplicate' ? 'comes' : 'come'} after the window`;
  const mark: readonly Inline[] = isWarned ? [{ strong: `${levelMarks.warning} `, tone: 'warning' }] : [];
  return [{ inputs: [], text: [...mark, text, ...nameInputs([first.input])], weight: isWarned ? 4 : 0.2 }];
}

/** What the answer for a design assumes, the most influential first, each with the flag or key that states it. */
export function listAssumptions(plan: Plan, design: Design): readonly ListedAssumption[] {
  const ranked = rankAssumptions(plan, design).map(({ inputs, text, weight }): Ranked => {
    return { inputs, weight, text: [templateText(text, plan), nameInputs(inputs)].flat() };
  });
  const [delays] = assumeDelays(plan, design);
  if (delays === undefined) return ranked;
  const heavier = ranked.filter(({ weight }) => weight >= delays.weight);
  return [...heavier, delays, ...ranked.slice(heavier.length)];
}
