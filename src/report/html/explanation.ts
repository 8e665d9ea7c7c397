import { applies, inputAt } from '../../model/inputs.ts';
import type { Plan, SheetFigure } from '../../model/index.ts';
import type { Block } from '../content.ts';
import { readerBlocks } from '../explain/input.ts';
import {
  absenceBlocks,
  behind,
  constantBlocks,
  declaredFigure,
  derivedNamed,
  nameInExpression,
  originBlocks,
  valueText,
  whyAbsent,
  withNumbers,
} from '../explain/origins.ts';
import { inputText, sentenceCase } from '../template.ts';
import { blockHtml } from './blocks.ts';
import { explainer, type Html, html } from './markup.ts';

/** What an explanation shows, under its title. */
export interface Explanation {
  readonly title: string;
  readonly body: Html;
}

/** Where a figure comes from, or what an input means and who reads it; undefined for an id that is neither. */
export function explanation(plan: Plan, id: string): Explanation | undefined {
  const figure = declaredFigure(plan, id);
  if (figure !== undefined) return { title: sentenceCase(figure.label), body: figureBody(plan, figure) };
  const input = inputAt(id);
  return input && { title: sentenceCase(input.label), body: inputBody(plan, id, input.note) };
}

function figureBody(plan: Plan, figure: SheetFigure): Html {
  const { id, expression, reads, note, source } = figure;
  const value = valueText(plan, id);
  const numbers = withNumbers(plan, expression, reads);
  const parts = plan.figures.has(id) ? behind(plan, figure) : { inputs: [], constants: [] };
  const rest = [
    ...absenceBlocks(plan, figure),
    ...originBlocks(plan, parts.inputs),
    ...constantBlocks(parts.constants),
  ];
  return html`<p class="value">${value}</p>
    <p>${note}</p>
    <dl class="formula">
      <dt>Metric</dt>
      <dd><code>${id}</code></dd>
      <dt>Formula</dt>
      <dd><code>${linked(expression, reads)}</code></dd>
      ${
        numbers === value
          ? undefined
          : html`<dt>Calculation</dt>
              <dd><code>${numbers} = ${value}</code></dd>`
      }
      <dt>Source</dt>
      <dd>${source}</dd>
    </dl>
    ${blocksHtml(plan, rest)}`;
}

/** An expression in which each figure and input can be asked in turn. */
function linked(expression: string, reads: readonly string[]): Html {
  const parts: Html[] = [];
  let end = 0;
  for (const match of expression.matchAll(nameInExpression)) {
    const [word] = match;
    if (!reads.includes(word) || derivedNamed(word) !== undefined) continue;
    parts.push(html`${expression.slice(end, match.index)}`, explainer(word));
    end = match.index + word.length;
  }
  return html`${parts}${expression.slice(end)}`;
}

function inputBody(plan: Plan, path: string, note: string): Html {
  const input = plan.profile.inputs.get(path);
  const given = input !== undefined && applies(plan.profile, path) ? input : undefined;
  const value = given === undefined ? 'n/a' : inputText(given);
  const blocks = [...(given === undefined ? [] : originBlocks(plan, [path])), ...readerBlocks(plan, path)];
  return html`<p class="value">${value}</p>
    <p>${note}</p>
    ${given === undefined ? html`<p>${sentenceCase(whyAbsent(plan, path))}.</p>` : undefined}
    ${blocksHtml(plan, blocks)}`;
}

function blocksHtml(plan: Plan, blocks: readonly Block[]): Html {
  return html`${blocks.map((block) => blockHtml(plan, block, 'Inputs and constants'))}`;
}
