import type { Plan } from '../../model/index.ts';
import { type Owner, owners } from '../../model/inputs.ts';
import { joinSentences, type Text } from '../content.ts';
import { omitUndefined, templateText } from '../template.ts';

/** One thing to do when building a design. */
export interface Step {
  readonly owner: Owner;
  readonly text: Text;
}

export const stepsTitle = 'To build it';

/** A sentence with placeholders, or nothing. */
export type Template = string | undefined;

/** A step of one or more sentences. Empty if none of them applies. */
export function writeStep(plan: Plan, owner: Owner, ...templates: readonly Template[]): readonly Step[] {
  const sentences = omitUndefined(templates).map((template) => templateText(template, plan));
  return sentences.length === 0 ? [] : [{ owner, text: joinSentences(sentences) }];
}

/** The steps of each owner as one paragraph, in the order in which a message reaches the owners. */
export const groupSteps = (steps: readonly Step[]): readonly Step[] =>
  owners.flatMap((owner) => {
    const texts = steps.filter((step) => step.owner === owner).map(({ text }) => text);
    return texts.length === 0 ? [] : { owner, text: joinSentences(texts) };
  });
