import type { DrillDocument } from '../../tools/drill/document.ts';
import type { Verification } from '../../documents/verify.ts';
import type { ObserveDocument } from '../../tools/observe/document.ts';
import type { SettingsDocument } from '../../tools/settings/document.ts';
import type { DirectoryDiff, Fleet, Gate, Plan, PlanDiff, RuleDescription } from '../../model/index.ts';
import type { Sensitivity, Solution, Sweep } from '../../model/explore.ts';
import type { Comparison } from '../../tools/measure/comparison.ts';
import type { Measurement } from '../../tools/measure/measure.ts';
import type { DdlOptions } from '../../ddl/schema.ts';
import type { DdlTarget } from '../../ddl/targets.ts';
import { renderText } from '../../report/plan/text.ts';
import type { ReportLayout } from '../../report/text/wrap.ts';
import type { System } from '../../systems/index.ts';
import type { Unit } from '../../units/index.ts';
import type { SearchResult } from '../../report/explain/search.ts';

/** What commands print, by the command. */
export interface Documents {
  readonly plan: { readonly plan: Plan; readonly gate: Gate | undefined; readonly full: boolean };
  readonly check: Fleet;
  readonly diff: PlanDiff;
  /** `diff` with directories. */
  readonly changes: DirectoryDiff;
  /** Without an id all figures. */
  readonly explain: { readonly plan: Plan; readonly id: string | undefined };
  /** `explain` with a keyword. */
  readonly search: SearchResult;
  readonly solve: { readonly solution: Solution; readonly figureUnit: Unit };
  readonly sweep: Sweep;
  readonly sensitivity: Sensitivity;
  readonly ddl: { readonly plan: Plan; readonly target: DdlTarget | undefined } & DdlOptions;
  readonly measure: { readonly measurement: Measurement; readonly comparison: Comparison; readonly day: string };
  readonly drill: DrillDocument;
  readonly verify: Verification;
  readonly observe: ObserveDocument;
  readonly settings: SettingsDocument;
  readonly systems: System | readonly System[];
  readonly rules: RuleDescription | readonly RuleDescription[];
}

/** The name of a document. */
export type DocumentKind = keyof Documents;

/** A document as text that ends with a line break. */
export type Renderer<Document> = (document: Document, layout: ReportLayout) => string | Promise<string>;

/** A form of documents. */
export interface Format {
  /** Whom it is for, as help says it. */
  readonly purpose: string;
  /** The endings of file names that mean it. */
  readonly endings: readonly string[];
  /** Ends a file of a form that does not name this tool, so that a later run knows the file for its own. */
  readonly signature?: (version: string) => string;
  /** The documents that have this form, each with what prints it; a printer is loaded when it is needed. */
  readonly of: { readonly [Kind in DocumentKind]?: () => Promise<Renderer<Documents[Kind]>> };
}

/**
 * Every form of every document, the default of a document first. A new one is a file and an entry here: help, completion,
 * `--format` and `--output` read this table.
 */
