import { Variation } from '../evaluation/variation.ts';
import type { Figure } from '../formula/figure.ts';
import type { Profile } from '../inputs/profile.ts';
import { levels } from '../results/finding.ts';
import type { DesignShare, FigureRange, FindingShare, Uncertainty } from '../results/uncertainty.ts';
import { SplitMix64, spreadOf } from './draws.ts';
import { type Draw, drawsOf, type Sampling, valueAt } from './ranges.ts';
import type { DesignIdentity } from '../results/named-design.ts';
import { type ScenarioFinding, Scenario } from './scenario.ts';
import { chooseSheet, listLoadMetrics, requestsLoad } from './selected-sheet.ts';

/**
 * Only this many samples get a recommendation and findings. Those take far longer to compute than the metrics, and
 * their frequencies need fewer samples than the percentiles of a metric do.
 */
const mostJudged = 10_000;

/** The results to compute. Findings take as long as all the rest. */
export interface SampleScope {
  readonly isWanted?: (figureId: string) => boolean;
  readonly countsFindings?: boolean;
}

/**
 * Monte Carlo sampling of the inputs that are stated as ranges; undefined if there are none. The inputs of one `Draw`
 * share a random number in each sample, which is how the profile's `ties` input correlates them.
 */
export function sampleProfile(
  profile: Profile,
  { samples, seed }: Sampling,
  { isWanted = () => true, countsFindings = true }: SampleScope = {},
): Uncertainty | undefined {
  const draws = drawsOf(profile);
  if (draws.length === 0) return undefined;
  const scenario = new Scenario(
    profile,
    draws.flat().map(({ path }) => path),
  );
  const judged = Math.min(samples, mostJudged);
  const reached = scenario.reached().filter(([id]) => isWanted(id));
  const reachedIds = reached.map(([id]) => id);
  // Any input can change the selected design, and with it these metrics.
  const loadIds = requestsLoad(profile) ? listLoadMetrics(profile).flatMap(({ id }) => (isWanted(id) ? id : [])) : [];
  const [evaluateAny, evaluateReached] = [scenario.openEvaluatorOf(reachedIds), scenario.evaluatorOf(reachedIds)];
  const readLoad = scenario.prepareLoadReader(loadIds);
  const [ofWorkload, ofLoad] = [
    createRecorder(reached, samples),
    createRecorder(
      loadIds.map((id, position) => [id, position]),
      samples,
    ),
  ];
  const designs = new Map<string, Counted<DesignIdentity>>();
  const findings = new Map<string, Counted<ScenarioFinding>>();
  eachSample(scenario, draws, { samples, seed }, (sample) => {
    // The choice of a design and the rules can read any metric.
    (sample < judged || loadIds.length > 0 ? evaluateAny : evaluateReached)();
    ofWorkload.record(sample, scenario.numbers);
    if (loadIds.length > 0) ofLoad.record(sample, readLoad());
    if (sample >= judged) return;
    const answer = scenario.answer();
    count(designs, [answer.design, ...answer.parts].join(' '), answer);
    if (countsFindings) for (const finding of scenario.findings()) count(findings, finding.rule, finding);
  });
  return {
    samples,
    seed,
    judged,
    inputs: draws.map((draw) => draw.map(({ path, isReversed }) => `${isReversed ? '-' : ''}${path}`)),
    figures: new Map([...ofWorkload.listSpreads(), ...ofLoad.listSpreads()]),
    designs: designShares(designs, judged),
    findings: findingShares(findings, judged),
  };
}

const blockRows = 32;

/** Keeps the values of some metrics, with one row for each sample. */
interface Recorder {
  readonly record: (row: number, numbers: Float64Array) => void;
  /** Of the metrics that vary. */
  readonly listSpreads: () => readonly (readonly [id: string, range: FigureRange])[];
}

/**
 * It collects a block of rows first, because one value for each of hundreds of long columns would miss the processor's
 * cache every time.
 * @param metrics each with its index in the numbers of a sample
 */
