import * as v from 'valibot';
import {
  count,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  level,
  number,
  text,
  texts,
} from '../../documents/document.ts';

const place = { file: text, line: count };
const position = v.object(place);
const setting = { setting: described(text, 'The name of the setting in the configuration file.'), ...place };

const value = v.object({
  input: described(text, 'The profile input that the setting maps to.'),
  value: v.union([number, text, v.boolean(), v.array(number), texts]),
  ...setting,
  from: v.exactOptional(described(position, 'Where the value is defined, if the setting refers to a variable.')),
  default: v.exactOptional(described(v.literal(true), 'The setting is absent, so its default applies.')),
  of: v.exactOptional(described(text, 'The queue, consumer or producer, where there are several.')),
});

/** An input that the files do not determine, or a choice between several queues or clients. `why` gives the reason. */
const question = v.object({
  ...setting,
  why: text,
  input: v.exactOptional(text),
  among: v.exactOptional(described(texts, 'The names that FILE#NAME can select.')),
});

/** The JSON output of `settings`: the values, open questions and findings from the configuration files of a service. */
export const settingsSchema = documentSchema(
  'settings/v1',
  {
    title: 'Values and findings from configuration files',
    description: 'Numbers are in SI units: seconds, bytes, per second, fractions from 0 to 1. Line numbers start at 1.',
  },
  {
    // `kinds` lists what the file configures, such as `sqs-queue` or `kafka-consumer`.
    files: v.array(v.object({ file: text, syntax: text, kinds: texts })),
    filesScanned: v.exactOptional(described(count, 'Files examined, including those without relevant settings.')),
    values: v.array(value),
    questions: v.array(question),
    // Settings that have no effect. `because` is the reason, or the name of the setting that disables them.
    dead: v.array(
      v.object({
        ...setting,
        because: text,
        isSetting: described(flag, 'Whether `because` is the name of the setting that disables this one.'),
      }),
    ),
    // Inputs that the files set to different values, with no precedence between them.
    conflicts: v.array(v.object({ input: text, places: v.array(position) })),
    findings: v.array(v.object({ rule: text, level, ...setting, message: text, advice: text })),
    unread: described(
      v.array(v.object({ file: text, line: v.exactOptional(count), why: text })),
      'Files, stacks and modules that were skipped or could not be read.',
    ),
  },
);

export type SettingsDocument = DocumentOf<typeof settingsSchema>;
