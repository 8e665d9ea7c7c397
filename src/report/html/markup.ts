import { inputAt } from '../../model/inputs.ts';
import type { Plan } from '../../model/index.ts';
import { type Piece, piecesOf, type Text } from '../content.ts';

/** Text that is safe to insert as HTML. Create it with the `html` tag, which escapes values from a profile. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type Part = Html | string | number | undefined | readonly Part[];

/**
 * A template tag that escapes interpolated strings, inserts `Html` unchanged, concatenates arrays and omits undefined.
 * Each run of whitespace in the template itself collapses to one space.
 */
export function html(literals: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(
    literals.map((literal, index) => literal.replaceAll(/\s+/g, ' ') + serializePart(parts[index])).join(''),
  );
}

/** The content of a page's `<head>`. */
export interface PageHead {
  readonly title: string;
  readonly version: string;
  readonly styles: string;
  /** The Content-Security-Policy directives for scripts and styles. The policy blocks everything else. */
  readonly sources: string;
}

/** Renders a self-contained HTML file that makes no network requests. */
export function renderHtmlFile({ title, version, styles, sources }: PageHead, body: Html): string {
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

/** Serializes JSON for a `<script>` element. `<` is escaped, so no string can close the element or open a comment. */
export function scriptData(value: unknown): Html {
  return new Html(JSON.stringify(value).replaceAll('<', '\\u003c'));
}

function serializePart(part: Part): string {
  if (part === undefined) return '';
  if (part instanceof Html) return part.text;
  if (typeof part === 'object') return part.map(serializePart).join('');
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

/** Renders rich text as HTML. The values and ids of metrics and inputs become buttons that open their explanations. */
export const textHtml = (plan: Plan, text: Text): Html => piecesHtml(plan, piecesOf(text));

/** Like `textHtml`, for pieces whose numbers are already formatted. */
export function piecesHtml(plan: Plan, pieces: readonly (Piece | Html)[]): Html {
  return joinPieces(pieces.map((piece) => (piece instanceof Html ? piece : pieceHtml(plan, piece))));
}

function pieceHtml(plan: Plan, { kind, text, about }: Piece): Html | string {
  switch (kind) {
    case 'words':
      return text;
    case 'strong':
      return html`<strong>${text}</strong>`;
    case 'code':
      return plan.figures.has(text) || inputAt(text) !== undefined ? renderIdButton(text) : html`<code>${text}</code>`;
    default:
      return about === undefined ? text : renderNumberButton(plan, about, text);
  }
}

/** A number as a button that opens its explanation. For programs, `data-value` has a metric's unrounded value. */
function renderNumberButton(plan: Plan, id: string, text: string): Html {
  const figure = plan.figures.get(id);
  if (figure === undefined && inputAt(id) === undefined) return html`${text}`;
  const value = figure === undefined ? undefined : html`data-value="${figure.value}"`;
  return html`<button aria-haspopup="dialog" data-explain="${id}" ${value}>${text}</button>`;
}

/**
 * The id of a metric or an input as a button that opens its explanation. These buttons are never inside a `<form>`, so
 * they need no `type` attribute.
 */
const renderIdButton = (id: string): Html => html`<button aria-haspopup="dialog"><code>${id}</code></button>`;

const openingParenthesis = /\($/;
const closingPunctuation = /^[.,:;)]+/;

/** Keeps a button on one line with the punctuation around it, where a browser would otherwise break the line. */
export const keepTogether = (before: string | undefined, piece: Html, after: string | undefined): Html =>
  before || after ? html`<span class="together">${before}${piece}${after}</span>` : piece;

/**
 * Joins plain text and elements. Each element stays on one line with an opening parenthesis before it and any
 * punctuation after it.
 */
function joinPieces(pieces: readonly (Html | string)[]): Html {
  const isElement = (index: number): boolean => typeof pieces[index] === 'object';
  const matchAt = (index: number, pattern: RegExp): string => {
    const piece = pieces[index];
    return typeof piece === 'string' ? (pattern.exec(piece)?.[0] ?? '') : '';
  };
  return html`${pieces.map((piece, index) => {
    if (typeof piece === 'string') {
      const remainder = isElement(index - 1) ? piece.replace(closingPunctuation, '') : piece;
      return isElement(index + 1) ? remainder.replace(openingParenthesis, '') : remainder;
    }
    return keepTogether(matchAt(index - 1, openingParenthesis), piece, matchAt(index + 1, closingPunctuation));
  })}`;
}

/**
 * Marks `part` with `data-fixed` if it shows a plan with the advised changes rather than the plan for the stated
 * inputs. The page's script then explains the numbers in that part with the same changes applied.
 */
export const markIfAdvised = (plan: Plan, statedPlan: Plan, part: Html): Html =>
  plan === statedPlan || part.text === '' ? part : html`<div data-fixed>${part}</div>`;