function createRecorder(metrics: readonly (readonly [id: string, position: number])[], rows: number): Recorder {
  const positions = Int32Array.from(metrics, ([, position]) => position);
  const columns = metrics.map(() => new Float64Array(rows));
  const width = positions.length;
  const block = new Float64Array(blockRows * width);
  return {
    record: (row, numbers) => {
      const last = row % blockRows;
      for (let index = 0; index < width; index++) block[index * blockRows + last] = numbers[positions[index] ?? 0] ?? 0;
      if (last < blockRows - 1 && row < rows - 1) return;
      columns.forEach((column, index) => {
        for (let at = 0; at <= last; at++) column[row - last + at] = block[index * blockRows + at] ?? Number.NaN;
      });
    },
    listSpreads: () =>
      metrics.flatMap(([id], index) => {
        const range = spreadOf(columns[index] ?? new Float64Array());
        return range === undefined ? [] : [[id, range] as const];
      }),
  };
}

/** The values of some metrics in each sample. A metric that is absent or unbounded in a sample is left out of it. */
export function sampleFigures(
  profile: Profile,
  ids: readonly string[],
  sampling: Sampling,
): readonly ReadonlyMap<string, Pick<Figure, 'value'>>[] {
  const draws = drawsOf(profile);
  if (draws.length === 0 || ids.length === 0) return [];
  const variation = new Variation(
    profile,
    draws.flat().map(({ path }) => path),
    chooseSheet(profile, ids),
  );
  const evaluate = variation.evaluatorOf(ids);
  const samples: Map<string, Pick<Figure, 'value'>>[] = [];
  eachSample(variation, draws, sampling, () => {
    evaluate();
    const known = ids.filter((id) => Number.isFinite(variation.read(id)));
    samples.push(new Map(known.map((id) => [id, { value: variation.read(id) }])));
  });
  return samples;
}

/**
 * Sets the inputs of `variation` for each sample in turn, and calls `read`. For a given seed, the first samples are the
 * same however many are requested.
 */
function eachSample(
  variation: Variation,
  draws: readonly Draw[],
  { samples, seed }: Sampling,
  read: (sample: number) => void,
): void {
  const generator = new SplitMix64(seed);
  const uniforms = new Float64Array(draws.length);
  for (let sample = 0; sample < samples; sample++) {
    for (let draw = 0; draw < uniforms.length; draw++) uniforms[draw] = generator.next();
    setDraws(variation, draws, uniforms);
    read(sample);
  }
}

/** Sets the inputs for one sample. `uniforms` has one random number between 0 and 1 for each draw. */
export function setDraws(variation: Variation, draws: readonly Draw[], uniforms: Float64Array): void {
  let place = 0;
  for (let index = 0; index < uniforms.length; index++) {
    for (const input of draws[index] ?? []) variation.set(place++, valueAt(input, uniforms[index] ?? 0));
  }
}

interface Counted<Value> {
  readonly value: Value;
  count: number;
}

function count<Value>(counts: Map<string, Counted<Value>>, key: string, value: Value): void {
  const known = counts.get(key);
  if (known === undefined) counts.set(key, { value, count: 1 });
  else known.count++;
}

function designShares(counts: ReadonlyMap<string, Counted<DesignIdentity>>, of: number): DesignShare[] {
  return [...counts.values()]
    .toSorted((one, other) => other.count - one.count)
    .map(({ value, count: times }) => ({ ...value, share: times / of }));
}

/** The fraction of samples that has each finding. Findings that occur in every sample are left out. */
function findingShares(counts: ReadonlyMap<string, Counted<ScenarioFinding>>, of: number): FindingShare[] {
  return [...counts.values()]
    .filter(({ count: times }) => times < of)
    .map(({ value, count: times }) => ({ ...value, share: times / of }))
    .toSorted((one, other) => levels.indexOf(other.level) - levels.indexOf(one.level) || other.share - one.share);
}
