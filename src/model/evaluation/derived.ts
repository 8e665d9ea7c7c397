import { commitInputs } from '../delivery/commits.ts';
import { bufferInputs } from '../delivery/deliveries.ts';
import { errorInputs } from '../delivery/handler-errors.ts';
import { leaseInputs } from '../delivery/leases.ts';
import { lossInputs } from '../delivery/loss.ts';
import { oldestMessageInputs } from '../delivery/oldest-messages.ts';
import { redeliveryInputs } from '../delivery/redelivery.ts';
import { outboxInputs } from '../delivery/relay.ts';
import { dedupTableInputs } from '../delivery/resends.ts';
import { retryInputs } from '../delivery/retries.ts';
import { runInputs } from '../delivery/runs.ts';
import { shutdownInputs } from '../delivery/shutdown.ts';
import { assumedResendInputs } from '../delivery/unknown-delays.ts';
import { allTables } from '../designs/index.ts';
import { selectionInputs } from '../designs/selection-figures.ts';
import { uniqueKeyInputs } from '../designs/unique-row.ts';
import { warehouseInputs } from '../designs/warehouse.ts';
import type { DerivedInput } from '../inputs/profile.ts';
import { stores } from '../stores/index.ts';
import { cleanupInputs } from '../tables/cleanup-figures.ts';
import { consumerOutboxInputs } from '../tables/consumer-outbox.ts';
import { partitionInputs } from '../tables/inbox.ts';
import { loadInputs } from '../tables/load-settings.ts';
import { overheadInputs } from '../tables/overhead.ts';
import { retentionLimitInputs } from '../tables/retention-inputs.ts';
import { listTableInputs } from '../tables/table-inputs.ts';
import { cleanupIndexInputs } from '../tables/cleanup-index.ts';
import { uncleanedInputs } from '../tables/uncleaned.ts';

const commonInputs: Readonly<Record<string, DerivedInput>> = {
  ...retryInputs,
  ...bufferInputs,
  ...leaseInputs,
  ...runInputs,
  ...shutdownInputs,
  ...errorInputs,
  ...redeliveryInputs,
  ...oldestMessageInputs,
  ...lossInputs,
  ...commitInputs,
  ...outboxInputs,
  ...consumerOutboxInputs,
  ...dedupTableInputs,
  ...assumedResendInputs,
  ...cleanupInputs,
  ...retentionLimitInputs,
  ...uncleanedInputs,
  ...cleanupIndexInputs,
  ...partitionInputs,
  ...overheadInputs,
  ...loadInputs,
  ...selectionInputs,
  ...uniqueKeyInputs,
  ...warehouseInputs,
};

/**
 * All derived inputs, by the name that formulas use. A derived input is a number that code computes from the profile
 * for formulas to read, such as the sum of a list or a choice as 1 or 0.
 */
export const derivedInputs: ReadonlyMap<string, DerivedInput> = new Map([
  ...Object.entries(commonInputs),
  ...stores.flatMap(({ model }) => Object.entries(model?.settings ?? {})),
  ...allTables.flatMap(listTableInputs),
]);
