import type { Gate, Plan } from '../../model/index.ts';
import { answerOf } from '../answer/index.ts';
import { renderSection } from '../text/blocks.ts';
import type { Layout } from '../text/wrap.ts';
import { listDetails } from './review.ts';
import { renderAnswer, renderNext } from './text.ts';

/** The whole summary and its details, for a terminal or a log; ends with a line break. */
export function renderFullText(plan: Plan, layout: Layout, gate?: Gate): string {
  const answer = answerOf(plan, gate, 'full');
  const parts = [
    renderAnswer(answer, layout),
    ...listDetails(plan, answer, gate).map((section) => renderSection(section, layout)),
    renderNext(
      { text: [{ code: 'dedup-planner explain' }, ' lists every metric, and shows how one is computed.'] },
      layout,
    ),
  ];
  return `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}
