import { type Assumption, type Design, type Plan, usesWindow, weighAssumptions } from '../../model/index.ts';
import { constants, nameFlagOrKey } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { asksForDelay } from '../sections/problem.ts';
import { sentenceCase, templateText } from '../template.ts';

/** An assumption in words, with the flag or key that states it. */
export interface ListedAssumption {
  readonly inputs: readonly string[];
  readonly text: Text;
}

/** These can come days late. The others outlast only a window that is shorter than usual. */
const longDelays: ReadonlySet<string> = new Set(['redelivery', 'deadLetter', 'replay']);

/** A window is taken to cover the unknown delays. This stands for the warnings that ask for them. */
function assumeDelays({ unknownDelays, findings, figures }: Plan, design: Design): readonly Assumption[] {
  if (findings.some(asksForDelay)) {
    const input = usesWindow(design) ? unknownDelays[0]?.input : undefined;
    const text = input === undefined ? 'Redeliveries have a limit' : 'Duplicates come before their key expires';
    return [{ input: input ?? 'source.deliveries', text, weight: 4 }];
  }
  const isShort = (figures.get('window.effective')?.value ?? Infinity) < constants.usualWindow.value;
  const delay = usesWindow(design) ? unknownDelays.find(({ id }) => isShort || longDelays.has(id)) : undefined;
  return delay
    ? [{ input: delay.input, text: `${sentenceCase(delay.label)} come before keys expire`, weight: 0.3 }]
    : [];
}

/** What the answer for a design assumes, the most influential first. Nearly equal weights keep their order. */
export const listAssumptions = (plan: Plan, design: Design): readonly ListedAssumption[] =>
  [...weighAssumptions(plan, design), ...assumeDelays(plan, design)]
    .toSorted((one, other) => Math.round(20 * other.weight) - Math.round(20 * one.weight))
    .map(({ input, text }) => ({
      inputs: [input],
      text: [templateText(text, plan), ' (', { code: nameFlagOrKey(input) }, ').'].flat(),
    }));
