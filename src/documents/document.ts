import * as v from 'valibot';
import { columnTypes, levels } from '../model/inputs.ts';
import { count, described, flag, number, text, texts } from '../model/shapes.ts';

export { count, described, flag, number, type Shape as DocumentOf, text, texts } from '../model/shapes.ts';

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
    }),
    v.title(title),
    v.description(description),
  );
}

// Written out, because the inferred return type of documentSchema produces an invalid declaration file.
type HeaderEntries<Format extends string> = {
  readonly schema: v.LiteralSchema<`dedup-planner/${Format}`, undefined>;
  readonly version: v.SchemaWithPipe<readonly [v.StringSchema<undefined>, v.DescriptionAction<string, string>]>;
};

type TitledSchema<Schema extends v.GenericSchema> = v.SchemaWithPipe<
  readonly [Schema, v.TitleAction<v.InferOutput<Schema>, string>, v.DescriptionAction<v.InferOutput<Schema>, string>]
>;

export const level = v.picklist(levels);
/** A string instead of an enum, so that documents from later versions with new units remain valid. */
export const unit = described(text, 'Such as msg/day, s, B, row/s, share or 1.');

export const designKey = v.exactOptional(described(text, 'Identifies the design. Its metrics are design.KEY.*.'));

/**
 * The fields that identify a design. `design` is its family, and `parts` lists its options and added mechanisms, such
 * as `ttl` or `outbox`. Both are plain strings, so that documents from later versions with new designs remain valid.
 */
export const namedDesign = { key: designKey, design: text, parts: texts, name: text };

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

/** The distribution of a metric when inputs with ranges are sampled. */
export const spread = described(
  v.object({ low: v.exactOptional(number), likely: v.exactOptional(number), high: v.exactOptional(number) }),
  'The 5th, 50th and 95th percentiles. An unbounded percentile is absent.',
);

export const guarantee = described(
  v.picklist(['full', 'separate-store', 'partial', 'reconciled', 'none']),
  'How well the effect is protected, from the strongest to the weakest.',
);

export const protection = described(
  v.object({
    guarantee,
    brokenBy: v.exactOptional(described(texts, 'The rules of the broken requirements that leave no guarantee.')),
    atRisk: v.exactOptional(
      described(number, 'Messages that can be lost or applied twice within the window, msg/day. Absent if unknown.'),
    ),
    exceededWindow: v.exactOptional(described(number, 'Present if a duplicate can outlast this window, in seconds.')),
  }),
  'How well the selected design protects the effect.',
);

/** An entry under `accept` in a profile. */
export const acceptance = v.object({
  rule: text,
  reason: text,
  finding: v.exactOptional(
    described(
      v.object({ rule: text, level: text, message: text, advice: v.exactOptional(text) }),
      'The accepted finding, which is not under findings. Absent if the entry no longer matches one.',
    ),
  ),
});

const quantity = v.object({ value: number, unit: v.exactOptional(unit) });

/** A budget and the result of checking a plan against it. `figures` lists the ids of the metrics that it uses. */
export const budget = v.object({
  expression: text,
  level: v.picklist(['warning', 'failure']),
  outcome: described(
    v.picklist(['met', 'broken', 'unknown', 'new']),
    'met and new (no baseline yet) pass; broken and unknown (cannot be computed) fail.',
  ),
  text: described(text, 'The result as one sentence.'),
  message: v.exactOptional(described(text, 'The message configured for the budget.')),
  reason: v.exactOptional(described(text, 'Why the outcome is unknown or new.')),
  note: v.exactOptional(
    described(text, 'Present if the budget limits a table that the selected design does not have.'),
  ),
  figures: texts,
  measured: v.exactOptional(quantity),
  limit: v.exactOptional(quantity),
  baseline: v.exactOptional(quantity),
  origin,
});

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
    v.array(v.object({ kind: text, name: v.exactOptional(text), file: text, line: count })),
    'Queues and consumers in the configuration files that were not applied, because the source uses another broker.',
  ),
);

export const replacedBudgets = v.exactOptional(
  described(
    v.array(budget),
    'Inherited budgets that the profile replaced and exceeds. They do not affect the exit code.',
  ),
);
