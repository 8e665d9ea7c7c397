import type { Gate, Plan } from '../../model/index.ts';
import { review } from './review.ts';
import { onOneLine, type Layout, wrap } from '../text/wrap.ts';
import { renderSection } from '../text/blocks.ts';

/** A plan for a terminal or a log with all that there is, in the order of a design review; ends with a line break. */
export function renderFullText(plan: Plan, layout: Layout, gate?: Gate): string {
  const { title, description, sections } = review(plan, gate);
  const head = [
    layout.color.bold(onOneLine(title)),
    ...(description === undefined ? [] : wrap(onOneLine(description), Math.min(layout.width, 100), 0)),
  ];
  const parts = [head, ...sections.map((section) => renderSection(section, layout))];
  return `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}
