import { headlineIds, type Plan, readHeadline, type Uncertainty } from '../../model/index.ts';
import { printQuantity } from '../../units/index.ts';
import { type Block, type Cell, printRounded, type Section, type TableColumn } from '../content.ts';
import { listOf, paragraph, omitUndefined, tableOf } from '../template.ts';
import { printPercentile } from '../headline.ts';

const columns: readonly TableColumn[] = [
  { head: '', align: 'left' },
  { head: 'low', align: 'right' },
  { head: 'likely', align: 'right' },
  { head: 'high', align: 'right' },
];

/**
 * A table row for each headline figure that varies with the input ranges: its label, and its 5th, 50th and 95th
 * percentiles. A headline figure is a main number of the summary, such as size, and is a sum of metrics.
 */
export function listPercentileRows(plan: Plan): readonly (readonly [label: string, ...Cell[]])[] {
  const headline = readHeadline(plan);
  return omitUndefined(headlineIds.map((id) => headline[id])).flatMap((figure) => {
    const { label, metrics, value } = figure;
    const read = (id: string): number => plan.figures.get(id)?.value ?? 0;
    const [largest, ...others] = metrics
      .filter((id) => plan.uncertainty?.figures.has(id))
      .toSorted((a, b) => read(b) - read(a));
    const range = plan.uncertainty?.figures.get(largest ?? '');
    // Percentiles cannot be added, so every metric of the sum except one must be constant or negligible.
    if (largest === undefined || range === undefined || others.some((id) => read(id) > value / 1000)) return [];
    const percentiles = [range.low, range.likely, range.high];
    return [
      [
        label,
        ...percentiles.map((percentile) => printPercentile(figure, percentile + (value - read(largest)))),
      ] as const,
    ];
  });
}

/**
 * The section that shows how the headline figures, the recommendation and the findings vary when the inputs are sampled
 * from their ranges. Undefined if no ranges were sampled.
 */
export function rangesSection(plan: Plan): Section | undefined {
  const { uncertainty } = plan;
  if (uncertainty === undefined) return undefined;
  const { samples, judged, seed, designs, findings } = uncertainty;
  const text =
    `${printQuantity(samples, '1')} samples (seed ${seed}) of ${inputsText(uncertainty)}. ` +
    (judged < samples ? `Designs and findings are counted in the first ${printQuantity(judged, '1')}. ` : '') +
    'Low, likely and high are the 5th, 50th and 95th percentiles. ' +
    'The rest of this plan uses the likely value of each input.';
  const blocks: Block[] = [
    paragraph(text),
    ...omitUndefined([tableOf(columns, listPercentileRows(plan))]),
    ...listOf(
      'Recommended design, by percentage of samples',
      designs.map(({ share, name }) => ({ mark: '•', text: `${printFraction(share)} ${name}` })),
    ),
    ...listOf(
      'Findings that depend on the ranges',
      findings.map(({ rule, level, share }) => ({ mark: '•', text: `${printFraction(share)} ${level} ${rule}` })),
    ),
  ];
  return { title: 'Ranges', blocks };
}

/** Lists the sampled inputs. Inputs that are tied, so that they vary together, are joined by "with". */
function inputsText({ inputs }: Uncertainty): string {
  return inputs.map((tiedInputs) => tiedInputs.join(' with ')).join(', ');
}

const printFraction = (share: number): string => printRounded(share, 'share', 3);
