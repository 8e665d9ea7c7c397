import type { Decision, Plan } from '../../model/index.ts';
import type { ListItem, Section } from '../content.ts';
import { listOf, templateText } from '../template.ts';

const listKind = ({ decisions }: Plan, wanted: Decision['kind']): readonly Decision[] =>
  decisions.filter(({ kind }) => kind === wanted);

/** Every value that the planner chose or assumed with its reason, and the inputs that are missing. */
export function decisionsSection(plan: Plan): Section | undefined {
  const toItem = ({ input, text, reason }: Decision): ListItem => ({
    mark: '•',
    about: { code: input },
    text: templateText(`${text} ${reason}`, plan),
  });
  const blocks = [
    ...listOf('Chosen', listKind(plan, 'chosen').map(toItem)),
    ...listOf('Assumed', listKind(plan, 'assumed').map(toItem)),
    ...listOf(
      'Missing',
      plan.missing.map(({ input, readOff }) => ({ mark: '•', about: { code: input }, text: readOff })),
    ),
  ];
  return blocks.length === 0 ? undefined : { title: 'Open inputs', blocks };
}
