import { storeOf } from '../../model/index.ts';
import { withValues } from '../../model/inputs.ts';
import { writeValue } from '../../profile/written-value.ts';
import type { Comparison } from './comparison.ts';
import { estimateRowSize } from './estimate.ts';
import { describeRowShape } from './row-shape.ts';
import { type MeasuredTable, selectTable } from './table.ts';

/** A row size to write into a profile. */
export interface RowSizeNote {
  readonly bytesPerRow: number;
  /** The comment to write with the value: the date, server and row count of the measurement. */
  readonly provenance: string;
}

/**
 * Returns the profile's text with `inbox.rowSize` set, and with a comment that says how it was measured.
 * @throws InputError if the text is not a profile.
 */
export const writeRowSize = (file: string, text: string, { bytesPerRow, provenance }: RowSizeNote): string =>
  writeValue(file, text, {
    path: 'inbox.rowSize',
    value: `${bytesPerRow.toFixed(1)} B`,
    comment: provenance,
    // An existing comment with this prefix is from an earlier measurement, and is replaced.
    commentPrefix: 'measured ',
  });

export interface Calibration extends RowSizeNote {
  /** How the size was calculated. */
  readonly derivation: string;
  readonly warnings: readonly string[];
}

/**
 * The row size to save in the profile. The test load has neither the row count nor the cleanup schedule of the plan, so
 * the measured size is not used directly. Instead, the planned size is multiplied by measured ÷ estimated.
 */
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
    provenance: `measured ${day} on ${server}: ${rows.toLocaleString('en')} rows, ${describeRowShape(shape)}, ${state}; ${derivation}`,
    derivation,
    warnings: listWarnings(table, bytesPerRow),
  };
}

function listWarnings({ profile, store }: MeasuredTable, bytesPerRow: number): readonly string[] {
  const profileStore = storeOf(profile);
  const [before, after] = [selectTable(profile), selectTable(withValues(profile, { 'inbox.rowSize': bytesPerRow }))];
  return [
    profileStore.id !== '' &&
      profileStore !== store &&
      `This size is for ${store.name}, but the profile uses ${profileStore.name}. Measure that store with --store.`,
    before !== after &&
      `row-size applies to every design, so the plan now selects the ${after.label}. Set design to keep the ${before.label}.`,
  ].filter((warning) => warning !== false);
}
