import type { FlagValue } from '../../profile/index.ts';
import type { DrillDocument } from '../../tools/drill/document.ts';
import type { PresetsDocument } from '../../documents/catalogue.ts';
import type { Verification } from '../../documents/verify.ts';
import type { ObserveDocument } from '../../tools/observe/document.ts';
import type { SettingsDocument } from '../../tools/settings/document.ts';
import type { DirectoryDiff, Fleet, Gate, Plan, RuleDescription } from '../../model/index.ts';
import type { HeadlineSweep, Sensitivity, Sweep } from '../../model/explore.ts';
import type { DdlOptions } from '../../ddl/schema.ts';
import type { DdlTarget } from '../../ddl/targets.ts';
import type { Invocation } from '../../report/answer/next.ts';
import { renderText } from '../../report/plan/text.ts';
import type { ReportLayout } from '../../report/text/wrap.ts';
import type { System } from '../../systems/index.ts';
import type { SearchResult } from '../../report/explain/search.ts';
import type { PrintedDiff } from '../../report/diff/review.ts';
import type { ExplainRequest } from '../../report/explain/explain.ts';
import type { SolveResult } from '../../report/explore/solution.ts';
import type { DatedComparison } from '../../tools/measure/report.ts';
import type { Report } from './contents.ts';
import { signJson, signMarkup, signSarif, signScript, signText } from './signature.ts';

/** The data that a command passes to a renderer (its document), by kind. Most kinds are named after their command. */
export interface Documents {
  readonly plan: {
    readonly plan: Plan;
    /** The results of the budget checks and the baseline comparison, if there were any. */
    readonly gate: Gate | undefined;
    /** Whether `--full` asks for the long report instead of the summary. */
    readonly full: boolean;
    /** The command line, from which the summary builds the suggested next command. */
    readonly invocation?: Invocation;
    /** The flags that set inputs, which the HTML page applies again after an edit. */
    readonly flags?: readonly FlagValue[] | undefined;
  };
  /** The results for all checked profiles. */
  readonly check: Fleet;
  readonly diff: PrintedDiff;
  /** The result of `diff` for two directories. */
  readonly changes: DirectoryDiff;
  readonly explain: ExplainRequest;
  /** The result of `explain` for a search keyword. */
  readonly search: SearchResult;
  readonly solve: SolveResult;
  readonly sweep: Sweep | HeadlineSweep;
  readonly sensitivity: Sensitivity;
  readonly ddl: { readonly plan: Plan; readonly target: DdlTarget | undefined } & DdlOptions;
  readonly measure: DatedComparison;
  readonly drill: DrillDocument;
  readonly verify: Verification;
  readonly observe: ObserveDocument;
  readonly settings: SettingsDocument;
  readonly presets: PresetsDocument['presets'];
  readonly systems: System | readonly System[];
  readonly rules: RuleDescription | readonly RuleDescription[];
}

export type DocumentKind = keyof Documents;

/** Renders a document as text that ends with a line break. */
export type Renderer<Document> = (document: Document, layout: ReportLayout) => string | Promise<string>;

/** An output format, such as JSON or Markdown. */
export interface Format {
  /** The intended use, which the help prints after the name of the format. */
  readonly purpose: string;
  /** The file extensions that select this format, without the dot. */
  readonly extensions: readonly string[];
  /**
   * Adds a signature to the text of a file, so that a later run replaces the file only if nobody has edited it. A
   * format whose signature does not name the report, or that has no place for one, needs a pattern in `contents.ts`.
   */
  readonly sign?: (text: string, report: Report) => string;
  /** Whether `--width` and `--color` apply. */
  readonly isForTerminal?: true;
  /** For each kind of document that supports this format, a function that loads its renderer on demand. */
  readonly renderers: { readonly [Kind in DocumentKind]?: () => Promise<Renderer<Documents[Kind]>> };
}

/**
 * All output formats by name. The first format that supports a document is its default. To add a format, write a
 * renderer and add an entry here; help, completion, `--format` and `--output` all read this table.
 */
