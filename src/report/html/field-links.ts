import type { Plan } from '../../model/index.ts';
import { type Piece, piecesOf, type Text } from '../content.ts';
import { omitUndefined } from '../template.ts';
import { inputName, phraseInput } from '../input-phrase.ts';
import { labelInput } from './input-words.ts';
import { Html, html, piecesHtml } from './markup.ts';

/** A link that opens the field of an input in the form. */
export const linkField = (path: string, words = labelInput(path)): Html =>
  html`<a href="#input-${path}" data-field="${path}" title="${path}">${words}</a>`;

const comma: Piece = { kind: 'words', text: ', ' };

function linkName(text: string, { profile }: Plan): Html | undefined {
  const phrase = phraseInput(text, profile);
  return phrase && linkField(phrase.path, phrase.words);
}

function linkPiece(piece: Piece, plan: Plan): readonly (Piece | Html)[] {
  if (piece.kind === 'code') {
    const links = piece.text.split(/ (?=--)/).map((flag) => linkName(flag, plan));
    return links.includes(undefined)
      ? [piece]
      : omitUndefined(links).flatMap((link, at) => (at === 0 ? [link] : [comma, link]));
  }
  if (piece.kind !== 'words') return [piece];
  // Splitting at a pattern with a group puts the names between the words.
  return piece.text
    .split(inputName)
    .map((text, index) => (index % 2 === 1 ? linkName(text, plan) : undefined) ?? { ...piece, text });
}

const isLink = (part: Piece | Html | undefined): boolean => part instanceof Html;
const isSpace = (part: Piece | Html): boolean => !(part instanceof Html) && part.kind === 'words' && part.text === ' ';

/** A text for a reader who has a form instead of a command line: its flags and profile keys become links to fields. */
export function linkFields(plan: Plan, text: Text): Html {
  const parts = piecesOf(text).flatMap((piece) => linkPiece(piece, plan));
  // A space separates two flags, but not two phrases.
  const separated = parts.map((part, at) =>
    isSpace(part) && isLink(parts[at - 1]) && isLink(parts[at + 1]) ? comma : part,
  );
  return piecesHtml(plan, separated);
}
