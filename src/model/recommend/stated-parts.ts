import { isCandidate, listDesignsNamed } from '../designs/choices.ts';
import { supportsDesign } from '../designs/condition.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { designs, hasDedupTable } from '../designs/index.ts';
import { readOptionalChoice, isExplicit, isUserEntered, type Profile } from '../inputs/profile.ts';

/**
 * Whether the user gives the dedup table a window of its own, which keeps the table even if nothing is resent. A copy
 * of `window` does not, because that may only size the inbox for the comparison.
 */
function statesDedupTable({ inputs }: Profile): boolean {
  const [own, window] = [inputs.get('inbox.shortWindow.length'), inputs.get('inbox.window')];
  // A saved plan has no shared objects, so the origins are compared by their content.
  const isCopy = JSON.stringify([own?.value, own?.origin]) === JSON.stringify([window?.value, window?.origin]);
  return isUserEntered(own) && !isCopy;
}

/**
 * The designs that a stated design name can mean. They have only the parts, such as a dedup table, that the name
 * implies or the profile states.
 */
export function listStatedDesigns(context: DesignContext, name: string, recommended: Design): readonly Design[] {
  const { profile } = context;
  const all = listDesignsNamed(name);
  // Either the sink stores the offsets itself or the handler does. That depends on the database, so only one of the two
  // variants is returned, even if it turns out to be unsafe.
  const isSink =
    recommended === designs.sinkPosition ||
    (isCandidate(context, designs.sinkPosition) && supportsDesign(context, 'effect', 'keyed-inbox') === false);
  const named = all.includes(designs.sinkPosition)
    ? all.filter((design) => (design === designs.sinkPosition) === isSink)
    : all;
  // If the effect is an insert and `name` can mean the unique key of the inserted row, it means only that, even if rows
  // are deleted too early.
  if (named.includes(designs.uniqueRow) && isCandidate(context, designs.uniqueRow)) return [designs.uniqueRow];
  // Reconciliation is also stated as `at-least-once`. It applies only if it is recommended, which happens where no
  // design can remove a duplicate.
  if (name === 'at-least-once') return [named.includes(recommended) ? recommended : designs.atLeastOnce];
  if (name === 'broker-transactions') {
    const hasStore =
      isExplicit(profile, 'inbox.shortWindow.length') && isCandidate(context, designs.transactionsWithDedupTable);
    return [hasStore ? designs.transactionsWithDedupTable : designs.brokerTransactions];
  }
  // A stated window means that the user has a dedup table. Exclude the design without that table, because selecting it
  // would hide the table's problems.
  if (
    name !== 'stored-offsets-only' &&
    isExplicit(profile, 'inbox.shortWindow.length') &&
    named.includes(designs.storedPosition)
  )
    return named.filter((design) =>
      statesDedupTable(profile) ? hasDedupTable(design) : design !== designs.storedPosition,
    );
  const isKeyAlone =
    named.includes(designs.externalIdempotencyKey) &&
    readOptionalChoice(profile, 'practices.callResults') === 'dropped';
  return isKeyAlone ? [designs.externalIdempotencyKey] : named;
}
