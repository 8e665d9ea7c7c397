// Turns on compile-time checks of literal ids in `IdMap.get` and `IdMap.has`, by adding the key `maps` to `IdChecks`.
// This file is not published, so users of the library can still pass any string.
import type { IdChecks as Published } from './ids.ts';

declare module './ids.ts' {
  interface IdChecks {
    readonly maps: Published['lookups'];
  }
}
