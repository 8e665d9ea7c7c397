import { applies, isExplicit } from '../../model/inputs.ts';
import type { Plan } from '../../model/index.ts';
import type { ListedAssumption } from '../answer/assumptions.ts';
import { showInput } from './input-value.ts';
import { labelInput, listOptions } from './input-words.ts';
import { type Html, html } from './markup.ts';

/** Lists the stated, chosen and assumed inputs. The list replaces the input form when the HTML report is printed. */
export function renderPrintedInputs(plan: Plan, assumptions: readonly ListedAssumption[]): Html {
  const assumed = assumptions.flatMap(({ inputs }) => inputs);
  const { profile, decisions } = plan;
  const stated = [...profile.inputs.values()]
    .filter(({ path, value }) => typeof value !== 'object' && isExplicit(profile, path) && applies(profile, path))
    .map(({ path }) => path);
  const items = [...new Set([...stated, ...decisions.map(({ input }) => input), ...assumed])].flatMap((path) => {
    const { text, mark } = showInput(plan, path, assumed.includes(path));
    if (text === '') return [];
    return html`<li>
      <span class="label">${labelInput(path)}:</span> ${listOptions(path)?.get(text) ?? text}
      ${mark && html`<span class="input-mark ${mark}">${mark}</span>`}
    </li>`;
  });
  return html`<ul>
    ${items}
  </ul>`;
}
