import * as v from 'valibot';
import { described, number, text } from './fields.ts';

/** Where a value came from. */
export const origin = v.variant('kind', [
  v.object({ kind: v.literal('flag'), flag: text }),
  v.object({
    kind: v.literal('file'),
    file: text,
    line: number,
    column: number,
    counted: v.exactOptional(described(text, 'The event log from which observe measured the value.')),
    measured: v.exactOptional(described(text, 'When and on which server measure took the value.')),
  }),
  v.object({ kind: v.literal('preset'), preset: text, line: number }),
  v.object({
    kind: v.literal('setting'),
    setting: text,
    file: text,
    line: number,
    isDefault: v.exactOptional(v.literal(true)),
  }),
  v.object({ kind: v.literal('system'), system: text, fact: text, source: text }),
  v.object({ kind: v.literal('program') }),
  v.object({ kind: v.literal('default') }),
]);
