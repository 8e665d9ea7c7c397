import type { DesignResources, Plan, ResourceName } from '../../model/index.ts';
import { describeBasis, listUtilized, printUtilization, resourceLabels } from '../sections/load.ts';
import { sentenceCase } from '../template.ts';
import { renderBar } from './bar.ts';
import { type Html, html } from './markup.ts';

const nameColumn = (resource: ResourceName): string => sentenceCase(resourceLabels[resource]);

function renderResource(design: DesignResources, resource: ResourceName): Html {
  const fraction = design.utilization?.[resource] ?? 0;
  // A database reads what its cache does not hold, so its memory cannot be exceeded.
  const isExceeded = fraction > 1 && (resource !== 'memory' || design.diskBytes === undefined);
  return html`<div class="metric ${isExceeded ? 'exceeded' : ''}">
    <span class="metric-label">${nameColumn(resource)}</span> <span>${printUtilization(design, resource)}</span>
    ${renderBar(fraction)}
  </div>`;
}

/** Bars for how much of the same machine each design uses; empty if the store's capacity is not checked. */
export function renderUtilization(plan: Plan): Html {
  const { designs, resources } = listUtilized(plan);
  if (designs.length === 0) return html``;
  const rows = designs.map(
    (design) =>
      html`<div class="design ${design.selected ? 'chosen' : ''}">
        <p>
          ${design.name}${design.weaker ? ' (weaker)' : ''}
          ${design.bottleneck && html`<span class="badge">Runs out first: ${resourceLabels[design.bottleneck]}</span>`}
        </p>
        ${resources.map((resource) => renderResource(design, resource))}
      </div>`,
  );
  return html`<section class="section" id="utilization">
    <h3>Utilization</h3>
    <div class="diagram">
      <p>${describeBasis(plan)}</p>
      <div class="design heads" aria-hidden="true">
        <span></span>${resources.map((resource) => html`<span>${nameColumn(resource)}</span>`)}
      </div>
      ${rows}
    </div>
  </section>`;
}
