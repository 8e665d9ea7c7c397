import * as v from 'valibot';
import { ignoredQueues, input } from '../documents/document.ts';
import type { RepeatableVerdict } from '../gate/metric-limit.ts';
import type { Sampling } from '../model/explore.ts';
import type { Profile, ResolvedInput } from '../model/inputs.ts';
import { budgetVerdict, unit } from '../model/shapes.ts';
import type { FlagValue } from '../profile/index.ts';
import { dedupTableWindowPath } from '../profile/short-values.ts';

const mark = v.exactOptional(v.literal(true));

/**
 * An input of a JSON plan, and what else the planner knows about it. Parsing drops an unlisted field, so the compiler
 * checks that each is listed. The page never has `excerpts`.
 */
const inputSchema: v.GenericSchema<ResolvedInput> = v.object({
  ...input.entries,
  path: v.string(),
  isMeasured: mark,
  outranksWindow: mark,
  followsWindow: mark,
  growth: v.exactOptional(v.object({ factor: v.number(), least: v.number() })),
  hides: v.exactOptional(v.lazy(() => inputSchema)),
} satisfies Record<Exclude<keyof ResolvedInput, 'excerpts' | 'items'> | keyof typeof input.entries, v.GenericSchema>);

const budgetSchema = v.object({
  ...budgetVerdict.entries,
  metricLimit: v.exactOptional(
    v.object({ id: v.string(), unit, value: v.number(), isUpper: v.boolean(), isInclusive: v.boolean() }),
  ),
});

const embeddedSchema = v.object({
  name: v.exactOptional(v.string()),
  title: v.exactOptional(v.string()),
  description: v.exactOptional(v.string()),
  inputs: v.array(inputSchema),
  hasOneWindow: v.exactOptional(v.boolean()),
  ignoredQueues,
  priceFile: v.exactOptional(v.object({ name: v.string(), text: v.string() })),
  sampling: v.exactOptional(v.object({ samples: v.number(), seed: v.number() })),
  markdown: v.exactOptional(v.string()),
  relativeFlags: v.exactOptional(v.array(v.object({ flag: v.string(), path: v.string(), text: v.string() }))),
  budgets: v.exactOptional(v.array(budgetSchema)),
  baseline: v.exactOptional(v.object({ hasFindings: v.boolean() })),
});

/** The data that the CLI embedded in the HTML page. */
export interface EmbeddedData {
  readonly profile: Profile;
  /** The sample count and seed, if the profile has inputs that are ranges. */
  readonly sampling: Sampling | undefined;
  /** The Markdown report for the unedited profile, if it has results that only the CLI can compute. */
  readonly markdown: string | undefined;
  /** The flags whose meaning depends on another input, as they were typed. */
  readonly relativeFlags?: readonly FlagValue[];
  /** The results of the budgets for the unedited profile. */
  readonly budgets?: readonly RepeatableVerdict[];
  /** Present if the unedited profile was compared with a baseline. */
  readonly baseline?: { readonly hasFindings: boolean } | undefined;
}

/** Parses and validates the JSON that is embedded in the page. */
export function parseEmbeddedData(text: string): EmbeddedData {
  const {
    inputs: listed,
    hasOneWindow: isShared,
    sampling,
    markdown,
    relativeFlags = [],
    budgets = [],
    baseline,
    ...rest
  } = v.parse(embeddedSchema, JSON.parse(text));
  const inputs = new Map(listed.map((one) => [one.path, one]));
  const [window, copy] = [inputs.get('inbox.window'), inputs.get(dedupTableWindowPath)];
  // Two windows that one value set have the same origin object, which JSON cannot express.
  if (isShared && window && copy) inputs.set(copy.path, { ...copy, origin: window.origin });
  return { profile: { ...rest, inputs }, sampling, markdown, relativeFlags, budgets, baseline };
}
