import { isBaselineRule, type Plan } from '../../model/index.ts';
import type { RepeatableGate } from '../../gate/metric-limit.ts';
import type { FlagValue } from '../../profile/index.ts';
import { readRate } from '../../profile/peak-rate.ts';
import { findShortName, mayBeSameInput } from '../../profile/short-names.ts';
import { answerOf } from '../answer/index.ts';
import type { Section } from '../content.ts';
import { acceptedSection } from '../sections/accepted.ts';
import { findingBlock } from '../sections/findings.ts';
import { renderNote } from '../note/design-note.ts';
import { sectionHtml } from './blocks.ts';
import { titlePage } from './heading.ts';
import { Html, html, renderHtmlFile, scriptData } from './markup.ts';
import { renderRegions } from './regions.ts';
import { renderDefinitions } from './terms.ts';
import { hasOneWindow, type ResolvedInput } from '../../model/inputs.ts';

/** The script and styles of the page, and the hashes by which its Content-Security-Policy allows only these two. */
export interface PageAsset {
  readonly script: string;
  readonly styles: string;
  /** Both hashes have the format `sha256-…`. */
  readonly scriptHash: string;
  readonly stylesHash: string;
  /**
   * An HTML comment with the licenses of the packages bundled in the script. The page must include them, because it is
   * shared without the npm package and its license files.
   */
  readonly notices: string;
}

export interface PageOptions {
  readonly asset: PageAsset;
  readonly version: string;
  /** The results of the budget checks. */
  readonly gate?: RepeatableGate;
  readonly hasBaseline?: boolean | undefined;
  /** The flags that set the plan's inputs. */
  readonly flags?: readonly FlagValue[] | undefined;
  /** The URL of the manual's folder, for a page that is hosted with the manual. */
  readonly manual?: string;
}

/**
 * Renders a plan as a self-contained HTML file: a printable report, and a script that replans with the same model when
 * the user changes an input. The page must make no network requests.
 */
export function renderPage(plan: Plan, { asset, version, gate, flags = [], hasBaseline, manual }: PageOptions): string {
  const answer = answerOf(plan, gate);
  const content = renderRegions(plan, answer, { gate });
  const baseline = baselineSection(plan);
  const usesConfigFiles = [...plan.profile.inputs.values()].some(({ origin }) => origin.kind === 'setting');
  const data = {
    ...buildEmbeddedData(plan),
    relativeFlags: listRelativeFlags(flags),
    budgets: gate?.budgets,
    baseline: hasBaseline || baseline ? { hasFindings: baseline !== undefined } : undefined,
    markdown: gate !== undefined || usesConfigFiles ? renderNote(plan, answer, gate) : undefined,
  };
  // The script starts a worker from its own text. The worker inherits this policy.
  const sources = `script-src '${asset.scriptHash}'; style-src '${asset.stylesHash}'; worker-src blob:`;
  const head = { title: titlePage(plan), version, styles: asset.styles, sources };
  const body = html` <nav id="skip-links" aria-label="Skip links">${content['skip-links']}</nav>
    <header class="top">
      <div id="heading">${content.heading}</div>
      <div id="tools" class="tools" hidden></div>
      <p id="download-command" class="screen-only" hidden>${content['download-command']}</p>
      ${
        manual &&
        html`<p class="purpose screen-only">
          Find out how many duplicate messages your consumer gets, which design removes them, and what it costs.
          <span class="together"
            ><a href="${manual}/docs/tutorial.html">Tutorial</a> ·
            <a href="${manual}/README.html#manual">Manual</a></span
          >
        </p>`
      }
    </header>
    <nav id="brief" class="screen-only" aria-label="The answer in brief">${content.brief}</nav>
    <div class="columns">
      <aside
        id="controls"
        class="controls"
        aria-label="Change the inputs"
        data-saved="${String(manual === undefined)}"
        hidden
      ></aside>
      <main id="main" tabindex="-1">
        <noscript><p class="notice">Enable JavaScript to change inputs and see formulas.</p></noscript>
        ${usesConfigFiles ? html`<p class="notice">Some inputs were copied from configuration files. This page and a profile that you download from it cannot read those files again.</p>` : undefined}
        <p id="kept" hidden>An input is invalid. The plan, and any copy of it, leaves out that change.</p>
        <p id="warning" class="fault general" role="alert" hidden></p>
        <section id="answer" class="card" aria-label="Answer">${content.answer}</section>
        <div class="pictures">
          ${renderDiagram('timeline', 'Delays against the window', content.timeline)}
          ${renderDiagram('size-chart', 'Size against throughput', content['size-chart'])}
        </div>
        <p id="scope" class="notice">${content.scope}</p>
        <section class="section print-only">
          <h2>Inputs</h2>
          <div id="printed-inputs">${content['printed-inputs']}</div>
        </section>
        ${renderDiagram('flow', 'Message flow', content.flow)}
        <div class="fixed">
          ${
            baseline &&
            html`${sectionHtml(plan, baseline, 2)}
              <p class="stale-note" hidden>
                These results are for the original inputs. They are not checked again in the browser.
              </p>`
          }
          <div id="budget-results">${content['budget-results']}</div>
        </div>
        <div id="plan">
          <details class="section">
            <summary><h2 id="script-title">${content['script-title']}</h2></summary>
            <p id="script-command" class="screen-only">${content['script-command']}</p>
            <p id="script-tools" class="tools"></p>
            <pre id="script" class="scroll" role="group" aria-labelledby="script-title">${content.script}</pre>
          </details>
          <details class="section">
            <summary><h2>Findings and reasons</h2></summary>
            <div id="rationale">${content.rationale}</div>
          </details>
          <details class="section">
            <summary><h2>Capacity and cost</h2></summary>
            <div id="capacity">${content.capacity}</div>
          </details>
          <details class="section">
            <summary><h2>Inputs and calculations</h2></summary>
            <div id="calculations">${content.calculations}</div>
          </details>
        </div>
        ${renderDefinitions()}
        <footer>
          <p>
            Generated by dedup-planner ${version}.
            <span class="screen-only"
              >Select an underlined number to see its formula, or a term to see its meaning. This page makes no network
              requests. ${manual === undefined ? 'The manual is in the docs folder of the package.' : undefined}</span
            >
          </p>
        </footer>
      </main>
    </div>
    <div id="status" class="unseen" role="status"></div>
    <div id="progress" class="unseen" aria-live="polite"></div>
    <script type="application/json" id="profile">
      ${scriptData(data)}
    </script>
    ${new Html(`<script>${asset.script}</script>\n${asset.notices}`)}`;
  return renderHtmlFile(head, body);
}