export const formats: Readonly<Record<string, Format>> = {
  text: {
    purpose: 'for a terminal',
    extensions: ['txt'],
    isForTerminal: true,
    sign: signText,
    renderers: {
      plan: async () => renderPlanText,
      check: async () => (await import('../../report/fleet/review.ts')).renderFleetText,
      diff: async () => (await import('../../report/diff/review.ts')).renderDiffText,
      changes: async () => (await import('../../report/fleet/directory-diff.ts')).renderChangesText,
      explain: async () => (await import('../../report/explain/explain.ts')).renderExplanationText,
      search: async () => (await import('../../report/explain/search.ts')).renderSearchText,
      solve: async () => (await import('../../report/explore/solution.ts')).renderSolution,
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.text,
      sensitivity: async () => (await import('../../report/explore/sensitivity.ts')).sensitivityFormats.text,
      measure: async () => (await import('../../tools/measure/report.ts')).measurementFormats.text,
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.text,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.text,
      observe: async () => (await import('../../tools/observe/report/index.ts')).observeFormats.text,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsText,
      presets: async () => (await import('../../report/reference/catalogue.ts')).renderPresetsText,
      systems: async () => (await import('../../report/reference/catalogue.ts')).renderSystemsText,
      rules: async () => (await import('../../report/reference/catalogue.ts')).renderRulesText,
    },
  },
  json: {
    purpose: 'for programs',
    extensions: ['json'],
    sign: signJson,
    renderers: {
      plan: async () => renderPlanJson,
      check: async () => (await import('../../report/fleet/csv-json.ts')).renderFleetJson,
      diff: async () => (await import('../../report/diff/json.ts')).renderDiffJson,
      changes: async () => (await import('../../report/diff/json.ts')).renderChangesJson,
      explain: async () => (await import('../../report/explain/explain.ts')).renderExplanationJson,
      search: async () => (await import('../../report/explain/search.ts')).renderSearchJson,
      solve: async () => (await import('../../report/explore/solution.ts')).renderSolutionJson,
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.json,
      sensitivity: async () => (await import('../../report/explore/sensitivity.ts')).sensitivityFormats.json,
      measure: async () => (await import('../../tools/measure/report.ts')).measurementFormats.json,
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.json,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.json,
      observe: async () => (await import('../../tools/observe/report/index.ts')).observeFormats.json,
      settings: async () => (await import('../../report/json.ts')).printJson,
      presets: async () => (await import('../../report/reference/catalogue.ts')).renderPresetsJson,
      systems: async () => (await import('../../report/reference/catalogue.ts')).renderSystemsJson,
      rules: async () => (await import('../../report/reference/catalogue.ts')).renderRulesJson,
    },
  },
  markdown: {
    purpose: 'for a pull request',
    extensions: ['md', 'markdown'],
    sign: signMarkup,
    renderers: {
      plan: async () => renderPlanMarkdown,
      check: async () => (await import('../../report/fleet/review.ts')).renderFleetMarkdown,
      diff: async () => (await import('../../report/diff/review.ts')).renderDiffMarkdown,
      changes: async () => (await import('../../report/fleet/directory-diff.ts')).renderChangesMarkdown,
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.markdown,
      sensitivity: async () => (await import('../../report/explore/sensitivity.ts')).sensitivityFormats.markdown,
      measure: async () => (await import('../../tools/measure/report.ts')).measurementFormats.markdown,
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.markdown,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.markdown,
      observe: async () => (await import('../../tools/observe/report/index.ts')).observeFormats.markdown,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsMarkdown,
    },
  },
  html: {
    purpose: 'for a browser',
    extensions: ['html', 'htm'],
    sign: signMarkup,
    renderers: {
      plan: async () => renderPlanHtml,
      observe: async () => (await import('../../tools/observe/report/page.ts')).renderObservePage,
    },
  },
  csv: {
    purpose: 'for a spreadsheet',
    extensions: ['csv'],
    renderers: {
      check: async () => (await import('../../report/fleet/csv-json.ts')).renderFleetCsv,
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.csv,
    },
  },
  chart: {
    purpose: 'for a plot in the terminal',
    extensions: [],
    isForTerminal: true,
    sign: signText,
    renderers: { sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.chart },
  },
  junit: {
    purpose: 'for CI test reports',
    extensions: ['xml'],
    sign: signMarkup,
    renderers: {
      check: async () => (await import('../../report/ci/junit.ts')).renderFleetJunit,
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.junit,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.junit,
    },
  },
  github: {
    purpose: 'for GitHub Actions annotations',
    extensions: [],
    sign: signText,
    renderers: {
      check: async () => (await import('../../report/fleet/github.ts')).renderFleetGithub,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsGithub,
    },
  },
  sarif: {
    purpose: 'for code scanning',
    extensions: ['sarif'],
    sign: signSarif,
    renderers: {
      check: async () => (await import('../../report/ci/sarif.ts')).renderFleetSarif,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsSarif,
    },
  },
  sql: {
    purpose: 'for a database client',
    extensions: ['sql'],
    sign: signScript,
    renderers: { ddl: async () => renderSql },
  },
};

