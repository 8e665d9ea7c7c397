import type { DesignResources, Plan, ResourceName } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { qualifyTitle } from '../answer/after-fix.ts';
import { amountOf, type Section } from '../content.ts';
import { arithmeticSection } from '../note/arithmetic.ts';
import { listDetails, type PlanSection } from '../plan/review.ts';
import { describeBasis, labelResources, listUtilized, printUtilization, resourceLabels } from '../sections/load.ts';
import { labelColumns } from '../template.ts';
import { renderBar } from './bar.ts';
import { sectionHtml } from './blocks.ts';
import { type Html, html, markIfAdvised } from './markup.ts';
import { type FullAnswer } from '../answer/index.ts';

/** A table of all metrics. In the page, each value is a button that shows how it was calculated. */
function listMetrics(plan: Plan): Section {
  // Without a transaction time, throughput factors say nothing about this workload.
  const isConstant = (id: string): boolean =>
    !plan.figures.has('overhead.transactionTime') && /^overhead\.|\.throughput(?:Low|High)$/.test(id);
  const rows = [...plan.figures.values()]
    .filter(({ id }) => !isConstant(id))
    .map(({ id, label }) => [label, amountOf(plan, id) ?? '']);
  return { title: 'All metrics', blocks: [{ kind: 'table', columns: labelColumns, rows }] };
}

/** The full report as HTML, grouped into the three collapsible parts of the page. */
export function renderAppendix(
  stated: Plan,
  answer: FullAnswer,
): Readonly<Record<'rationale' | 'capacity' | 'calculations', Html>> {
  const sections = listDetails(stated, answer);
  const arithmetic = arithmeticSection(stated, answer);
  const render = (topic: PlanSection['topic']): readonly Html[] =>
    sections
      .filter((section) => section.topic === topic)
      .map((section) => markIfAdvised(section.plan, stated, sectionHtml(section.plan, section, 3)));
  return {
    rationale: html`${render('reasons')}`,
    capacity: html`${renderUtilization(answer.plan, qualifyTitle('Utilization', stated, answer.plan))}${render('capacity')}`,
    calculations: html`${arithmetic && sectionHtml(stated, arithmetic, 3)}${render('inputs')}${sectionHtml(stated, listMetrics(stated), 3)}`,
  };
}

const nameColumn = (resource: ResourceName): string => sentenceCase(resourceLabels[resource]);

function renderResource(design: DesignResources, resource: ResourceName): Html {
  const fraction = design.utilization?.[resource] ?? 0;
  // A disk-based store reads from disk whatever its cache does not hold, so memory above 100% is not a failure.
  const isExceeded = fraction > 1 && (resource !== 'memory' || design.diskBytes === undefined);
  return html`<div class="metric ${isExceeded ? 'exceeded' : ''}">
    <span class="metric-label">${nameColumn(resource)}</span> <span>${printUtilization(design, resource)}</span>
    ${renderBar(fraction)}
  </div>`;
}

/** Bars for how much of the same machine each design uses; empty if the store's capacity is not checked. */
function renderUtilization(plan: Plan, title: string): Html {
  const { designs, resources } = listUtilized(plan);
  if (designs.length === 0) return html``;
  const disk = plan.profile.inputs.has('inbox.freeDisk') ? 'the free disk' : 'the largest volume';
  const legend = `Disk is relative to ${disk}. Memory is the hot index relative to the cache; above 100% it costs IOPS.`;
  const rows = designs.map(
    (design) =>
      html`<div class="design ${design.selected ? 'chosen' : ''}">
        <p>
          ${labelResources(plan, design)}
          ${design.bottleneck && html`<span class="badge">Runs out first: ${resourceLabels[design.bottleneck]}</span>`}
        </p>
        ${resources.map((resource) => renderResource(design, resource))}
      </div>`,
  );
  return html`<section class="section" id="utilization">
    <h3>${title}</h3>
    <div class="diagram">
      <p>${describeBasis(plan)} ${plan.provisioning.machine && legend}</p>
      <div class="design heads" aria-hidden="true">
        <span></span>${resources.map((resource) => html`<span>${nameColumn(resource)}</span>`)}
      </div>
      ${rows}
    </div>
  </section>`;
}
