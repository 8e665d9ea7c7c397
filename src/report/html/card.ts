import type { Plan } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { FullAnswer } from '../answer/index.ts';
import type { Topic } from '../answer/form.ts';
import { listParagraphs, type Part, type Statement } from '../answer/parts.ts';
import { type Inline, joinSentences, type Text } from '../content.ts';
import { findingCounts } from '../sections/findings.ts';
import { groupSteps, stepsTitle } from '../steps/step.ts';
import { blockHtml } from './blocks.ts';
import { linkFields } from './field-links.ts';
import { renderKeyFigures } from './key-figures.ts';
import { type Html, html, markIfAdvised, textHtml } from './markup.ts';
import { renderOffer } from './offer.ts';

/** The topics of the summary that describe the plan as stated. All other topics describe the plan after its fixes. */
const statedTopics: ReadonlySet<Topic> = new Set(['problem', 'duplicates']);

/**
 * Removes the link to the explanation from each number that a fix changes. The explanations on the page are for the
 * stated plan, so the link would open a formula with a different result.
 */
function unlinkChanged(stated: Plan, fixed: Plan, text: Text): Text {
  const read = ({ figures, profile }: Plan, id: string): unknown => (figures.get(id) ?? profile.inputs.get(id))?.value;
  const isChanged = (id: string): boolean => read(stated, id) !== read(fixed, id);
  return [text].flat().map((inline): Inline => {
    if (typeof inline === 'string') return inline;
    if ('stated' in inline) return isChanged(inline.path) ? inline.stated : inline;
    if (!('value' in inline)) return inline;
    const { figure, ...unlinked } = inline;
    return figure !== undefined && isChanged(figure) ? unlinked : inline;
  });
}

const levelWords: Readonly<Record<string, string>> = { failure: 'Failure: ', warning: 'Warning: ' };

function renderStatement({ topic, mark, tone }: Statement, blocks: readonly Html[]): Html {
  const isProblem = statedTopics.has(topic);
  return html`<div class="statement ${isProblem ? 'outcome' : ''} ${tone}">
    <span class="mark" aria-hidden="true">${mark}</span>
    ${isProblem ? html`<span class="unseen">${levelWords[tone ?? '']}</span>` : undefined}
    <div>${blocks}</div>
  </div>`;
}

const renderLine = (label: string, body: readonly Html[]): Html =>
  html`<dl class="line">
    <dt>${label}</dt>
    <dd>${body}</dd>
  </dl>`;

function renderPart(plan: Plan, fixed: Plan, part: Part): Html {
  const prepare = (text: Text): Text =>
    fixed === plan || statedTopics.has(part.topic) ? text : unlinkChanged(plan, fixed, text);
  if (part.kind === 'table') {
    const table = { ...part.table, rows: part.table.rows.map((row) => row.map(prepare)) };
    const notes = part.notes?.length
      ? html`<p class="table-notes">${linkFields(plan, joinSentences(part.notes))}</p>`
      : undefined;
    return html`<div class="${part.topic}-table">${blockHtml(plan, table, table.columns[0]?.head ?? '')}${notes}</div>`;
  }
  const renderSentences = (sentences: readonly Text[]): readonly Html[] =>
    sentences.map((sentence) => html`<p>${linkFields(plan, prepare(sentence))}</p> `);
  if (part.kind === 'statement') return renderStatement(part, renderSentences(listParagraphs(part)));
  if (part.kind === 'steps')
    return html`<section class="steps">
      <h3>${stepsTitle}</h3>
      ${groupSteps(part.steps).map(({ owner, text }) => renderLine(sentenceCase(owner), renderSentences([text])))}
    </section>`;
  const body = part.offer
    ? [html`${linkFields(plan, part.offer.text)} ${renderOffer(part.offer)}`]
    : renderSentences(part.sentences);
  const line = renderLine(part.label, body);
  if (part.topic === 'ranges') return html`<div id="ranges-line">${line}</div>`;
  return part.topic === 'decide' ? html`<div id="decide" tabindex="-1">${line}</div>` : line;
}

/** The links that let a keyboard pass the form: to the plan, and to its question if it has one. */
export function renderSkipLinks({ parts }: FullAnswer): Html {
  const question = parts.find(({ topic }) => topic === 'decide');
  return html`<a class="skip" href="#main" data-go="main">Skip to the plan</a>
    ${question?.kind === 'line' ? html`<a class="skip" href="#decide" data-go="decide">Skip to “${question.label}”</a>` : undefined}`;
}

/** The first card of the page: the design, its figures, and then the parts of the summary. */
export const renderCard = (plan: Plan, answer: FullAnswer): Html =>
  html`<p class="workload">
      <span>${textHtml(plan, answer.workload)}</span>
      <a class="screen-only" href="#findings" data-go="findings">Findings: ${findingCounts(plan)}</a>
    </p>
    ${markIfAdvised(answer.plan, plan, renderKeyFigures(plan, answer))}
    ${answer.parts.map((part) => renderPart(plan, answer.plan, part))}`;
