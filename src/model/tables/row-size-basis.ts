import type { Profile } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { hasFlatRowSize } from '../stores/store-model.ts';

/** Where `inbox.bytesPerRow` comes from. A row size from a preset or the default is an assumption. */
export function rowSizeBasis(profile: Profile): 'measured' | 'stated' | 'modelled' | 'assumed' {
  if (storeOf(profile) !== undefined && !hasFlatRowSize(profile)) return 'modelled';
  const origin = profile.inputs.get('inbox.rowSize')?.origin;
  if (origin?.kind === 'file' && origin.measured !== undefined) return 'measured';
  return origin === undefined || ['default', 'preset', 'system'].includes(origin.kind) ? 'assumed' : 'stated';
}
