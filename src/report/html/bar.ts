import { type Html, html } from './markup.ts';

export const toPercent = (fraction: number): string => `${(fraction * 100).toFixed(2)}%`;

/** A positive value stays visible however small it is. */
const shortestBar = 0.01;

/** A horizontal bar. Its length is an SVG attribute because the page's security policy forbids inline styles. */
export function renderBar(fraction: number, overlay?: Html): Html {
  const width = fraction > 0 ? Math.min(1, Math.max(shortestBar, fraction)) : 0;
  return html`<svg class="track" aria-hidden="true">
    <rect width="${toPercent(width)}" rx="2" />
    ${overlay}
  </svg>`;
}

/** Places a value on a logarithmic axis, as a fraction of its length. */
export const scaleLogarithmically =
  (from: number, to: number) =>
  (value: number): number =>
    Math.min(1, Math.max(0, Math.log(value / from) / Math.log(to / from)));
