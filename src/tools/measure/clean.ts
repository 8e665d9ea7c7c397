import { type Limits, StoreError } from '../connections/driver.ts';
import type { StoreAddress } from '../connections/store-url.ts';
import { openStore } from './open-store.ts';
import { createdAt, type SpaceName } from '../connections/scratch-name.ts';

/** The result of `measure --clean`. */
export interface CleanResult {
  readonly server: string;
  readonly removed: readonly CleanedSpace[];
  /** Scratch spaces that could not be removed, each with the error message. */
  readonly kept: readonly (CleanedSpace & { readonly reason: string })[];
  /** Scratch spaces that were left alone because their runs are still active. */
  readonly inUse: readonly CleanedSpace[];
}

/** A scratch space: the schema, database, directory or keys that one run of `measure` created. */
export interface CleanedSpace {
  readonly name: SpaceName;
  readonly created: Date;
}

/**
 * Removes the scratch spaces that killed runs left in a store. It touches only objects that have both a generated name
 * and the ownership marker that `measure` stores with them.
 * @throws StoreError if connecting to the store or listing its scratch spaces fails.
 */
export async function clean(address: StoreAddress, limits: Limits): Promise<CleanResult> {
  const store = await openStore(address, limits);
  try {
    const leftovers = await store.leftovers();
    const listSpaces = (inUse: boolean): readonly CleanedSpace[] =>
      leftovers.filter((space) => space.inUse === inUse).map(({ name }) => ({ name, created: createdAt(name) }));
    const removed: CleanedSpace[] = [];
    const kept: CleanResult['kept'][number][] = [];
    for (const space of listSpaces(false)) {
      try {
        await store.drop(space.name);
        removed.push(space);
      } catch (error) {
        if (!(error instanceof StoreError)) throw error;
        kept.push({ ...space, reason: error.message });
      }
    }
    return { server: store.server, removed, kept, inUse: listSpaces(true) };
  } finally {
    await store.close();
  }
}
