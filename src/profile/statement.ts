import type { Growth, InputValue, Origin, ResolvedInput } from '../model/inputs.ts';
import type { QuantityRange } from '../units/index.ts';
import type { Where } from './provenance.ts';
import type { ShortName } from './short-names.ts';

/** One value that was said, in base units, with the words it was said in and where. */
export interface Statement extends Where, Pick<ResolvedInput, 'excerpts' | 'hides'> {
  readonly path: string;
  readonly value: InputValue;
  readonly range?: QuantityRange;
  readonly written: string;
  readonly origin: Origin;
  readonly alias?: string;
  readonly growth?: Growth;
  /** The short name that it was stated under. */
  readonly short?: ShortName;
}
