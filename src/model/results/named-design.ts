import * as v from 'valibot';
import { designNames } from '../inputs/design.ts';
import { described, type Shape, text, texts } from './fields.ts';

/** The name of a design, as `--design` takes it. */
export type DesignName = (typeof designNames)[number];

export const designName = described(
  v.nullable(v.picklist(designNames)),
  'A value of --design. Null for a producer alone.',
);

/** How a document identifies a design. */
export type DesignIdentity = Shape<typeof designIdentity>;

export const designIdentity = v.object({
  design: designName,
  /** Its options and added mechanisms, such as `ttl` or `idempotent-producer`. */
  parts: described(texts, 'Its options and added mechanisms, such as ttl or idempotent-producer.'),
  /** For people. It can be reworded. */
  name: described(text, 'For people. It can be reworded.'),
});

export interface NamedDesign extends DesignIdentity {
  /** The part of its metric ids that follows `design.`. */
  readonly key: string;
}
