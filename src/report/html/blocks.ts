import type { Level, Plan } from '../../model/index.ts';
import { type Block, type FindingBlock, type ListItem, printTable, type Section, type Table } from '../content.ts';
import { type Html, html, piecesHtml, textHtml } from './markup.ts';

/** A table whose first column holds the row headers. It scrolls horizontally if it is wider than the page. */
function tableHtml(plan: Plan, table: Table, caption: string): Html {
  const printed = printTable(table);
  const align = (index: number): Html | undefined =>
    table.columns[index]?.align === 'right' ? html`class="right"` : undefined;
  const heads = printed.heads.map((head, index) =>
    head === '' ? html`<td></td>` : html`<th scope="col" ${align(index)}>${head}</th>`,
  );
  const rows = printed.rows.map((row) => {
    const cells = row.map((cell, index) => {
      const content = piecesHtml(plan, cell);
      return index === 0 ? html`<th scope="row">${content}</th>` : html`<td ${align(index)}>${content}</td>`;
    });
    return html`<tr>
      ${cells}
    </tr>`;
  });
  const numeric = table.columns.slice(1).every((column) => column.align === 'right');
  const head = printed.heads.every((text) => text === '')
    ? undefined
    : html`<thead>
        <tr>
          ${heads}
        </tr>
      </thead>`;
  return html`<div class="scroll" role="group" aria-label="${caption}">
    <table class="${numeric ? 'numeric' : 'words'}">
      <caption class="unseen">
        ${caption}
      </caption>
      ${head}
      <tbody>
        ${rows}
      </tbody>
    </table>
  </div>`;
}

/** The id of a section in the page, for links. */
const sectionId = ({ title }: Pick<Section, 'title'>): string => title.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');

/** A section whose title is an `<h2>` or `<h3>`, according to `level`. */
export const sectionHtml = (plan: Plan, section: Section, level: 2 | 3): Html =>
  html`<section class="section" id="${sectionId(section)}">
    <h${level}>${section.title}</h${level}>
    ${section.blocks.map((block) => blockHtml(plan, block, section.title, level + 1))}
  </section>`;

/** One block as HTML. `title` is the caption if the block is a table, and `level` the level if it is a heading. */
export function blockHtml(plan: Plan, block: Block, title: string, level = 3): Html {
  switch (block.kind) {
    case 'table':
      return tableHtml(plan, block, title);
    case 'paragraph':
      return html`<p>${textHtml(plan, block.text)}</p>`;
    case 'heading':
      return html`<h${level}>${block.text}</h${level}>`;
    case 'list':
      return html`<ul>
        ${block.items.map((item) => itemHtml(plan, item))}
      </ul>`;
    default:
      return findingHtml(plan, block);
  }
}

/** The text that a screen reader announces in place of each bullet symbol. */
const screenReaderLabels: ReadonlyMap<string, string> = new Map([
  ['✓', 'met: '],
  ['✗', 'not met: '],
  ['?', 'to check: '],
]);

function itemHtml(plan: Plan, { mark, about, text }: ListItem): Html {
  const screenReaderLabel = screenReaderLabels.get(mark);
  const bullet =
    screenReaderLabel === undefined
      ? undefined
      : html`<span class="mark" aria-hidden="true">${mark}</span><span class="unseen">${screenReaderLabel}</span>`;
  const content = textHtml(plan, text);
  const body =
    about === undefined
      ? content
      : html`<strong>${textHtml(plan, about)}</strong> <span class="about">${content}</span>`;
  return screenReaderLabel === undefined
    ? html`<li>${body}</li>`
    : html`<li class="marked">${bullet}<span>${body}</span></li>`;
}

const levelLabels: Readonly<Record<Level, string>> = { failure: 'Failure', warning: 'Warning', info: 'Note' };

function findingHtml(plan: Plan, { level, rule, message, advice }: FindingBlock): Html {
  return html`<article class="finding ${level}">
    <header><span class="level">${levelLabels[level]}</span> <code>${rule}</code></header>
    <p>${textHtml(plan, message)}</p>
    ${advice === '' ? undefined : html`<p class="advice"><span aria-hidden="true">→ </span>${textHtml(plan, advice)}</p>`}
  </article>`;
}
