import { precedenceOf, type Profile, type TableSection } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';

/** Where `inbox.bytesPerRow` comes from. A row size from a preset or the default is an assumption. */
export function rowSizeBasis(profile: Profile): 'measured' | 'stated' | 'modelled' | 'assumed' {
  if (storeOf(profile).model !== undefined && !hasFlatRowSize(profile)) return 'modelled';
  const origin = profile.inputs.get('inbox.rowSize')?.origin;
  if (origin?.kind === 'file' && origin.measured !== undefined) return 'measured';
  return origin === undefined || ['default', 'preset', 'system'].includes(origin.kind) ? 'assumed' : 'stated';
}

const shapeKeys = [
  'key.type',
  'key.length',
  'key.columns',
  'key.order',
  'key.groups',
  'columns',
  'indexes',
  'table.columns',
];

/** Whether key, columns or indexes come from a more specific source than the row size, such as a file over a preset. */
export function shapeOverridesRowSize(profile: Profile, table: TableSection = 'inbox'): boolean {
  const weight = precedenceOf(profile, `${table}.rowSize`);
  return shapeKeys.some((key) => precedenceOf(profile, `${table}.${key}`) > weight);
}

/** Whether a stated row size is used instead of the model of the store. */
export const hasFlatRowSize = (profile: Profile, table: TableSection = 'inbox'): boolean =>
  precedenceOf(profile, `${table}.rowSize`) > 0 && !shapeOverridesRowSize(profile, table);
