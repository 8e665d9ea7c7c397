import type { SensitivityDocument } from '../../documents/sweep.ts';
import type { FigureSensitivity, Influence, Sensitivity } from '../../model/explore.ts';
import { printQuantity } from '../../units/index.ts';
import { type Block, type Cell, type TableColumn, fewDigits, type Section } from '../content.ts';
import { spreadDocument } from '../plan/json.ts';
import { markdownSections } from '../markdown/blocks.ts';
import { renderSections } from '../text/blocks.ts';
import type { ReportLayout } from '../text/wrap.ts';
import { printJson } from '../json.ts';
import { paragraph } from '../template.ts';

/** A sensitivity as plain values. */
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
    ...(range && { range: spreadDocument(range) }),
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

/** A sensitivity as a report reads, a section a figure. */
export function sensitivityReview(sensitivity: Sensitivity): readonly Section[] {
  return [...sensitivity.figures.map(figureSection), methodSection(sensitivity)];
}

/** What the report is called. */
export const sensitivityTitle = ({ profile }: Sensitivity): string =>
  `${profile.name ?? 'Deduplication plan'}: sensitivity to uncertain inputs`;

const columns: readonly TableColumn[] = [
  { head: 'input', align: 'left' },
  { head: 'main effect', align: 'right' },
  { head: 'total effect', align: 'right' },
  { head: 'at low', align: 'right', oneUnit: true },
  { head: 'at high', align: 'right', oneUnit: true },
];

function figureSection({ figure, label, unit, range, influences, because }: FigureSensitivity): Section {
  const title = `${figure} (${label})`;
  if (because !== undefined) return { title, blocks: [paragraph(reasons[because])] };
  const number = (value: number): Cell => (Number.isNaN(value) ? '–' : { value, unit, digits: fewDigits });
  const rows = influences.map((influence): Cell[] => [
    inputsText(influence),
    { value: influence.first, unit: 'share', digits: shareDigits },
    { value: influence.total, unit: 'share', digits: shareDigits },
    number(influence.atLow),
    number(influence.atHigh),
  ]);
  const spread: Block[] =
    range === undefined
      ? []
      : [
          {
            kind: 'table',
            columns: ['low', 'likely', 'high'].map((head): TableColumn => ({ head, align: 'right' })),
            rows: [[number(range.low), number(range.likely), number(range.high)]],
          },
        ];
  return { title, blocks: [...spread, { kind: 'table', columns, rows }] };
}

const shareDigits = 3;

const reasons = {
  constant: 'This metric does not depend on the input ranges.',
  unbounded: 'This metric is unbounded or undefined in some samples, so its variance cannot be attributed to inputs.',
} as const;

const inputsText = ({ inputs }: Influence): string => inputs.join(' with ');

function methodSection({ samples, seed, figures }: Sensitivity): Section {
  const draws = Math.max(0, ...figures.map(({ influences }) => influences.length));
  const runs = samples * (2 + draws);
  const text =
    `Sobol indices from ${printQuantity(samples, '1')} samples (seed ${seed}, ${printQuantity(runs, '1')} evaluations). ` +
    'The main effect is the percentage of the variance that an input causes alone. The total effect includes its ' +
    'interactions with other inputs. "At low" and "at high" give the metric at each end of the input range, with all ' +
    'other inputs at their likely values. Low, likely and high are the 5th, 50th and 95th percentiles.';
  return { title: 'Method', blocks: [paragraph(text)] };
}

/** The forms of a sensitivity. */
export const sensitivityFormats = {
  text: (sensitivity, layout) => renderSections(sensitivityTitle(sensitivity), sensitivityReview(sensitivity), layout),
  json: (sensitivity, { version }) => printJson(sensitivityDocument(sensitivity, version)),
  markdown: (sensitivity) => markdownSections(sensitivityTitle(sensitivity), sensitivityReview(sensitivity)),
} as const satisfies Record<string, (sensitivity: Sensitivity, layout: ReportLayout) => string>;
