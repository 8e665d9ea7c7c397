import { isCandidate, listDesignsNamed } from '../designs/choices.ts';
import { supportsDesign } from '../designs/condition.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { readOptionalChoice, isExplicit, isStated, type ResolvedInput } from '../inputs/profile.ts';

/**
 * Whether this is how 0.4.0 saved a provider's key with reconciliation: as `at-least-once`, with the window of its call
 * results. A design that removes nothing has no window, and 0.4.0 did not know the synonym `none` in a file.
 */
export function isSavedProviderKey(context: DesignContext): boolean {
  const design = context.profile.inputs.get('design');
  return (
    design?.written === 'at-least-once' &&
    design.origin.kind === 'file' &&
    isStated(context.profile, 'inbox.window') &&
    // It reconciled only if it knew the retention of the keys.
    context.profile.inputs.has('effect.idempotencyKeyWindow') &&
    isCandidate(context, designs.reconcileProviderKey)
  );
}

/** The name under which a stated design is saved, so that no new file is taken for one of those. */
export const spellDesign = ({ value, written, origin }: ResolvedInput): string =>
  value === 'at-least-once' && origin.kind !== 'file' ? 'none' : written;

/** The designs of a name that have no part beyond those that the name promises or the profile states. */
export function listStatedDesigns(context: DesignContext, name: string, recommended: Design): readonly Design[] {
  const { profile } = context;
  if (isSavedProviderKey(context)) return listDesignsNamed('provider-key');
  const all = listDesignsNamed(name);
  // The database decides whether it or the handler stores the offsets. No hazard turns one into the other.
  const isSink =
    recommended === designs.sinkPosition ||
    (isCandidate(context, designs.sinkPosition) && supportsDesign(context, 'effect', 'keyed-inbox') === false);
  const named = all.includes(designs.sinkPosition)
    ? all.filter((design) => (design === designs.sinkPosition) === isSink)
    : all;
  // For an insert, this name stands for its unique key, even if the rows are deleted too early.
  if (named.includes(designs.uniqueRow) && isCandidate(context, designs.uniqueRow)) return [designs.uniqueRow];
  // Reconciliation has no name of its own, and is recommended only where nothing can remove a duplicate.
  if (name === 'at-least-once') return [named.includes(recommended) ? recommended : designs.atLeastOnce];
  if (name === 'broker-transactions') {
    const hasStore =
      isExplicit(profile, 'inbox.shortWindow.length') && isCandidate(context, designs.brokerTransactionsNarrow);
    return [hasStore ? designs.brokerTransactionsNarrow : designs.brokerTransactions];
  }
  // Offsets alone would hide what is wrong with the dedup table that the user has.
  if (
    name !== 'stored-offsets-only' &&
    isExplicit(profile, 'inbox.shortWindow.length') &&
    named.includes(designs.storedPosition)
  )
    return named.filter((design) => design !== designs.storedPosition);
  const isKeyAlone =
    named.includes(designs.externalIdempotencyKey) &&
    readOptionalChoice(profile, 'practices.callResults') === 'dropped';
  return isKeyAlone ? [designs.externalIdempotencyKey] : named;
}
