import { StoreError, type StoreErrorKind } from '../connections/driver.ts';
import type { StoreKind } from '../connections/store-url.ts';

const grants: Readonly<Partial<Record<StoreKind, string>>> = {
  postgres: 'measure creates a schema on the primary: GRANT CREATE ON DATABASE … TO …. --store pglite needs no server.',
  mysql: 'measure creates a database: GRANT ALL ON `dedup\\_planner\\_%`.* TO …',
  redis: 'measure writes keys and reads server statistics: ACL SETUSER … ~dedup_planner_* ~dp* +@all',
};

/** Adds the fix that applies to `measure` to an error that has none. */
export function addAdvice(error: unknown, store: StoreKind): unknown {
  if (!(error instanceof StoreError) || error.advice !== undefined) return error;
  const advice: Partial<Record<StoreErrorKind, string | undefined>> = {
    privilege: grants[store],
    full: 'Reduce --rows.',
    timeout: 'Increase --timeout or reduce --rows.',
  };
  return new StoreError(error.kind, error.message, advice[error.kind]);
}
