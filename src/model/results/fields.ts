// Helpers for declaring result types as valibot schemas. A result that appears unchanged in JSON output is declared
// once, as a schema, and its TypeScript type is inferred from that. The planning code imports only the types, so that
// planning does not load valibot.
import * as v from 'valibot';
import { units } from '../../units/index.ts';

/** The type of a schema's values, read-only at every depth. */
export type Shape<Schema extends v.GenericSchema> = Unchanging<v.InferOutput<Schema>>;

type Unchanging<Value> = Value extends readonly (infer Item)[]
  ? readonly Unchanging<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]: Unchanging<Value[Key]> }
    : Value;

// The return type of `described`. It needs a name, because the emitted .d.ts files would otherwise expand the type of
// the value inline and lose its doc comments.
export type Described<Schema extends v.GenericSchema> = v.SchemaWithPipe<
  readonly [Schema, v.DescriptionAction<v.InferOutput<Schema>, string>]
>;

/** Adds a description to the generated JSON Schema. Editors do not show it, so a field may also need a doc comment. */
export function described<const Schema extends v.GenericSchema>(
  schema: Schema,
  description: string,
): Described<Schema> {
  return v.pipe(schema, v.description(description));
}

export const text = v.string();
export const texts = v.array(text);
export const number = v.number();
export const count = v.pipe(v.number(), v.integer(), v.minValue(0));
export const flag = v.boolean();
export const unit = v.picklist(units);
