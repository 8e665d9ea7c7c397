import { isDuration, joinWords, lowerFirst } from '../../model/inputs.ts';
import type { Offer } from '../answer/parts.ts';
import { describeValue, labelInput } from './input-words.ts';
import { type Html, html } from './markup.ts';

function renderOwnAnswer(path: string): Html {
  return html`<form class="own-answer screen-only" data-input="${path}">
    <label for="own-answer">or another time</label>
    <input id="own-answer" type="text" required autocomplete="off" spellcheck="false" placeholder="such as 2h" />
    <button type="submit">Set</button>
  </form>`;
}

/**
 * The controls that answer a question, which asks either for a time or for a yes. The program of the page sets the inputs
 * that they name.
 */
export function renderOffer({ values }: Offer): Html {
  const changes = Object.entries(values).map(
    ([path, text]) => `${path === 'design' ? path : lowerFirst(labelInput(path))} to ${describeValue(path, text)}`,
  );
  const [subject = ''] = Object.keys(values);
  const isTime = isDuration(subject);
  return html`<div class="offer">
    <button type="button" data-set="${new URLSearchParams(values).toString()}">
      ${isTime ? 'Set' : 'Yes, set'} ${joinWords(changes)}
    </button>
    ${isTime ? renderOwnAnswer(subject) : undefined}
  </div>`;
}
