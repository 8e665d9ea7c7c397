import type { SensitivityDocument } from '../../documents/sweep.ts';
import { joinWords, titleOf } from '../../model/inputs.ts';
import type { FigureSensitivity, Influence, Sensitivity } from '../../model/explore.ts';
import { printPercent, printQuantity } from '../../units/index.ts';
import {
  type Block,
  type Cell,
  approximateDigits,
  isTrivialBound,
  joinWithCommas,
  type ListItem,
  plainText,
  type Section,
  type TableColumn,
  type Text,
} from '../content.ts';
import { percentilesDocument } from '../plan/json.ts';
import { markdownSections } from '../markdown/blocks.ts';
import { renderSections } from '../text/blocks.ts';
import type { ReportLayout } from '../text/wrap.ts';
import { printJson } from '../json.ts';
import { listOf, paragraph, toItem } from '../template.ts';
import { headlineIds, isHeadlineId, type Plan, readHeadline } from '../../model/index.ts';
import { printBesideLabel, printPercentile } from '../headline.ts';
import { levelMarks } from '../sections/findings.ts';
import { nameKey } from '../../profile/input-names.ts';

/** The JSON document for a sensitivity analysis, which attributes the variance of metrics to uncertain inputs. */
function sensitivityDocument({ profile, samples, seed, figures }: Sensitivity, version: string): SensitivityDocument {
  return {
    schema: 'dedup-planner/sensitivity/v1',
    version,
    profile: profile.name === undefined ? {} : { name: profile.name },
    samples,
    seed,
    figures: Object.fromEntries(figures.map((figure) => [figure.figure, figureDocument(figure)])),
  };
}

/**
 * `first` and `total` are the first-order and total Sobol indices of an input. `atLow` and `atHigh` are the metric's
 * values at the ends of that input's range. `because` says why a metric has no indices.
 */
function figureDocument({
  unit,
  label,
  range,
  influences,
  because,
}: FigureSensitivity): SensitivityDocument['figures'][string] {
  return {
    unit,
    label,
    ...(range && { range: percentilesDocument(range) }),
    inputs: influences.map(({ inputs, first, total, atLow, atHigh }) => ({
      paths: inputs,
      first,
      total,
      ...(Number.isFinite(atLow) && { atLow }),
      ...(Number.isFinite(atHigh) && { atHigh }),
    })),
    ...(because && { because }),
  };
}

/**
 * The sections of the report: one for each metric that the user named, or else a summary of the headline figures, which
 * are the main numbers of a plan, such as size and cost. `plan` is set only in the second case.
 */
export function sensitivityReview(sensitivity: Sensitivity): readonly Section[] {
  const { figures, plan } = sensitivity;
  return plan
    ? [{ title: '', blocks: summarize(plan, sensitivity) }]
    : [...figures.map(figureSection), methodSection(sensitivity)];
}

/** The summary omits an input that causes a smaller fraction of the variance, because it is not worth measuring. */
const minVarianceFraction = 0.05;

/**
 * Ends a sentence with up to three inputs that cause most of the variance. They are ranked by their total Sobol index,
 * because its estimate stays near zero for a minor input even with few samples.
 */
function describeCauses(influences: readonly Influence[]): string {
  const sum = influences.reduce((all, { total }) => all + total, 0);
  const [first, ...others] = influences
    .filter(({ total }) => total > 0)
    .toSorted((one, other) => other.total - one.total);
  if (first === undefined) return '.';
  const rest = others.filter(({ total }) => total >= minVarianceFraction * sum).slice(0, 2);
  if (rest.length === 0) return `, ${others.length === 0 ? '' : 'mostly '}due to ${inputsText(first)}.`;
  const causes = [first, ...rest].map((each) => `${inputsText(each)} (${printPercent(each.total / sum)})`);
  return `. The variance comes from ${joinWords(causes)}.`;
}

