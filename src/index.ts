import { Chalk } from 'chalk';
import { type JsonSchema, jsonSchemaOf } from './documents/json-schema.ts';
import { planSchema } from './documents/plan.ts';
import { profileSources, readProfile } from './files/profile-files.ts';
import { pageAsset } from './generated/page-asset.ts';
import { type Plan, spellFigure } from './model/index.ts';
import type { Profile } from './model/inputs.ts';
import {
  loadProfile as load,
  type ProfileRequest,
  type ProfileSources,
  type ProfileText,
  type ProfileValues,
  readStatedInputs,
} from './profile/index.ts';
import { rejectFormerPath } from './profile/migration.ts';
import { renderFullText } from './report/plan/full-text.ts';
import { renderExplanation } from './report/explain/explain.ts';
import { renderPage } from './report/html/page.ts';
import { renderJson as renderJsonAs } from './report/plan/json.ts';
import { renderText as renderTextOn } from './report/plan/text.ts';
import { selectReading, type Settings } from './library/settings.ts';
import { rejectConflicts, requestSettings } from './tools/settings/apply-variant.ts';
import { selectVariant } from './tools/settings/select-variant.ts';
import { keepRecent } from './units/index.ts';
import { version } from './version.ts';
import type { CheckedValues } from './profile/input-tree.ts';

export {
  type ComparisonRow,
  type DelayCheck,
  type DesignName,
  type DesignReview,
  type DesignVerdict,
  type CorrectedPlan,
  type Cure,
  type Decision,
  type Figure,
  type Acceptance,
  type Finding,
  type FlipChange,
  type FlipPoint,
  type Guarantee,
  type HeadlineId,
  type HorizonVerdict,
  type Level,
  type MissingInput,
  type NamedDesign,
  type Plan,
  type PlanSummary,
  type QueueAlternative,
  type Recommendation,
  type Rejection,
  type Requirement,
  type SelectedDesign,
  type DedupTableWindow,
  summarize,
  type UnknownCause,
  type UnknownDelay,
  type UnusedInput,
  type Verdict,
  type WindowLimit,
} from './model/index.ts';
export { type Sampling, withUncertainty } from './model/explore.ts';
export type { InputPath, InputValue, Origin, Profile, QuantityPath, ResolvedInput } from './model/inputs.ts';
export { type Fault, InputError, type ProfileText, type ProfileValue, type ProfileValues } from './profile/index.ts';
export type { PlanDocument } from './documents/plan.ts';
export type * from './documents/plan-parts.ts';
export { planDocument } from './report/plan/json.ts';
export { type MarkdownOptions, renderMarkdown } from './report/note/design-note.ts';
export type { DdlDialect, DdlFile } from './ddl/index.ts';
export type { DdlOptions } from './ddl/schema.ts';
export type { DdlTarget } from './ddl/targets.ts';
export type { DiffDocument } from './documents/diff.ts';
export type { SettingsDocument } from './tools/settings/document.ts';
export type { SolveDocument } from './documents/solve.ts';
export type { SweepDocument } from './documents/sweep.ts';
export type { PublicFigureId as FigureId } from './generated/ids.ts';
export { type BudgetDefinition, check, type CheckOptions, type CheckResult } from './library/check.ts';
export { renderDdl, renderDdlFiles } from './library/ddl.ts';
export { diff } from './library/diff.ts';
export { plan, sensitivityOf } from './library/plan.ts';
export type { PlanSource } from './library/plan-source.ts';
export { readSettings, type Settings } from './library/settings.ts';
export { solve } from './library/solve.ts';
export { sweep, type SweepOptions, type SweepRange } from './library/sweep.ts';
export type { QuantityName, ShortValues } from './profile/short-names.ts';
export { version } from './version.ts';

/** The sources of a profile. */
export interface ProfileParts<Values extends ProfileValues = ProfileValues> extends Pick<ProfileRequest, 'preset'> {
  /** Inputs by short name (`window`), by dotted path (`'inbox.window'`) or nested (`inbox: { window }`). */
  readonly values?: Values & CheckedValues<Values>;
  /** The path of a profile file, relative to the working directory. Cannot be combined with `text`. */
  readonly file?: string;
  /** A profile in YAML or JSON. Cannot be combined with `file`. */
  readonly text?: string;
  /** The settings found in the service's configuration files, as returned by `readSettings`. */
  readonly settings?: Settings;
}

/** Terminal layout options. */
export interface TextOptions {
  /** Width in columns. Default: 80. */
  readonly width?: number;
  /** Whether to use ANSI colours. Default: false. */
  readonly color?: boolean;
}

/** Presets are parsed once for each `ProfileSources`. Files are still read at every call. */
const keepSources = keepRecent<ProfileSources>();

/**
 * Loads and validates a profile. Precedence, highest first: values, file or text, settings, preset, defaults.
 * @throws InputError listing every error with its location.
 */
export function loadProfile<const Values extends ProfileValues>({
  file,
  text,
  settings,
  values,
  preset,
}: ProfileParts<Values>): Profile {
  if (file !== undefined && text !== undefined) throw new TypeError('loadProfile takes a file or a text, not both');
  const cwd = process.cwd();
  const profile = file === undefined ? toProfileText(text) : readProfile(file, cwd);
  const userInputs = { ...(values === undefined ? {} : { values }), ...(profile === undefined ? {} : { profile }) };
  const sources = keepSources(cwd, () => profileSources(cwd));
  // Configuration files can describe several queues or consumers, each of which is a variant. A profile uses one.
  const variant = settings && selectVariant(selectReading(settings, readStatedInputs(userInputs, sources)));
  const loaded = load(
    { ...userInputs, ...requestSettings(variant), ...(preset === undefined ? {} : { preset }) },
    sources,
  );
  if (variant !== undefined) rejectConflicts(variant, loaded);
  return loaded;
}

/** The plan as text: a one-screen summary, or the complete report with `full`. */
export function renderText(plan: Plan, options: TextOptions & { readonly full?: boolean } = {}): string {
  return (options.full ? renderFullText : renderTextOn)(plan, terminalLayoutOf(options));
}

/** The plan as the JSON document `dedup-planner/plan/v2`, of which `planJsonSchema` is the schema. */
export function renderJson(plan: Plan): string {
  return renderJsonAs(plan, version);
}

/** The JSON Schema of the document `dedup-planner/plan/v2`. */
export const planJsonSchema = (): JsonSchema => jsonSchemaOf(planSchema);

/** The plan as a self-contained HTML page with sliders for the inputs. */
export function renderHtml(plan: Plan): string {
  return renderPage(plan, { asset: pageAsset, version });
}

/**
 * Shows the arithmetic behind a metric, given by its id or by its name in the summary, such as `size`. With `full`,
 * shows every formula.
 * @returns undefined if the id is neither a metric nor an input.
 * @throws InputError for the former path of a renamed input.
 */
export function explain(
  plan: Plan,
  id: string,
  options: TextOptions & { readonly full?: boolean } = {},
): string | undefined {
  rejectFormerPath('id', id);
  return renderExplanation(plan, spellFigure(id), terminalLayoutOf(options), options.full);
}

function toProfileText(text: string | undefined): ProfileText | undefined {
  return text === undefined ? undefined : { name: 'profile', text };
}

function terminalLayoutOf({ width = 80, color = false }: TextOptions) {
  return { width, color: new Chalk({ level: color ? 1 : 0 }) };
}