export const formats: Readonly<Record<string, Format>> = {
  text: {
    purpose: 'for a terminal',
    endings: ['txt'],
    signature: (version) => `\ndedup-planner ${version}\n`,
    of: {
      // One screen does not wait for the code of the long report.
      plan:
        async () =>
        async ({ plan, gate, full }, layout) => {
          const render = full ? (await import('../../report/plan/full-text.ts')).renderFullText : renderText;
          return render(plan, layout, gate);
        },
      check: async () => (await import('../../report/fleet/review.ts')).renderFleetText,
      diff: async () => (await import('../../report/diff/review.ts')).renderDiffText,
      changes: async () => (await import('../../report/fleet/directory-diff.ts')).renderChangesText,
      explain: () =>
        import('../../report/explain/explain.ts').then(
          ({ renderExplanation, renderFigureList }) =>
            ({ plan, id }, layout) => {
              if (id === undefined) return renderFigureList(plan, layout);
              const explanation = renderExplanation(plan, id, layout);
              if (explanation === undefined) throw new Error(`${id} is known, but has no explanation`);
              return explanation;
            },
        ),
      search: async () => (await import('../../report/explain/search.ts')).renderSearchText,
      solve: () =>
        import('../../report/explore/solution.ts').then(
          ({ renderSolution }) =>
            ({ solution, figureUnit }, layout) =>
              renderSolution(solution, figureUnit, layout),
        ),
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.text,
      sensitivity: async () => (await import('../../report/explore/sensitivity.ts')).sensitivityFormats.text,
      measure: measurement('text'),
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.text,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.text,
      observe: async () => (await import('../../tools/observe/report/index.ts')).observeFormats.text,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsText,
      systems: () =>
        import('../../report/reference/catalogue.ts').then(
          ({ renderSystem, renderSystems }) =>
            (shown, layout) =>
              'id' in shown ? renderSystem(shown, layout) : renderSystems(shown, layout),
        ),
      rules: () =>
        import('../../report/reference/catalogue.ts').then(
          ({ renderRule, renderRules }) =>
            (shown, layout) =>
              'id' in shown ? renderRule(shown, layout) : renderRules(shown, layout),
        ),
    },
  },
  json: {
    purpose: 'for programs',
    endings: ['json'],
    of: {
      plan: () =>
        import('../../report/plan/json.ts').then(
          ({ renderJson }) =>
            ({ plan, gate }, { version }) =>
              renderJson(plan, version, gate),
        ),
      check: () =>
        import('../../report/fleet/csv.ts').then(
          ({ renderFleetJson }) =>
            (fleet, { version }) =>
              renderFleetJson(fleet, version),
        ),
      diff: () =>
        import('../../report/diff/json.ts').then(
          ({ renderDiffJson }) =>
            (diff, { version }) =>
              renderDiffJson(diff, version),
        ),
      changes: () =>
        import('../../report/diff/json.ts').then(
          ({ renderChangesJson }) =>
            (diff, { version }) =>
              renderChangesJson(diff, version),
        ),
      explain: () =>
        import('../../report/explain/explain.ts').then(
          ({ renderExplanationJson }) =>
            ({ plan, id }, { version }) =>
              renderExplanationJson(plan, id, version),
        ),
      search: () =>
        import('../../report/explain/search.ts').then(
          ({ renderSearchJson }) =>
            (result, { version }) =>
              renderSearchJson(result, version),
        ),
      solve: () =>
        import('../../report/explore/solution.ts').then(
          ({ renderSolutionJson }) =>
            ({ solution, figureUnit }, { version }) =>
              renderSolutionJson(solution, figureUnit, version),
        ),
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.json,
      sensitivity: async () => (await import('../../report/explore/sensitivity.ts')).sensitivityFormats.json,
      measure: measurement('json'),
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.json,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.json,
      observe: async () => (await import('../../tools/observe/report/index.ts')).observeFormats.json,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsJson,
      systems: () =>
        import('../../report/reference/catalogue.ts').then(
          ({ renderSystemsJson }) =>
            (shown, { version }) =>
              renderSystemsJson(shown, version),
        ),
      rules: () =>
        import('../../report/reference/catalogue.ts').then(
          ({ renderRulesJson }) =>
            (shown, { version }) =>
              renderRulesJson(shown, version),
        ),
    },
  },
  markdown: {
    purpose: 'for a pull request',
    endings: ['md', 'markdown'],
    signature: (version) => `\n<!-- dedup-planner ${version} -->\n`,
    of: {
      plan: () =>
        import('../../report/plan/design-note.ts').then(
          ({ renderMarkdown }) =>
            ({ plan, gate, full }) =>
              renderMarkdown(plan, gate, { full }),
        ),
      check: async () => (await import('../../report/fleet/review.ts')).renderFleetMarkdown,
      diff: async () => (await import('../../report/diff/review.ts')).renderDiffMarkdown,
      changes: async () => (await import('../../report/fleet/directory-diff.ts')).renderChangesMarkdown,
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.markdown,
      sensitivity: async () => (await import('../../report/explore/sensitivity.ts')).sensitivityFormats.markdown,
      measure: measurement('markdown'),
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.markdown,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.markdown,
      observe: async () => (await import('../../tools/observe/report/index.ts')).observeFormats.markdown,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsMarkdown,
    },
  },
  html: {
    purpose: 'for a browser',
    endings: ['html', 'htm'],
    of: {
      plan: () =>
        Promise.all([import('../../report/html/page.ts'), import('../../generated/page-asset.ts')]).then(
          ([{ renderPage }, { pageAsset }]) =>
            ({ plan, gate }, { version }) =>
              renderPage(plan, { asset: pageAsset, version, ...(gate && { gate }) }),
        ),
      observe: () =>
        Promise.all([import('../../tools/observe/report/page.ts'), import('../../generated/page-asset.ts')]).then(
          ([{ renderObservePage }, { pageAsset }]) =>
            (document) =>
              renderObservePage(document, pageAsset),
        ),
    },
  },
  csv: {
    purpose: 'for a spreadsheet',
    endings: ['csv'],
    of: {
      check: async () => (await import('../../report/fleet/csv.ts')).renderFleetCsv,
      sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.csv,
    },
  },
  chart: {
    purpose: 'for a plot in the terminal',
    endings: [],
    signature: (version) => `\ndedup-planner ${version}\n`,
    of: { sweep: async () => (await import('../../report/explore/sweep/index.ts')).sweepFormats.chart },
  },
  junit: {
    purpose: 'for CI test reports',
    endings: ['xml'],
    of: {
      check: async () => (await import('../../report/ci/junit.ts')).renderFleetJunit,
      drill: async () => (await import('../../tools/drill/report.ts')).drillFormats.junit,
      verify: async () => (await import('../../report/reference/verification.ts')).verificationFormats.junit,
    },
  },
  github: {
    purpose: 'for GitHub Actions annotations',
    endings: [],
    of: {
      check: async () => (await import('../../report/fleet/github.ts')).renderFleetGithub,
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsGithub,
    },
  },
  sarif: {
    purpose: 'for code scanning',
    endings: ['sarif'],
    of: {
      check: () =>
        import('../../report/ci/sarif.ts').then(
          ({ renderFleetSarif }) =>
            (fleet, { version }) =>
              renderFleetSarif(fleet, version),
        ),
      settings: async () => (await import('../../tools/settings/report.ts')).renderSettingsSarif,
    },
  },
  sql: {
    purpose: 'for a database client',
    endings: ['sql'],
    of: {
      ddl: () =>
        import('../../library/ddl.ts').then(
          ({ renderDdl }) =>
            ({ plan, target, ...options }) =>
              renderDdl(plan, target, options),
        ),
    },
  },
};

function measurement(form: 'text' | 'json' | 'markdown'): () => Promise<Renderer<Documents['measure']>> {
  return async () => {
    const { measurementFormats } = await import('../../tools/measure/report.ts');
    return ({ comparison, day }, layout) => measurementFormats[form](comparison, { ...layout, day });
  };
}

/** The forms of a document, the default first. */
export function formatNames(kind: DocumentKind): readonly string[] {
  return Object.keys(formats).filter((name) => formats[name]?.of[kind] !== undefined);
}

/** The form of a document that the ending of a file name means. */
export function formatOfFile(kind: DocumentKind, file: string): string | undefined {
  const ending = /\.(\w+)$/.exec(file)?.[1]?.toLowerCase() ?? '';
  return formatNames(kind).find((name) => formats[name]?.endings.includes(ending));
}

/** What prints a document in a form. */
export async function rendererOf<Kind extends DocumentKind>(
  kind: Kind,
  name: string,
): Promise<Renderer<Documents[Kind]>> {
  const load: (() => Promise<Renderer<Documents[Kind]>>) | undefined = formats[name]?.of[kind];
  if (load === undefined) throw new Error(`${kind} has no form ${name}`);
  return load();
}
