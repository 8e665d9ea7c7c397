import type { Plan } from '../../model/index.ts';
import { inputAt, isDuration, lowerFirst } from '../../model/inputs.ts';
import { type Piece, piecesOf, type Text } from '../content.ts';
import { omitUndefined } from '../template.ts';
import { describeValue, labelInput } from './input-words.ts';
import { type Html, html, piecesHtml } from './markup.ts';
import { firstEffectPath, splitEffectText } from '../../profile/effect-list.ts';
import { readSourceKind, resolveKey } from '../../profile/short-names.ts';

/** A flag or a profile key. */
const name = /(--[a-z][a-z-]*(?: [a-z-]+(?:,[a-z-]+)?(?=\)|$))?|\b[a-z]+(?:\.[a-zA-Z]\w*)+)/;

/** A link that opens the field of an input in the form. */
export const linkField = (path: string, words = labelInput(path)): Html =>
  html`<a href="#input-${path}" data-field="${path}" title="${path}">${words}</a>`;

function linkName(text: string, { profile }: Plan): Html | undefined {
  const [word = '', value] = text.startsWith('--set ') ? text.slice('--set '.length).split('=') : text.split(' ');
  const path = word.startsWith('--') ? resolveKey(word.slice(2), readSourceKind(profile)) : word;
  if (inputAt(path) === undefined) return undefined;
  if (value === undefined) return linkField(path);
  const values = path === firstEffectPath ? splitEffectText(value) : [value];
  const words = values.map((each) => describeValue(path, each)).join(', then ');
  // A design and a time read as part of the sentence.
  if (path === 'design') return linkField(path, words);
  const label = labelInput(path);
  const article = /^[AEIOU]/.test(label) ? 'an' : 'a';
  return linkField(path, isDuration(path) ? `${article} ${lowerFirst(label)} of ${words}` : `${label}: ${words}`);
}

function linkPiece(piece: Piece, plan: Plan): readonly (Piece | Html)[] {
  if (piece.kind === 'code') {
    const links = piece.text.split(/ (?=--)/).map((flag) => linkName(flag, plan));
    const comma: Piece = { kind: 'words', text: ', ' };
    return links.includes(undefined)
      ? [piece]
      : omitUndefined(links).flatMap((link, at) => (at === 0 ? [link] : [comma, link]));
  }
  if (piece.kind !== 'words') return [piece];
  // Splitting at a pattern with a group puts the names between the words.
  return piece.text
    .split(name)
    .map((text, index) => (index % 2 === 1 ? linkName(text, plan) : undefined) ?? { ...piece, text });
}

/** A text for a reader who has a form instead of a command line: its flags and profile keys become links to fields. */
export const linkFields = (plan: Plan, text: Text): Html =>
  piecesHtml(
    plan,
    piecesOf(text).flatMap((piece) => linkPiece(piece, plan)),
  );
