import { inputAt, isDuration, joinWords } from '../../model/inputs.ts';
import type { Offer } from '../answer/parts.ts';
import { describeDuration, describeValue, labelInput } from './input-words.ts';
import { type Html, html } from './markup.ts';

const eventTimePath = 'producer.stableEventTime';

function describeSetting(path: string, text: string): string {
  if (path === 'design') return `the ${describeValue(path, text)} design`;
  return isDuration(path) ? describeDuration(path, text) : `“${labelInput(path)}” set to ${describeValue(path, text)}`;
}

/** What the button does, such as "Plan with a resend delay of 10 min". */
function labelOffer({ [eventTimePath]: isStable, ...others }: Offer['values']): string {
  const settings = Object.entries(others).map(([path, text]) => describeSetting(path, text));
  const keepsTime = isStable !== undefined && describeValue(eventTimePath, isStable) === 'yes';
  const clauses = [
    ...(isStable === undefined ? [] : [`for resends that ${keepsTime ? 'keep their' : 'get a new'} event time`]),
    ...(settings.length === 0 ? [] : [`with ${joinWords(settings)}`]),
  ];
  return `Plan ${clauses.join(', ')}`;
}

/** The button for a typed duration names its inputs if it sets more than the one that the question is about. */
export const labelOwnAnswer = (values: Offer['values']): string =>
  Object.keys(values).length > 1 ? labelOffer(values) : 'Plan with it';

/** A text field for a duration other than the suggested one. */
function renderOwnAnswer(path: string, suggested: string): Html {
  const input = inputAt(path);
  const example = input?.kind === 'quantity' && input.none ? '2h, or none' : 'such as 2h';
  return html`<form class="own-answer" data-suggested="${suggested}">
    <label for="own-answer">or another time</label>
    <input id="own-answer" type="text" required autocomplete="off" spellcheck="false" placeholder="${example}" />
    <button type="submit">${labelOwnAnswer({})}</button>
  </form>`;
}

/**
 * Renders the controls that answer the summary's question in the HTML report: a button for the suggested answer, and a
 * text field if the question asks for a duration. The page's script reads the suggested values from `data-set` and
 * `data-suggested`.
 */
export function renderOffer(offer: Offer): Html {
  // The field of a switch lists "yes" and "no", and would show any other spelling as a third option.
  const settings = Object.entries(offer.values).map(([path, text]): [string, string] => [
    path,
    inputAt(path)?.kind === 'switch' ? describeValue(path, text) : text,
  ]);
  const suggested = new URLSearchParams(settings).toString();
  const [subject = ''] = Object.keys(offer.values);
  return html`<div class="offer screen-only">
    <button type="button" data-set="${suggested}">${labelOffer(offer.values)}</button>
    ${isDuration(subject) ? renderOwnAnswer(subject, suggested) : undefined}
  </div>`;
}
