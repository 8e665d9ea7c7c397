import * as v from 'valibot';
import { described, type DocumentOf, documentSchema, flag, level, systemDedupWindow, text, texts } from './document.ts';

/** The JSON output of the `presets` command. */
export const presetsSchema = documentSchema(
  'presets/v1',
  { title: 'Presets', description: 'The built-in presets, the profiles in a directory, or the requested preset.' },
  {
    presets: v.array(
      v.object({
        name: described(text, 'What --preset takes: the name of a built-in preset, or the path of a file.'),
        description: v.exactOptional(text),
        text: v.exactOptional(described(text, 'The YAML of a single requested preset.')),
      }),
    ),
  },
);

export type PresetsDocument = DocumentOf<typeof presetsSchema>;

/** The JSON output of the `rules` command. */
export const rulesSchema = documentSchema(
  'rules/v1',
  { title: 'Rules', description: 'The rules that produce findings, or the requested rule.' },
  {
    rules: v.array(
      v.object({
        id: text,
        level,
        when: described(text, 'The condition that triggers the rule.'),
        why: v.exactOptional(described(text, 'Why it matters.')),
      }),
    ),
  },
);

export type RulesDocument = DocumentOf<typeof rulesSchema>;

/** What a system does about the duplicates of one stage. `left` means that it does not remove them. */
const coverage = v.picklist(['removed', 'removed-within-window', 'left', 'not-applicable']);
const fact = described(text, 'The id of the supporting fact.');

/** The fields that are present only when a single system is requested. */
const systemDetails = {
  boundary: described(text, 'The limit of the dedup guarantee.'),
  defaults: described(
    v.record(
      text,
      v.array(
        v.object({ path: text, value: text, fact, onlyWhen: v.exactOptional(v.object({ path: text, is: texts })) }),
      ),
    ),
    'The input defaults that the system supplies, by role.',
  ),
  unsettled: described(v.array(v.object({ path: text, values: texts, fact })), 'Published defaults that disagree.'),
  limits: v.array(v.object({ name: text, value: text, fact })),
  /** The published overhead of a design on this system, as a range. */
  costs: v.array(v.object({ what: text, low: text, high: text, fact, design: text })),
  window: systemDedupWindow,
  designs: texts,
  requires: described(
    v.array(
      v.object({
        id: text,
        role: v.exactOptional(text),
        designs: v.exactOptional(texts),
        fact,
        text,
        setting: v.exactOptional(text),
      }),
    ),
    'What a team must do on this system. An entry without designs concerns all of them.',
  ),
  /** The client's ways of committing offsets. `onRevoke` says whether it commits before it gives up a partition. */
  commits: v.record(text, v.object({ onRevoke: flag, fact })),
  /**
   * The claims that the other fields cite. `grade` is the strength of the evidence, such as `official` or `measured`.
   */
  facts: v.array(v.object({ id: text, text, grade: text, source: text, url: v.exactOptional(text) })),
  settings: described(
    v.array(
      v.object({
        id: text,
        name: text,
        settings: v.array(
          v.object({
            names: texts,
            inputs: texts,
            // `of` names the client or version to which a default applies.
            defaults: v.array(v.object({ value: text, source: text, grade: text, of: v.exactOptional(text) })),
          }),
        ),
      }),
    ),
    'The supported configuration settings and the inputs that they map to.',
  ),
} as const;

/** The JSON output of the `systems` command: the brokers, clients and databases that a profile can name. */
export const systemsSchema = documentSchema(
  'systems/v2',
  {
    title: 'Systems',
    description: 'How each system handles duplicates. A single requested system includes all its facts.',
  },
  {
    systems: v.array(
      v.object({
        id: text,
        name: text,
        summary: text,
        roles: texts,
        names: v.exactOptional(texts),
        // hop1 is the producer side, hop2 the consumer side, and hop3 the effect.
        hops: v.object({ hop1: coverage, hop2: coverage, hop3: coverage }),
        ...v.partial(v.object(systemDetails)).entries,
      }),
    ),
  },
);

export type SystemsDocument = DocumentOf<typeof systemsSchema>;
