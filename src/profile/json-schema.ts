import * as v from 'valibot';
import { ruleCatalogue } from '../model/index.ts';
import { type InputDeclaration, inputs, sqlTypeNames } from '../model/inputs.ts';
import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema';
import { firstEffectPath } from './effect-list.ts';
import { exampleOf, describeExpected, listKnownValues, acceptsPlainNumber } from './value.ts';
import { isListInput } from './input-tree.ts';
import { schemaKey } from './keys.ts';
import { migrations } from './migration.ts';
import { listSpellings, shortNames } from './short-names.ts';

type Schema = v.GenericSchema<unknown, unknown>;

/**
 * The valibot schema of a profile, from which the JSON Schema for editors is generated. `loadProfile` does not use it,
 * because it must report every error with its line and a spelling suggestion. A test checks that both agree.
 */
export function buildProfileSchema(): Schema {
  const root = new Section();
  root.set(
    [schemaKey],
    annotate(v.string(), { title: 'schema', description: 'The path of this schema, for editors.' }),
  );
  root.set(['name'], annotate(v.string(), { title: 'name', description: 'The name shown in reports.' }));
  root.set(
    ['description'],
    annotate(v.string(), { title: 'description', description: 'A one-sentence description of the workload.' }),
  );
  const paths = v.union([v.string(), v.array(v.string())]);
  root.set(
    ['extends'],
    annotate(paths, {
      title: 'extends',
      description:
        'A preset, a file relative to this one, or a list in which later files win. This profile overrides their values.',
      examples: ['payments-ledger', './base.yaml'],
    }),
  );
  root.set(
    ['from'],
    annotate(paths, {
      title: 'from',
      description:
        'The configuration of this service: files, directories or globs relative to this file. #NAME selects a queue, client or environment.',
      examples: ['../infra#orders'],
    }),
  );
  for (const [path, declaration] of Object.entries<InputDeclaration>(inputs)) {
    const shape = inputSchema(path, declaration);
    root.set(path.split('.'), shape);
    root.set([path], shape);
  }
  for (const { from, to, values } of migrations) {
    const shape = valueSchema(to, inputs[to]);
    const withOldValues = values === undefined ? shape : v.union([shape, v.picklist([...values.keys()])]);
    const annotations = { title: inputs[to].label, description: `Deprecated. Use ${to}.` };
    const deprecated = v.pipe(annotate(withOldValues, annotations), v.metadata({ deprecated: true }));
    root.set(from.split('.'), deprecated);
    root.set([from], deprecated);
  }
  for (const short of shortNames) {
    const shape = inputSchema(short.path, { ...inputs[short.path], note: short.note });
    for (const key of listSpellings(short)) root.set([key], shape);
  }
  return root.shape();
}

/** Builds the schema of a section, such as `inbox`. Each key holds a value or a nested section. */
class Section {
  readonly #keys = new Map<string, Schema | Section>();

  set([key, ...rest]: readonly string[], shape: Schema): void {
    if (key === undefined) return;
    const existing = this.#keys.get(key);
    if (rest.length === 0) {
      // A short name such as `source` is also a section.
      this.#keys.set(
        key,
        existing instanceof Section ? v.union([allowEmptied(existing.shape(), 'object'), shape]) : shape,
      );
      return;
    }
    const section = existing instanceof Section ? existing : new Section();
    this.#keys.set(key, section);
    section.set(rest, shape);
  }

  shape(): Schema {
    const entries = [...this.#keys].map(([key, part]): [string, Schema] => [
      key,
      v.optional(this.#partShape(key, part)),
    ]);
    return v.strictObject(Object.fromEntries(entries));
  }

  #partShape(key: string, part: Schema | Section): Schema {
    if (!(part instanceof Section)) return part;
    // A composite dedup key is written as a list of columns in place of the `key` section.
    const section = allowEmptied(part.shape(), 'object');
    return key === 'key' ? v.union([section, columnsSchema()]) : section;
  }
}

interface Annotations {
  readonly title: string;
  readonly description: string;
  readonly examples?: readonly unknown[];
  readonly default?: unknown;
}

function annotate(shape: Schema, { title, description, examples, default: value }: Annotations): Schema {
  const metadata = { ...(examples && { examples: [...examples] }), ...(value !== undefined && { default: value }) };
  return v.pipe(shape, v.title(title), v.description(description), v.metadata(metadata));
}

function inputSchema(path: string, declaration: InputDeclaration): Schema {
  const { label, note } = declaration;
  const shape = valueSchema(path, declaration);
  return annotate(isListInput(declaration) ? allowEmptied(shape, 'array') : shape, {
    title: label,
    description: `${note} Expected: ${describeExpected(declaration)}.`,
    ...('example' in declaration && !isListInput(declaration) && { examples: examplesOf(path, declaration) }),
    ...('default' in declaration &&
      declaration.default !== undefined &&
      declaration.defaultVaries !== true && {
        default: declaration.kind === 'choice' ? exampleOf(declaration) : declaration.default,
      }),
  });
}