// The plan renderers take positional arguments, because the public API calls them too. The functions below adapt them
// to the `Renderer` signature.

async function renderPlanText(
  { plan, gate, full, invocation }: Documents['plan'],
  layout: ReportLayout,
): Promise<string> {
  // The long report is imported on demand, so that printing only the summary starts faster.
  if (full) return (await import('../../report/plan/full-text.ts')).renderFullText(plan, layout, gate);
  return renderText(plan, layout, gate, invocation);
}

async function renderPlanJson({ plan, gate }: Documents['plan'], { version }: ReportLayout): Promise<string> {
  return (await import('../../report/plan/json.ts')).renderJson(plan, version, gate);
}

async function renderPlanMarkdown({ plan, gate, full }: Documents['plan']): Promise<string> {
  return (await import('../../report/note/design-note.ts')).renderMarkdown(plan, gate, { full });
}

async function renderPlanHtml(
  { plan, gate, flags, invocation }: Documents['plan'],
  { version }: ReportLayout,
): Promise<string> {
  const { renderPage } = await import('../../report/html/page.ts');
  const { pageAsset } = await import('../../generated/page-asset.ts');
  const repeatable = gate && (await import('../../gate/repeatable.ts')).addMetricLimits(gate);
  const hasBaseline = invocation?.ownFlags.includes('--baseline');
  return renderPage(plan, { asset: pageAsset, version, flags, hasBaseline, ...(repeatable && { gate: repeatable }) });
}

async function renderSql({ plan, target, ...options }: Documents['ddl']): Promise<string> {
  return (await import('../../library/ddl.ts')).renderDdl(plan, target, options);
}

/** The names of the formats that support a kind of document. The default format comes first. */
export function listFormatNames(kind: DocumentKind): readonly string[] {
  return Object.keys(formats).filter((name) => formats[name]?.renderers[kind] !== undefined);
}

/** The format that a file's extension selects, if that format supports this kind of document. */
export function formatOfFile(kind: DocumentKind, file: string): string | undefined {
  const extension = /\.(\w+)$/.exec(file)?.[1]?.toLowerCase() ?? '';
  return listFormatNames(kind).find((name) => formats[name]?.extensions.includes(extension));
}

export async function loadRenderer<Kind extends DocumentKind>(
  kind: Kind,
  name: string,
): Promise<Renderer<Documents[Kind]>> {
  const load: (() => Promise<Renderer<Documents[Kind]>>) | undefined = formats[name]?.renderers[kind];
  if (load === undefined) throw new Error(`${kind} has no form ${name}`);
  return load();
}

/** Whether an `--output` value is written as `FORMAT=FILE`. */
export const hasFormatPrefix = (kind: DocumentKind, argument: string): boolean =>
  listFormatNames(kind).some((name) => argument.toLowerCase().startsWith(`${name}=`));