/** Describes the range of each headline figure, and how often the recommendation and the findings differ. */
function summarize(plan: Plan, { figures, samples }: Sensitivity): readonly Block[] {
  const headline = readHeadline(plan);
  const [items, unaffected]: [ListItem[], Text[]] = [[], []];
  for (const id of headlineIds) {
    const [figure, result] = [headline[id], figures.find((each) => each.figure === id)];
    if (figure === undefined || result === undefined || isTrivialBound(figure)) continue;
    const [low = '', high = ''] = [result.range?.low ?? 0, result.range?.high ?? 0].map((value) =>
      printPercentile(figure, value),
    );
    const [{ label }, plannedValue] = [figure, printBesideLabel(figure)];
    if (plainText(low) === plainText(high)) unaffected.push([`${label} (`, plannedValue, ')'].flat());
    else
      items.push(
        toItem(
          [
            { strong: `${label}: ` },
            plannedValue,
            ' (',
            low,
            ' to ',
            high,
            ')',
            result.influences.length > 1 ? describeCauses(result.influences) : '.',
          ].flat(),
        ),
      );
  }
  const { designs = [], findings = [], inputs = [] } = plan.uncertainty ?? {};
  const changes: readonly ListItem[] = [
    ...designs
      .filter(({ name }) => name !== plan.recommendation.name)
      .map(({ name, share }) => ({
        mark: '→',
        text: `In ${printPercent(share)} of the samples, the recommendation is: ${name}.`,
      })),
    ...findings.map(({ rule, level, share }) => ({
      mark: levelMarks[level],
      text: `${printPercent(share)} of the samples have the ${level} ${rule}.`,
    })),
  ];
  const basis = plan.corrected === undefined ? '' : ', as stated and without the fix';
  return [
    paragraph(
      `Design: ${headline.design}${basis}. Each figure is for the likely inputs, followed by its range in 90% of ${printQuantity(samples, '1')} samples${inputs.length === 1 ? ` of ${inputs.flat().join(' with ')}` : ''}.`,
    ),
    ...listOf(undefined, items),
    ...(unaffected.length === 0 ? [] : [paragraph(['Not affected: ', ...joinWithCommas(unaffected), '.'])]),
    ...(changes.length === 0
      ? [paragraph('The recommendation and the findings are the same in every sample.')]
      : listOf(undefined, changes)),
  ];
}

export const sensitivityTitle = ({ profile }: Sensitivity): string =>
  `${titleOf(profile) ?? 'Deduplication plan'}: sensitivity to uncertain inputs`;

const columns: readonly TableColumn[] = [
  { head: 'input', align: 'left' },
  { head: 'main effect', align: 'right' },
  { head: 'total effect', align: 'right' },
  { head: 'at low', align: 'right', oneUnit: true },
  { head: 'at high', align: 'right', oneUnit: true },
];

function figureSection({ figure, label, unit, range, influences, because }: FigureSensitivity): Section {
  const title = isHeadlineId(figure) ? label : `${figure} (${label})`;
  if (because !== undefined) return { title, blocks: [paragraph(reasons[because])] };
  const toCell = (value: number): Cell => (Number.isNaN(value) ? '–' : { value, unit, digits: approximateDigits });
  const rows = influences.map((influence): Cell[] => [
    inputsText(influence),
    { value: influence.first, unit: 'share', digits: percentDigits },
    { value: influence.total, unit: 'share', digits: percentDigits },
    toCell(influence.atLow),
    toCell(influence.atHigh),
  ]);
  const percentileTable: Block[] =
    range === undefined
      ? []
      : [
          {
            kind: 'table',
            columns: ['low', 'likely', 'high'].map((head): TableColumn => ({ head, align: 'right' })),
            rows: [[toCell(range.low), toCell(range.likely), toCell(range.high)]],
          },
        ];
  return { title, blocks: [...percentileTable, { kind: 'table', columns, rows }] };
}

const percentDigits = 3;

const reasons = {
  constant: 'This metric does not depend on the input ranges.',
  unbounded: 'This metric is unbounded or undefined in some samples, so its variance cannot be attributed to inputs.',
} as const;

/** Names an input, or a group of inputs whose ranges are tied so that they vary together. */
const inputsText = ({ inputs }: Influence): string =>
  inputs.map((input) => input.replace(/[\w.]+/, (path) => nameKey(path))).join(' with ');

function methodSection({ samples, seed, figures }: Sensitivity): Section {
  const inputCount = Math.max(0, ...figures.map(({ influences }) => influences.length));
  const runs = samples * (2 + inputCount);
  const text =
    `Sobol indices from ${printQuantity(samples, '1')} samples (seed ${seed}, ${printQuantity(runs, '1')} evaluations). ` +
    'The main effect is the percentage of the variance that an input causes alone. The total effect includes its ' +
    'interactions with other inputs. "At low" and "at high" give the metric at each end of the input range, with all ' +
    'other inputs at their likely values. Low, likely and high are the 5th, 50th and 95th percentiles.';
  return { title: 'Method', blocks: [paragraph(text)] };
}

/** The renderer for each output format. */
export const sensitivityFormats = {
  text: (sensitivity, layout) => renderSections(sensitivityTitle(sensitivity), sensitivityReview(sensitivity), layout),
  json: (sensitivity, { version }) => printJson(sensitivityDocument(sensitivity, version)),
  markdown: (sensitivity) => markdownSections(sensitivityTitle(sensitivity), sensitivityReview(sensitivity)),
} as const satisfies Record<string, (sensitivity: Sensitivity, layout: ReportLayout) => string>;
