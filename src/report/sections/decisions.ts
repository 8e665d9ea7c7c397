import type { Decision, Plan } from '../../model/index.ts';
import type { ListItem, Section } from '../content.ts';
import { listOf, paragraph, templateText } from '../template.ts';

const listKind = ({ decisions }: Plan, wanted: Decision['kind']): readonly Decision[] =>
  decisions.filter(({ kind }) => kind === wanted);

/** Every value that the planner chose or assumed, with its reason. */
export function decisionsSection(plan: Plan): Section | undefined {
  const toItem = ({ input, text, reason }: Decision): ListItem => ({
    mark: '•',
    about: { code: input },
    text: templateText(`${text} ${reason}`, plan),
  });
  const blocks = [
    ...listOf('Chosen', listKind(plan, 'chosen').map(toItem)),
    ...listOf('Assumed', listKind(plan, 'assumed').map(toItem)),
  ];
  return blocks.length === 0 ? undefined : { title: 'Open inputs', blocks };
}

/** The title of a summary and its recommendation already cover these. */
const inTitle: ReadonlySet<string> = new Set(['source.kind', 'effect.kind', 'effect.harm', 'producer.idempotent']);

const mostAssumed = 3;

export function summarizeAssumptions(plan: Plan): Section | undefined {
  const sentences = listKind(plan, 'assumed')
    .filter(({ input }) => !inTitle.has(input))
    .slice(0, mostAssumed)
    .map(({ input, text }) => `${text.slice(0, -1)} (${input}).`);
  return sentences.length === 0
    ? undefined
    : { title: 'Assumed', blocks: [paragraph(templateText(sentences.join(' '), plan))] };
}

export function summarizeUnused({ unused }: Plan): Section | undefined {
  const text = unused.map(({ input, reason }) => `${input} (${reason})`).join('; ');
  return text === '' ? undefined : { title: 'Ignored', blocks: [paragraph(`${text}.`)] };
}
