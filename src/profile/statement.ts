import type { Growth, InputValue, Origin, ResolvedInput } from '../model/inputs.ts';
import type { QuantityRange } from '../units/index.ts';
import type { ValueLocation } from './provenance.ts';
import type { ShortName } from './short-names.ts';

/** The value of one input as given by one source, such as a flag or a file, with its location. */
export interface Statement
  extends ValueLocation, Pick<ResolvedInput, 'excerpts' | 'hides' | 'outranksWindow' | 'items'> {
  /** The dotted path of the input, such as `inbox.window`. */
  readonly path: string;
  /** In base units, such as seconds or bytes. */
  readonly value: InputValue;
  readonly range?: QuantityRange;
  /** The original text, such as `7 d`. */
  readonly written: string;
  readonly origin: Origin;
  /** The product name that the user gave, if `value` is the id of the system that models the product. */
  readonly alias?: string;
  /** How the value scales with the throughput, as for a drain rate of `3x`. */
  readonly growth?: Growth;
  /** Present if the key was a short name, such as `window` for `inbox.window`. */
  readonly short?: ShortName;
}
