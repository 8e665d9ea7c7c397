// A result that JSON documents contain as it is has one declaration: a schema, from which its type is inferred.
// The model imports only the types, so that planning does not load valibot.
import * as v from 'valibot';

/** The type of a schema's values, read-only at every depth. */
export type Shape<Schema extends v.GenericSchema> = Unchanging<v.InferOutput<Schema>>;

type Unchanging<Value> = Value extends readonly (infer Item)[]
  ? readonly Unchanging<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]: Unchanging<Value[Key]> }
    : Value;

// Named, because a declaration file would otherwise spell out the value's type without its doc comments.
export type Described<Schema extends v.GenericSchema> = v.SchemaWithPipe<
  readonly [Schema, v.DescriptionAction<v.InferOutput<Schema>, string>]
>;

/** Adds a description to the JSON Schema. An editor shows only doc comments. */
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
