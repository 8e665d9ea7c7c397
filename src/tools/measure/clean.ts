import { type Limits, StoreError } from '../connections/driver.ts';
import type { StoreAddress } from '../connections/store-url.ts';
import { openStore } from './open-store.ts';
import { createdAt, type SpaceName } from '../connections/scratch-name.ts';

/** What a clean-up did. */
export interface Cleaned {
  readonly server: string;
  readonly removed: readonly CleanedSpace[];
  /** What the store would not let go, with its reason. */
  readonly kept: readonly (CleanedSpace & { readonly reason: string })[];
  /** What runs that are still going own; it stays. */
  readonly inUse: readonly CleanedSpace[];
}

/** Something that a run had left behind. */
export interface CleanedSpace {
  readonly name: SpaceName;
  readonly created: Date;
}

/**
 * Removes what killed runs left in a store: objects that have both the name and the marker of a run, and no others.
 * @throws StoreError when the store cannot be asked.
 */
export async function clean(address: StoreAddress, limits: Limits): Promise<Cleaned> {
  const store = await openStore(address, limits);
  try {
    const found = await store.leftovers();
    const described = (inUse: boolean): readonly CleanedSpace[] =>
      found.filter((space) => space.inUse === inUse).map(({ name }) => ({ name, created: createdAt(name) }));
    const removed: CleanedSpace[] = [];
    const kept: Cleaned['kept'][number][] = [];
    for (const space of described(false)) {
      try {
        await store.drop(space.name);
        removed.push(space);
      } catch (error) {
        if (!(error instanceof StoreError)) throw error;
        kept.push({ ...space, reason: error.message });
      }
    }
    return { server: store.server, removed, kept, inUse: described(true) };
  } finally {
    await store.close();
  }
}
