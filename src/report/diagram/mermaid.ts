import { plainText, type Text } from '../content.ts';
import type { Hop, Stage } from './flow.ts';

/** The message flow as a fenced Mermaid flowchart. */
export function renderMermaid(stages: readonly Stage[]): string {
  const boxes = stages.flatMap(({ second, ...stage }) => (second ? [stage, { ...second, id: 'second' }] : [stage]));
  const nodes = boxes.map(({ id, title, details }) => {
    const label = quote([bold(title), ...details.map(escapeLabel)]);
    return id === 'store' || title === 'Store' ? `${id}[(${label})]` : `${id}[${label}]`;
  });
  // A hop describes the duplicates between two stages. It is drawn as a node under the path, because edge labels would
  // double the width of the chart, which is then scaled down to fit.
  const hops = stages.flatMap(({ id, hop }, index) => {
    const next = stages[index + 1];
    return hop === undefined || next === undefined ? [] : [`${id}Hop(${labelHop(hop)}):::hop -.- ${next.id}`];
  });
  const path = boxes.map(({ id }) => id).join(' --> ');
  const lines = [...nodes, path, ...hops, 'classDef hop fill:none,stroke-dasharray:3'];
  return ['```mermaid', 'flowchart LR', ...lines.map((line) => `  ${line}`), '```'].join('\n');
}

function labelHop({ title, total, notes }: Hop): string {
  const lines = notes.map(({ text, tone }) => (tone === undefined ? escapeLabel(text) : `<i>${escapeLabel(text)}</i>`));
  return quote([bold(title), bold(total), ...lines]);
}

const quote = (lines: readonly string[]): string => `"${lines.join('<br>')}"`;
const bold = (text: Text): string => `<b>${escapeLabel(text)}</b>`;

/** Writes whatever Mermaid, Markdown or HTML could interpret as a Mermaid entity code. */
const escapeLabel = (text: Text): string =>
  plainText(text)
    .replaceAll(/[\p{Control}\s]+/gu, ' ')
    .replaceAll(/["#$%&*<>[\\\]_`{|}~]/g, (character) => `#${character.charCodeAt(0)};`);
