import { inputAt } from '../../model/inputs.ts';
import type { Plan } from '../../model/index.ts';
import { type Piece, piecesOf, type Text } from '../content.ts';

/** Text that is HTML already. Made by `html` only, so that whatever a profile says has been escaped on its way in. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type Part = Html | string | number | undefined | readonly Part[];

/**
 * HTML from a template: strings are escaped, HTML and lists of it go in as they are, undefined is left out. Line breaks
 * and indents of the template itself are for its reader, and end up as one space.
 */
export function html(literals: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(literals.map((literal, index) => literal.replaceAll(/\s+/g, ' ') + textOf(parts[index])).join(''));
}

/** What stands in the head of a page. */
export interface PageHead {
  readonly title: string;
  readonly version: string;
  readonly styles: string;
  /** Where scripts and styles may come from, as a policy of the browser: nothing else is let in. */
  readonly sources: string;
}

/** A whole page as the text of a file that needs nothing else and asks no address for anything. */
export function pageFile({ title, version, styles, sources }: PageHead, body: Html): string {
  const { text } = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta
          http-equiv="Content-Security-Policy"
          content="default-src 'none'; ${sources}; base-uri 'none'; form-action 'none'"
        />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="generator" content="dedup-planner ${version}" />
        <meta name="color-scheme" content="light dark" />
        <title>${title}</title>
        ${new Html(`<style>${styles}</style>`)}
      </head>
      <body>
        ${body}
      </body>
    </html>`;
  return `${text.trimEnd()}\n`;
}

/** Data for a script element: no text in it can end the element or begin a comment. */
export function scriptData(value: unknown): Html {
  return new Html(JSON.stringify(value).replaceAll('<', '\\u003c'));
}

function textOf(part: Part): string {
  if (part === undefined) return '';
  if (part instanceof Html) return part.text;
  if (typeof part === 'object') return part.map(textOf).join('');
  return escapeHtml(String(part));
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

const escapeHtml = (text: string): string => text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? '');

/** A text of a plan as HTML, the numbers and names in it linked to what explains them. */
export const textHtml = (plan: Plan, text: Text): Html => piecesHtml(plan, piecesOf(text));

/** The same of pieces that were printed with others. */
export function piecesHtml(plan: Plan, pieces: readonly (Piece | Html)[]): Html {
  return flowing(pieces.map((piece) => (piece instanceof Html ? piece : pieceHtml(plan, piece))));
}

function pieceHtml(plan: Plan, { kind, text, about }: Piece): Html | string {
  switch (kind) {
    case 'words':
      return text;
    case 'strong':
      return html`<strong>${text}</strong>`;
    case 'code':
      return plan.figures.has(text) || inputAt(text) !== undefined ? explainer(text) : html`<code>${text}</code>`;
    default:
      return about === undefined ? text : explainedNumber(plan, about, text);
  }
}

/** A number that tells on demand where it comes from; the exact value stands beside the printed one for programs. */
function explainedNumber(plan: Plan, id: string, text: string): Html {
  const figure = plan.figures.get(id);
  if (figure === undefined && inputAt(id) === undefined) return html`${text}`;
  const value = figure === undefined ? undefined : html`data-value="${figure.value}"`;
  return html`<button aria-haspopup="dialog" data-explain="${id}" ${value}>${text}</button>`;
}

/** The id of a metric or an input, which opens its explanation. Like a number, it is in no form and needs no `type`. */
const explainer = (id: string): Html => html`<button aria-haspopup="dialog"><code>${id}</code></button>`;

const opening = /\($/;
const closing = /^[.,:;)]+/;

/** A browser would break a line between a button and its punctuation. */
export const keepTogether = (before: string | undefined, piece: Html, after: string | undefined): Html =>
  before || after ? html`<span class="together">${before}${piece}${after}</span>` : piece;

/** Words and numbers in turn; no line ends between a number and the bracket before it or the punctuation after it. */
function flowing(pieces: readonly (Html | string)[]): Html {
  const isNumber = (index: number): boolean => typeof pieces[index] === 'object';
  const edge = (index: number, pattern: RegExp): string => {
    const piece = pieces[index];
    return typeof piece === 'string' ? (pattern.exec(piece)?.[0] ?? '') : '';
  };
  return html`${pieces.map((piece, index) => {
    if (typeof piece === 'string') {
      const begun = isNumber(index - 1) ? piece.replace(closing, '') : piece;
      return isNumber(index + 1) ? begun.replace(opening, '') : begun;
    }
    return keepTogether(edge(index - 1, opening), piece, edge(index + 1, closing));
  })}`;
}

/** The numbers in this part open the formulas of `plan`, which is the stated one or the advised one. */
export const scopeTo = (plan: Plan, stated: Plan, part: Html): Html =>
  plan === stated || part.text === '' ? part : html`<div data-fixed>${part}</div>`;
