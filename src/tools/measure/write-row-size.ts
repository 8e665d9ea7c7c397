import { storeOf } from '../../model/index.ts';
import { withValues } from '../../model/inputs.ts';
import { writeValue } from '../../profile/written-value.ts';
import type { Comparison } from './comparison.ts';
import { estimateRowSize } from './estimate.ts';
import { shapeWords } from './row-shape.ts';
import { type MeasuredTable, selectTable } from './table.ts';

/** A measured row size on its way into a profile. */
export interface RowSizeNote {
  readonly bytesPerRow: number;
  /** When, on what, with how many rows. */
  readonly provenance: string;
}

/**
 * A profile with `inbox.rowSize` set and a comment beside it that says where the number comes from.
 * @throws InputError when the text is no profile.
 */
export const writeRowSize = (file: string, text: string, { bytesPerRow, provenance }: RowSizeNote): string =>
  writeValue(file, text, {
    path: 'inbox.rowSize',
    value: `${bytesPerRow.toFixed(1)} B`,
    comment: provenance,
    kind: 'measured ',
  });

export interface Calibration extends RowSizeNote {
  /** How the size was calculated. */
  readonly derivation: string;
  readonly warnings: readonly string[];
}

/** A load has neither the row count nor the cleanup schedule of the plan, so it corrects the planned size by a ratio. */
export function calibrateRowSize(table: MeasuredTable, { measurement, total }: Comparison, day: string): Calibration {
  const { server, shape, rows, churn } = measurement;
  const planned = estimateRowSize(table, measurement);
  const ratio = total.measured / (total.modelled ?? Number.NaN);
  const bytesPerRow = planned * ratio;
  if (!Number.isFinite(bytesPerRow)) throw new Error(`the model has no row size for the ${shape.label}`);
  const state =
    churn === undefined ? 'fresh' : `after ${churn.windows} ${churn.windows === 1 ? 'window' : 'windows'} of churn`;
  const derivation = `planned ${planned.toFixed(1)} B × ${ratio.toFixed(3)} (measured ÷ estimated)`;
  return {
    bytesPerRow,
    provenance: `measured ${day} on ${server}: ${rows.toLocaleString('en')} rows, ${shapeWords(shape)}, ${state}; ${derivation}`,
    derivation,
    warnings: listWarnings(table, bytesPerRow),
  };
}

function listWarnings({ profile, store }: MeasuredTable, bytesPerRow: number): readonly string[] {
  const named = storeOf(profile);
  const [before, after] = [selectTable(profile), selectTable(withValues(profile, { 'inbox.rowSize': bytesPerRow }))];
  return [
    named.id !== '' &&
      named !== store &&
      `This size is for ${store.name}, but the profile uses ${named.name}. Measure that store with --store.`,
    before !== after &&
      `row-size applies to every design, so the plan now selects the ${after.label}. Set design to keep the ${before.label}.`,
  ].filter((warning) => warning !== false);
}