/** The values that an editor offers as completions: all known values of the input, or else one example. */
function examplesOf(path: string, declaration: InputDeclaration): readonly unknown[] {
  const knownValues = listKnownValues(path);
  return knownValues.length > 0 ? knownValues : [exampleOf(declaration)];
}

/** A section or list whose entries are all commented out is null in YAML. */
const allowEmptied = (shape: Schema, type: 'object' | 'array'): Schema =>
  v.pipe(shape, v.metadata({ type: [type, 'null'] }));

/** A quantity is a string such as `7 d`. If the unit is optional, a number is accepted too. */
const quantitySchema = (isUnitOptional: boolean): Schema =>
  isUnitOptional ? v.union([v.string(), v.pipe(v.number(), v.minValue(0))]) : v.string();

function valueSchema(path: string, declaration: InputDeclaration): Schema {
  switch (declaration.kind) {
    case 'quantity':
      return quantitySchema(acceptsPlainNumber(path, declaration.unit));
    case 'choice': {
      const words = [...declaration.choices, ...Object.keys(declaration.synonyms ?? {})];
      return path === firstEffectPath ? effectsSchema(words) : v.picklist(words);
    }
    case 'switch':
      return v.union([v.boolean(), v.picklist(['yes', 'no', 'on', 'off'])]);
    case 'text':
      return declaration.pattern === undefined ? v.string() : v.pipe(v.string(), v.regex(declaration.pattern));
    case 'quantities':
      return v.pipe(v.array(quantitySchema(acceptsPlainNumber(path, declaration.unit))), v.minLength(1));
    case 'texts':
      return v.pipe(v.array(v.string()), v.minLength(1));
    case 'columns':
      return columnsSchema();
    case 'ties':
      return v.pipe(v.array(v.pipe(v.array(v.string()), v.minLength(2))), v.minLength(1));
    default: {
      if (path === 'accept') return acceptancesSchema();
      const [subject, ...others] = declaration.fields;
      const optional = others.map((field): [string, Schema] => [field, v.optional(v.string())]);
      const required: [string, Schema][] = subject === undefined ? [] : [[subject, v.string()]];
      const record = v.strictObject(Object.fromEntries([...required, ...optional]));
      return v.array(path === 'budgets' ? v.union([record, v.string()]) : record);
    }
  }
}

function effectsSchema(words: readonly string[]): Schema {
  const word = `(?:${words.join('|')})`;
  return v.union([
    v.picklist(words),
    v.pipe(v.array(v.picklist(words)), v.minLength(1), v.maxLength(2)),
    v.pipe(v.string(), v.regex(new RegExp(`^${word} *, *${word}$`))),
  ]);
}

/** The schema of `accept`, which lists the rules whose findings the user accepts. */
function acceptancesSchema(): Schema {
  const rule = v.picklist(ruleCatalogue.map(({ id }) => id));
  return v.array(v.strictObject({ rule, reason: v.pipe(v.string(), v.regex(/\S/)) }));
}

function columnsSchema(): Schema {
  const type = v.union([v.picklist(sqlTypeNames), v.pipe(v.string(), v.regex(/^[a-z ]+\([\d, ]+\)$/))]);
  return v.pipe(v.array(v.strictObject({ type, length: v.optional(quantitySchema(true)) })), v.minLength(1));
}

/** A URN instead of a URL, because the schema is not hosted anywhere. */
const SCHEMA_ID = 'urn:dedup-planner:profile:v1';

/**
 * The JSON Schema (draft 2020-12) of a profile, generated from the input declarations that the loader uses. Import this
 * module only where the schema is needed, because it loads additional libraries.
 */
export function profileJsonSchema(): Readonly<Record<string, unknown>> {
  const schema = toJsonSchema(buildProfileSchema(), { target: 'draft-2020-12', typeMode: 'input' });
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    $id: SCHEMA_ID,
    title: 'dedup-planner profile',
    description: 'The inputs of a plan. Every key is optional; the plan lists important inputs that are missing.',
    ...omitSchemaKeyword(schema),
    properties: Object.fromEntries(
      Object.entries(schema.properties ?? {}).map(([key, part]) => [key, exposeSection(part)]),
    ),
  };
}

/**
 * A key such as `source` takes either a section or a single value, which generates an `anyOf`. This moves the section's
 * `properties` out of the `anyOf`, so that programs can find them and editors give precise errors.
 */
function exposeSection(part: JsonSchema | boolean): JsonSchema | boolean {
  const [section, value] = typeof part === 'object' ? (part.anyOf ?? []) : [];
  if (typeof section !== 'object' || section.properties === undefined || value === undefined) return part;
  const { type, ...keys } = section;
  return { ...keys, anyOf: [{ type }, value] };
}

/** Removes `$schema`, which the caller sets as the first key. */
function omitSchemaKeyword(schema: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(schema).filter(([key]) => key !== '$schema'));
}
