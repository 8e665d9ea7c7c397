import { nameChoice } from '../designs/choices.ts';
import { hasTable, haveSameTables } from '../designs/design.ts';
import { designOf, hasShortWindow } from '../designs/index.ts';
import { isOpen, type Values, withValues } from '../inputs/profile.ts';
import { findPlainInbox, isInboxEnough } from '../recommend/alternative.ts';
import type { Finding } from '../results/finding.ts';
import type { Plan } from '../results/plan.ts';
import type { ComparedDesign } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { isClearlyCheaper, readExpense } from './expense.ts';
import { plan, unprinted } from './plan.ts';
import { shortWindowInput } from '../tables/shared-window.ts';

/** The best alternative to the design that a summary advises. */
export interface Rival {
  readonly row: ComparedDesign;
  /** The inputs that select it with the window of its row. */
  readonly values: Values;
  /** The plan with those inputs. */
  readonly plan: Plan;
  /** The worst failure or warning that choosing it would add. */
  readonly problem: Finding | undefined;
}

/** Whether this is a plain inbox so small that the space which another design saves is not worth its code. */
export function isManageableInbox({
  design,
  misses,
  plan: { profile, figures, recommendation },
}: ComparedDesign): boolean {
  const context = { profile, value: (id: string) => figures.get<string>(id)?.value, assumed: [] };
  return misses.length === 0 && design === findPlainInbox(profile) && isInboxEnough(context, designOf(recommendation));
}

function tryRival(row: ComparedDesign, current: Plan): Rival {
  const { design, figures } = row;
  // A replay that is only assumed must not rule out the window that the user asked for.
  const limitsReplay = isOpen(current.profile, 'horizons.replay') && row.misses.some(({ id }) => id === 'replay');
  const values = {
    design: nameChoice(design),
    ...(limitsReplay && { 'horizons.replay': figures.window?.value }),
    ...row.values,
    ...(hasShortWindow(design) && { [shortWindowInput]: figures.window?.value }),
  };
  const other = row.values && !limitsReplay ? row.plan : plan(withValues(current.profile, values), unprinted);
  const isNew = ({ rule, level }: Finding): boolean =>
    level !== 'info' && !current.findings.some((each) => each.rule === rule && each.level === level);
  return { row, values, plan: other, problem: other.findings.find(isNew) };
}

/** The cheapest row with the same guarantee that adds no problem, or else the cheapest with its problem. */
export function findRival({ rows, advised, load }: DesignComparison): Rival | undefined {
  if (advised === undefined) return undefined;
  const { design, isRecommended } = advised;
  if (isRecommended && !hasTable(design, 'keys') && !hasTable(design, 'offsets')) return undefined;
  const rank = (row: ComparedDesign): number =>
    isRecommended
      ? Number(!advised.isOwn && isManageableInbox(row))
      : Math.max(2 * Number(isClearlyCheaper(row, advised, load)), Number(row.isRecommended));
  const candidates = rows
    .filter((row) => row !== advised && !row.isOwn && row.isFixed === advised.isFixed)
    .filter((row) => row.isRecommended || row.misses.every(({ kind }) => kind === 'late'))
    // Offsets with and without the idempotent producer are one choice, but the user's own inbox can be shortened.
    .filter(
      (row) =>
        (row.isShortened === true && !isRecommended) ||
        nameChoice(row.design) !== nameChoice(design) ||
        hasShortWindow(row.design) !== hasShortWindow(design),
    )
    .toSorted(
      (one, other) =>
        rank(other) - rank(one) ||
        readExpense(one, load) - readExpense(other, load) ||
        readExpense(one, 'size') - readExpense(other, 'size') ||
        0,
    );
  let first: Rival | undefined;
  for (const row of candidates) {
    const rival = tryRival(row, advised.plan);
    // Another input, such as a declared table, can keep the name from selecting this design.
    if (!haveSameTables(designOf(rival.plan.assessment), row.design)) continue;
    if (rival.problem === undefined) return rival;
    first ??= rival;
  }
  return first;
}
