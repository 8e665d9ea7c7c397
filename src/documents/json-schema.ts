import { toJsonSchema } from '@valibot/to-json-schema';
import type { GenericSchema } from 'valibot';

/** A JSON Schema, or a part of one. */
export interface JsonSchema {
  readonly [keyword: string]: unknown;
}

/**
 * The JSON Schema (draft 2020-12) of a JSON output format. Import this module only where a schema is needed, because it
 * loads an additional library.
 */
export function jsonSchemaOf(document: GenericSchema): JsonSchema {
  const { $schema, title, description, ...rest } = toJsonSchema(document, {
    target: 'draft-2020-12',
    typeMode: 'input',
  });
  return { $schema, title, description, ...rest };
}
