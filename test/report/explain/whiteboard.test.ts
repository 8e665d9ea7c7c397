import { evaluate } from 'mathjs/number';
import { describe, expect, it } from 'vitest';
import { explain, loadProfile, plan, type Plan } from '../../../src/index.ts';
import { headlineIds, readSyntax, sheetFor } from '../../../src/model/index.ts';
import { inputPaths } from '../../../src/model/inputs.ts';
import { byEffort } from '../../effort.ts';
import { planFully } from '../../model/soundness/properties.ts';
import { drawService } from '../../model/soundness/services.ts';
import { firstSeed } from '../../model/soundness/suite.ts';
import { sampleCases } from '../../sample-cases.ts';

/** Every unit in seconds, bytes or single things. */
const scales = {
  ...Object.fromEntries('msg row rows page pages partition partitions'.split(' ').map((name) => [name, 1])),
  ...Object.fromEntries('B kB MB GB TB PB EB'.split(' ').map((name, power) => [name, 1000 ** power])),
  us: 1e-6,
  ms: 1e-3,
  s: 1,
  minute: 60,
  h: 3600,
  d: 86_400,
  day: 86_400,
  year: 31_536_000,
  percent: 0.01,
};

function lambertW(product: number): number {
  let [low, high] = [0, 710];
  for (let step = 0; step < 200; step++) {
    const middle = (low + high) / 2;
    [low, high] = middle * Math.exp(middle) < product ? [middle, high] : [low, middle];
  }
  return low;
}

const functions = {
  ln: Math.log,
  padTo8: (bytes: number): number => 8 * Math.ceil(bytes / 8),
  powerOfTwoAbove: (count: number): number => 2 ** Math.ceil(Math.log2(count)),
  lambertW,
};

/** Computes printed text as a reader would, without any code of the program. */
function compute(printed: string): number {
  const expression = printed
    .replaceAll(/\$|,(?=\d)/g, '')
    .replaceAll('%', ' percent')
    .replaceAll('µ', 'u')
    .replaceAll(/ min\b(?!\()/g, ' minute')
    .replaceAll(
      /\b\d[\d.]*(?:e[-+]?\d+)?(?: [a-z]+)?(?:\/[a-z]+)?(?: \d+ [a-z]+)?/gi,
      (quantity) => `(${quantity.replace(/ (?=\d)/, '+')})`,
    )
    .replaceAll('×', '*')
    .replaceAll('÷', '/')
    .replaceAll('−', '-')
    .replaceAll('≤', '<=')
    .replaceAll('≥', '>=');
  return Number(evaluate(expression, { ...scales, ...functions }));
}

/** Half a unit of the third digit in the result, and about as much from the operands. */
const tolerance = 0.012;
const differ = (a: number, b: number): boolean => !(Math.abs(a - b) <= tolerance * Math.abs(b));

function listSteps(text: string): readonly string[] {
  if (!text.endsWith('--full prints every step.\n')) return [];
  // A step is indented by two columns, and the rest of a long one by at least four.
  const steps = (text.split('\n\n')[1] ?? '').match(/^( +)\S.*(?:\n\1 {4}.*)*/gm) ?? [];
  return steps.map((step) => step.replaceAll(/\n +/g, ' '));
}

function findFaults(planned: Plan, id: string, limit: number): readonly string[] {
  const text = explain(planned, id) ?? 'undefined';
  const lines = text.trimEnd().split('\n');
  const equations = listSteps(text)
    .filter((step) => !step.includes('(explain '))
    .map((step) => step.replace(/.*: /, '').split(' = '));
  const [figure, first] = [planned.figures.get(id) ?? planned.steps.get(id), equations[0]?.[0]];
  const faults = [
    lines.length > limit && `${lines.length} lines`,
    lines.some((line) => line.length > 80) && 'too wide',
    /NaN|undefined|Infinity/.test(text) && 'a value of the program',
    figure &&
      first &&
      differ(compute(first), compute(`${figure.value} ${figure.unit.replace(/share|USD|1/, 'msg')}`)) &&
      'another result',
    figure && readSyntax(figure.expression) === undefined && 'no tree',
    ...Array.from(
      text.matchAll(/\(explain\s+(\w+\.\S+)\)/g),
      ([, next = '']) => !planned.figures.has(next) && !planned.steps.has(next) && `${next} has no value`,
    ),
    ...equations.flatMap(([result = '', term = '']) => [
      differ(compute(term), compute(result)) && `${term} is not ${result}`,
      /\?|n\/a|either|longest|[×÷] 1(?:$|\)| [×÷+−])|\+ 0(?![.\d])/.test(term) && `${term} is not simplified`,
    ]),
  ];
  return faults.flatMap((fault) => (typeof fault === 'string' ? `${id}: ${fault}` : []));
}

function findAllFaults(planned: Plan, step: number): readonly string[] {
  const metrics = new Set([...planned.figures.keys(), ...sheetFor(planned.profile).figures.map(({ id }) => id)]);
  return [
    ...[...headlineIds, ...sampleCases([...metrics], step)].flatMap((id) => findFaults(planned, id, 40)),
    ...sampleCases(inputPaths, step).flatMap((path) => findFaults(planned, path, 30)),
  ];
}

const planLedger = (): Plan => plan(loadProfile({ preset: 'payments-ledger' }));

it('reads and computes the steps of a printed calculation', () => {
  expect(listSteps(explain(planLedger(), 'inbox.bytes') ?? '')).toEqual([
    '  inbox size: 145 GB = 1,209,600,000 rows × 120 B/row',
    '    rows in the window: 1,209,600,000 rows = 2,000 msg/s × 7 d',
  ]);
  expect(compute('48/day × (1 h 30 min) × 2 kB/row ÷ 50%')).toBeCloseTo(12_000);
});

describe('every explanation is short, and its arithmetic gives its result', () => {
  it('for the worked example', () => {
    expect(findAllFaults(planLedger(), 3)).toEqual([]);
  });

  it.each([
    { 'source.system': 'kafka', 'effect.system': 'postgres', 'cost.service': 'aws-rds' },
    { 'effect.system': 'dynamodb', 'cost.service': 'aws' },
    { 'inbox.store': 'mysql', 'effect.kind': 'external-call', 'workload.throughput': '1M/day' },
    { 'effect.system': 'redis', 'workload.throughput': '300/day' },
    { 'effect.kind': 'none', 'outbox.store': 'postgres' },
  ])('for %j', (given) => {
    const planned = planFully({ 'source.system': 'sqs', 'workload.throughput': '2000/s', ...given });
    expect(findAllFaults(planned, 11)).toEqual([]);
  });

  it('for a load that leaves out an unbounded number of duplicates', () => {
    const planned = planFully({
      ...drawService(2_000_011).given,
      'consumer.workTime': '13h',
      'consumer.slowTime': '14h',
    });
    expect(planned.unbounded).toContain('duplicates.total');
    expect(findFaults(planned, 'provision.rejectedPerSecond', 40)).toEqual([]);
  });

  it.each(Array.from({ length: byEffort(6, 12) }, (_, index) => firstSeed + index))('for random service %i', (seed) => {
    expect(findAllFaults(planFully(drawService(seed).given), 17 + (seed % 10))).toEqual([]);
  });
});