/**
 * The findings from the comparison with a baseline, which is an earlier version of the plan. The page replans without
 * the baseline, so these findings need a section that its script does not replace.
 */
function baselineSection(plan: Plan): Section | undefined {
  const accepted = plan.accepted?.filter(({ rule }) => isBaselineRule(rule)) ?? [];
  const blocks = [
    ...plan.findings.filter(({ rule }) => isBaselineRule(rule)).map((finding) => findingBlock(plan, finding)),
    ...(acceptedSection({ ...plan, accepted })?.blocks ?? []),
  ];
  return blocks.length === 0 ? undefined : { title: 'Comparison with the baseline', blocks };
}

const renderDiagram = (id: string, title: string, content: Html): Html =>
  html`<section class="section" aria-labelledby="${id}-title">
    <h2 id="${id}-title">${title}</h2>
    <div id="${id}" class="diagram">${content}</div>
  </section>`;

/**
 * Removes `excerpts`, which have hashes of configuration text, because a short secret can be guessed from its hash.
 * `hides` is the configured value that a stated value overrides, and can have excerpts too. The page parses no budgets,
 * so it does not need their `items`.
 */
const omitExcerpts = ({ excerpts: _excerpts, items: _items, hides, ...input }: ResolvedInput): ResolvedInput => ({
  ...input,
  ...(hides && { hides: omitExcerpts(hides) }),
});

/**
 * The flags whose meaning depends on another input: a peak as a rate on the throughput, and a batch size on the source.
 * A profile has only what they meant when it was loaded.
 */
const listRelativeFlags = (flags: readonly FlagValue[]): readonly FlagValue[] =>
  flags.filter(({ path, text }, index) => {
    const short = findShortName(path);
    const isRelative = short?.name === 'peak' ? readRate(text) !== undefined : short?.onLog !== undefined;
    return isRelative && !flags.slice(index + 1).some((later) => mayBeSameInput(later.path, path));
  });

/** The data from which the page's script replans: the profile, and how its input ranges were sampled. */
function buildEmbeddedData({ profile, uncertainty }: Plan): Readonly<Record<string, unknown>> {
  const { name, title, description, priceFile, ignoredQueues } = profile;
  const inputs = [...profile.inputs.values()].map(omitExcerpts);
  const sampling = uncertainty && { samples: uncertainty.samples, seed: uncertainty.seed };
  return { name, title, description, inputs, hasOneWindow: hasOneWindow(profile), ignoredQueues, priceFile, sampling };
}
