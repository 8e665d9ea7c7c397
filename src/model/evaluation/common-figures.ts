import { horizons, observed, window } from '../delivery/delay-figures.ts';
import { oldestMessages } from '../delivery/oldest-messages.ts';
import { duplicates, repeats, traffic } from '../delivery/duplicates.ts';
import { errorFigures } from '../delivery/handler-errors.ts';
import { crashes, rebalances } from '../delivery/interruptions.ts';
import { capacity, leases } from '../delivery/lease-figures.ts';
import { lossFigures } from '../delivery/loss.ts';
import { relayFigures } from '../delivery/relay-figures.ts';
import { runFigures } from '../delivery/runs.ts';
import { declareMissed } from '../designs/coverage.ts';
import { allDesigns } from '../designs/index.ts';
import { selectionFigures } from '../designs/selection-figures.ts';
import { uniqueKeyFigures } from '../designs/unique-row.ts';
import { warehouseFigures } from '../designs/warehouse.ts';
import type { Declarations } from '../formula/figure.ts';
import { cleanupFigures, cleanupRuns } from '../tables/cleanup-figures.ts';
import { inboxFigures } from '../tables/inbox-figures.ts';
import { loadSettings } from '../tables/load-settings.ts';
import { retentionFigures } from '../tables/missed-duplicates.ts';
import { offsetFigures } from '../tables/offsets.ts';
import { outboxFigures } from '../tables/outbox.ts';
import { overhead } from '../tables/overhead.ts';
import { dedupTableFigures } from '../tables/dedup-table.ts';
import { uncleanedFigures } from '../tables/uncleaned.ts';

/** The formulas that are the same for every store and design, in reading order. */
export const commonFigures: Declarations = {
  ...traffic,
  ...duplicates,
  ...rebalances,
  ...crashes,
  ...leases,
  ...runFigures,
  ...errorFigures,
  ...capacity,
  ...inboxFigures,
  ...offsetFigures,
  ...dedupTableFigures,
  ...overhead,
  ...loadSettings,
  ...cleanupFigures,
  ...cleanupRuns,
  ...horizons,
  ...oldestMessages,
  ...uncleanedFigures,
  ...window,
  ...retentionFigures,
  ...lossFigures,
  ...repeats,
  ...outboxFigures,
  ...relayFigures,
  ...observed,
  ...selectionFigures,
  ...uniqueKeyFigures,
  ...warehouseFigures,
  ...declareMissed(allDesigns.flatMap(({ passes }) => passes ?? [])),
};
