import {
  type Design,
  designOf,
  findBaseBill,
  type Headline,
  measureDesign,
  type Plan,
  reliesOnWindow,
  nameDesign,
} from '../../model/index.ts';
import { findOwningLibrary, sentenceCase } from '../../model/inputs.ts';
import type { FullAnswer } from '../answer/index.ts';
import { nameReviewed } from '../design-owner.ts';
import { describeInterruption } from '../answer/interruption.ts';
import { isTrivialBound, plainText, type Text } from '../content.ts';
import { labelRecommendation } from '../diagram/subjects.ts';
import { printHeadline } from '../headline.ts';
import { nameService, printCost } from '../sections/cost.ts';
import { levelMarks } from '../sections/findings.ts';
import { findProblem } from '../sections/problem.ts';
import { omitUndefined } from '../template.ts';
import { linkField } from './field-links.ts';
import { type Html, html, textHtml } from './markup.ts';

/** A large figure, and the words under it. */
type Tile = readonly [value: Text, note: Html | string];

const askFor = (path: string): Tile => ['unknown', html`set ${linkField(path)}`];

function showWindow(design: Design, { window }: Headline): Tile {
  if (window === undefined && reliesOnWindow(design, 'keys.window')) return askFor('effect.idempotencyKeyWindow');
  if (window === undefined) return ['none', design.hasUniqueRow ? 'each key stays in its row' : 'no keys expire'];
  const [metric] = window.metrics;
  const owner =
    metric === 'keys.window'
      ? 'the provider keeps keys'
      : metric === 'outbox.rowRetention'
        ? 'rows are kept'
        : 'keys are kept';
  return [printHeadline(window), window.grows ? 'nothing is cleaned up' : `how long ${owner}`];
}

function showSize({ size, rows }: Headline): Tile {
  if (size === undefined) return ['none', 'no table is needed'];
  const { basis, ...amount } = size;
  return [printHeadline(amount), basis ?? (rows === undefined ? '' : plainText(printHeadline(rows)))];
}

function showDuplicates(plan: Plan, { duplicates }: Headline): Tile {
  if (plan.unbounded.includes('duplicates.total')) return ['unbounded', 'per day'];
  if (duplicates !== undefined && !isTrivialBound(duplicates)) {
    const { bound, ...known } = duplicates;
    return [
      printHeadline(known, (amount) => ({ ...amount, bare: true })),
      bound === 'at-least' ? 'per day, from known causes' : 'per day',
    ];
  }
  const each = describeInterruption(plan);
  if (each !== undefined) return [each.count, each.per];
  const input = plan.unknownCauses[0]?.inputs[0];
  return input === undefined ? ['unknown', ''] : askFor(input);
}

function showBill(plan: Plan, { bill, size }: Headline): Tile {
  const { cost: estimate } = plan;
  if (size === undefined) return ['–', 'nothing to price'];
  if (estimate === undefined) return ['–', html`select a ${linkField('cost.service', 'cloud')}`];
  if (bill === undefined) return ['–', 'not priced'];
  const base = findBaseBill(plan);
  const without = base ? `; ${printCost(base)} without dedup` : '';
  return [printHeadline(bill), html`per month on ${linkField('cost.service', nameService(estimate))}${without}`];
}

/**
 * Renders the name of the design to build and tiles for its duplicates, size, window and bill, with any fixes applied.
 */
export function renderKeyFigures(stated: Plan, { plan, key }: FullAnswer): Html {
  const design = designOf({ key });
  const headline = measureDesign(plan, design);
  const library = key === plan.selected.key ? findOwningLibrary(plan.profile) : undefined;
  const role = library
    ? `Built into ${library.name}`
    : key === plan.recommendation.key
      ? labelRecommendation(plan)
      : sentenceCase(nameReviewed(stated));
  const unsized =
    headline.size === undefined && !plan.profile.inputs.has('workload.throughput')
      ? askFor('workload.throughput')
      : undefined;
  const tiles = {
    duplicates: showDuplicates(plan, headline),
    size: unsized ?? showSize(headline),
    window: showWindow(design, headline),
    bill: unsized ?? showBill(plan, headline),
  };
  // The tiles that get a button to show their calculation. Size and bill are sums, so they have no single metric to
  // link to, and their calculation is available only for the design that the plan assesses.
  const sums =
    key === plan.selected.key
      ? omitUndefined([headline.size && 'size', headline.bill?.value ? 'bill' : undefined])
      : [];
  return html`<div class="design-name">
      <h2>${sentenceCase(nameDesign(plan.profile, design).name)}</h2>
      <span class="badge">${stated.corrected === undefined ? role : `${role}, with the fix below`}</span>
    </div>
    <dl class="key-figures">
      ${Object.entries(tiles).map(
        ([id, [value, note]]) =>
          html`<div>
            <dt>${sentenceCase(id)}</dt>
            <dd class="value">
              ${sums.includes(id) ? html`<button aria-haspopup="dialog" data-explain="${id}">${plainText(value)}</button>` : textHtml(plan, value)}
            </dd>
            <dd>${note}</dd>
          </div>`,
      )}
    </dl>`;
}

/**
 * Renders the result in one line, for narrow screens, where the input form pushes the full result out of view. If the
 * line does not fit, the design's name is truncated first.
 */
export function renderBrief(stated: Plan, { plan, key }: FullAnswer): Html {
  const { design, window, size } = measureDesign(plan, designOf({ key }));
  const level = findProblem(stated)?.level;
  const [tone, mark] = stated.verdict.safe
    ? ['good', '✓']
    : level === undefined
      ? ['info', '→']
      : [level, levelMarks[level]];
  return html`<a class="${tone}" href="#answer" data-go="answer">
    <span class="mark">${mark}</span>
    <span class="name">${stated.corrected === undefined ? sentenceCase(design) : `With the fix: ${design}`}</span>
    <span
      >${omitUndefined([window, size])
        .map((figure) => plainText(printHeadline(figure)))
        .join(' · ')}</span
    >
  </a>`;
}
