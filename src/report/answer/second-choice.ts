import {
  allowsSimplerInbox,
  designOf,
  findPlainInbox,
  hasSimplerInbox,
  hasTable,
  lacksRowRetention,
  measureDesign,
  type Plan,
} from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import type { Text } from '../content.ts';
import { printCost } from '../sections/cost.ts';
import { present } from '../template.ts';

/** To the cent, so that a difference agrees with the prices in the table. */
const round = (value: number): number => Math.round(100 * value) / 100;

/** What a plain inbox needs beyond the recommended design, such as `21.2 GB and $8.10 per month`. Empty if nothing. */
function describeExcess(plan: Plan): string {
  const [inbox, recommended] = [findPlainInbox(plan.profile), designOf(plan.recommendation)].map((design) =>
    measureDesign(plan, design),
  );
  const [size = 0, cost = 0] = (['size', 'cost'] as const).map(
    (id) => round(inbox?.[id]?.value ?? 0) - round(recommended?.[id]?.value ?? Infinity),
  );
  return present([
    size > 0 ? printEstimate(size, 'B') : undefined,
    cost >= 0.01 ? `${printCost(cost)} per month` : undefined,
  ]).join(' and ');
}

const hasOffsets = ({ recommendation }: Plan): boolean => hasTable(designOf(recommendation), 'offsets');

/** For a user who has not chosen a design, if a plain inbox is safe and of a manageable size. */
export function offerInbox(plan: Plan): Text | undefined {
  if (!allowsSimplerInbox(plan)) return undefined;
  const excess = describeExcess(plan);
  return [
    `${excess === '' ? 'A' : 'This design saves space, but a'} plain inbox is also safe, and simpler to build. `,
    `${excess === '' ? '' : `It adds ${excess}. `}Choose it with `,
    { code: '--design inbox' },
    '.',
  ];
}

/** Why the user need not change to the recommended design. */
export function endorseOwn(plan: Plan): string {
  if (!hasSimplerInbox(plan)) return `The alternative (${plan.recommendation.name}) would need a longer window.`;
  const excess = describeExcess(plan);
  const other = hasOffsets(plan) ? 'stored offsets' : 'time partitions';
  return `There is no need to replace your inbox: ${other} would ${excess === '' ? '' : `save ${excess}, but `}need more code.`;
}

/** What decides between a correct design of the user's and the recommended one. */
export function weighChange(plan: Plan): string {
  const [own, other] = [plan.assessment, plan.recommendation].map(
    (design) => measureDesign(plan, designOf(design)).size,
  );
  const saving = (own?.value ?? 0) - (other?.value ?? Infinity);
  // Keys in rows that are never deleted outgrow any table with a window.
  return saving > 0 && !lacksRowRetention(plan.profile, designOf(plan.recommendation))
    ? `Change to the design below only if saving ${printEstimate(saving, 'B')} is worth the work.`
    : 'If you have built it, there is no need to change to the design below.';
}
