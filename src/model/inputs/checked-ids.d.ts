import type { IdChecks as Published } from './ids.ts';

declare module './ids.ts' {
  interface IdChecks {
    readonly maps: Published['lookups'];
  }
}
