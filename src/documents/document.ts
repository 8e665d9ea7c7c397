import * as v from 'valibot';
import { columnTypes, levels } from '../model/inputs.ts';
import { budgetVerdict, described, flag, ignoredQueue, number, origin, text, texts, unit } from '../model/shapes.ts';

export {
  count,
  described,
  flag,
  number,
  origin,
  type Shape as DocumentOf,
  text,
  texts,
  unit,
} from '../model/shapes.ts';

/** The title and description in the JSON Schema of a document. */
export interface DocumentInfo {
  readonly title: string;
  readonly description: string;
}

/**
 * Defines one of the tool's JSON output formats. Its TypeScript type, JSON Schema and validation all derive from the
 * result. Unknown keys are allowed, so that a later release can add fields. Changing the meaning of a field requires a
 * new format version.
 * @param format the format's name and version, such as `plan/v1`, which each document states in its `schema` field
 */
export function documentSchema<const Format extends string, Entries extends v.ObjectEntries>(
  format: Format,
  { title, description }: DocumentInfo,
  entries: Entries,
): TitledSchema<v.ObjectSchema<HeaderEntries<Format> & Entries, undefined>> {
  return v.pipe(
    v.object({
      schema: v.literal(`dedup-planner/${format}`),
      version: described(v.string(), 'The version of dedup-planner that wrote the document.'),
      ...entries,
      checksum: v.exactOptional(described(v.string(), 'Added by --output, to show whether the file was edited.')),
    }),
    v.title(title),
    v.description(description),
  );
}

// Written out, because the inferred return type of documentSchema produces an invalid declaration file.
type HeaderEntries<Format extends string> = {
  readonly schema: v.LiteralSchema<`dedup-planner/${Format}`, undefined>;
  readonly version: DescribedText;
  readonly checksum: v.ExactOptionalSchema<DescribedText, undefined>;
};

type DescribedText = v.SchemaWithPipe<readonly [v.StringSchema<undefined>, v.DescriptionAction<string, string>]>;

type TitledSchema<Schema extends v.GenericSchema> = v.SchemaWithPipe<
  readonly [Schema, v.TitleAction<v.InferOutput<Schema>, string>, v.DescriptionAction<v.InferOutput<Schema>, string>]
>;

export const level = v.picklist(levels);

/** A column of a dedup key or of a table. `length` is in bytes. */
export const column = v.strictObject({
  type: v.picklist(columnTypes),
  length: v.exactOptional(number),
});

/** The value of an input. */
export const inputValue = described(
  v.union([number, text, flag, v.array(number), texts, v.array(column), v.array(texts), v.array(v.record(text, text))]),
  'A number in the base unit, a string, a boolean or a list.',
);

/** An input of the profile. `written` is its original text, such as `7 d`. */
export const input = v.object({
  value: inputValue,
  unit: v.exactOptional(unit),
  written: text,
  alias: v.exactOptional(
    described(text, 'The name in the profile, if it stands for another value, as a product does.'),
  ),
  range: v.exactOptional(
    described(
      v.object({ low: number, likely: v.exactOptional(number), high: number }),
      'The bounds of an input given as a range. Its value is the likely value, or else the midpoint.',
    ),
  ),
  origin,
});

/** The distribution of a metric when inputs with ranges are sampled. */
export const spread = described(
  v.object({ low: v.exactOptional(number), likely: v.exactOptional(number), high: v.exactOptional(number) }),
  'The 5th, 50th and 95th percentiles. An unbounded percentile is absent.',
);

/** A budget and the result of checking a plan against it. */
export const budget = v.object({ ...budgetVerdict.entries, text: described(text, 'The result as one sentence.') });

/**
 * A system's built-in dedup window. `scope` is where ids are compared, such as a queue or a producer session. A
 * `sliding` window restarts on new traffic. `countLimit` bounds the window by a number of `countOf`, such as ids or
 * batches.
 */
export const systemDedupWindow = v.object({
  kind: text,
  scope: text,
  sliding: flag,
  onByDefault: flag,
  seconds: v.exactOptional(number),
  minimumSeconds: v.exactOptional(number),
  maximumSeconds: v.exactOptional(number),
  countLimit: v.exactOptional(number),
  countOf: v.exactOptional(text),
});

export const ignoredQueues = v.exactOptional(
  described(
    v.array(ignoredQueue),
    'Queues and consumers in the configuration files that were not applied, because the source uses another broker.',
  ),
);
