import type { Design, DesignContext } from '../designs/design.ts';
import { keyTableOf } from '../designs/key-table.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { compileOnce, evaluateWorksheet, type FixedValues, type Worksheet } from '../evaluation/worksheet.ts';
import { constants } from '../formula/constants.ts';
import type { Profile } from '../inputs/profile.ts';
import { capabilitiesOf, keysAreSeparate } from '../stores/capabilities.ts';
import { hasFlatRowSize } from '../stores/store-model.ts';
import { declareProvisioning, type Footprint } from './demand-figures.ts';

export function footprintOf(profile: Profile, design: Design): Footprint {
  const { inMemory, ids } = capabilitiesOf(profile);
  const onDisk = ids.includes('dynamodb') ? 'items' : 'disk';
  return {
    table: keyTableOf(design),
    // Offsets stay in the effect's database even if the keys are stored elsewhere.
    hasOffsets:
      design.id === 'stored-position' && !design.parts.includes('kept-by-the-sink') && !keysAreSeparate(profile),
    medium: inMemory === true ? 'memory' : onDisk,
  };
}

export const footprintKey = ({ table, hasOffsets, medium }: Footprint): string => `${table} ${hasOffsets} ${medium}`;

export const isStateless = ({ table, hasOffsets }: Footprint): boolean => table === undefined && !hasOffsets;

/** Whether the design has a short-window table of unknown retention, which makes its sizes lower bounds. */
export const isUnsized = ({ value }: DesignContext, design: Design): boolean =>
  keyTableOf(design) === 'short-window' && value('narrowCheck.rows') === undefined;

/** Evaluates the `provision.*` figures for one design. */
export function sizeResources({ profile, value }: DesignContext, design: Design): Worksheet {
  const footprint = footprintOf(profile, design);
  const read = (id: string): number => value(id) ?? inputNumber(profile, id);
  const joinsEffect = design.id === 'keyed-inbox' && !keysAreSeparate(profile) && read('inbox.usesClaims') === 0;
  const lookups: FixedValues = {
    'provision.inTransaction': {
      label: "writes join the effect's transaction",
      unit: '1',
      value: Number(footprint.hasOffsets || joinsEffect),
      source: '1, unless keys are claimed first or kept in a separate store',
    },
    'provision.rehashFactor': {
      label: 'peak memory relative to the data',
      unit: '1',
      value: hasFlatRowSize(profile) ? 1 : constants.redisGrowth.value,
      source: 'measured on Redis 7; a stated row size is used as it is',
    },
  };
  const sheet = compileOnce(footprintKey(footprint), () => declareProvisioning(footprint));
  return evaluateWorksheet(sheet, lookups, read);
}
