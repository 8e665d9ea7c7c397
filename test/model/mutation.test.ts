import * as fc from 'fast-check';
import {
  ConstantNode,
  FunctionNode,
  isConstantNode,
  isFunctionNode,
  isOperatorNode,
  isParenthesisNode,
  type MathNode,
  parse,
  SymbolNode,
} from 'mathjs/number';
import { expect, test } from 'vitest';
import { constants } from '../../src/model/formula/constants.ts';
import { unaryVocabulary, vocabulary } from '../../src/model/formula/vocabulary.ts';
import { namesIn, pathOf, translateValue } from '../../scripts/generate/translate.ts';
import { declarations, sheet } from '../../src/model/evaluation/sheet.ts';
import type { Unit } from '../../src/units/index.ts';
import { scopeAt, withUnits } from './dimensions.ts';
import {
  agree,
  completeInputs,
  evaluated,
  everyAbsence,
  type Inputs,
  partialInputs,
  unitOfInput,
} from './random-inputs.ts';
import { derive } from './second-derivation.ts';

/**
 * "A mutation of a formula must fail a test": each formula of the sheet is changed in one place in every way below, and
 * the comparison with the second derivation, or the one with units, must tell the changed formula from the right one.
 */

/** A change that leaves the formula what it is, said in other words: no input can tell the two apart. */
interface Equivalence {
  readonly figures: RegExp;
  /** The part of the formula, an arrow, and what stands in its place. */
  readonly change: RegExp;
  readonly because: string;
}

const equivalences: readonly Equivalence[] = [
  {
    figures: /^memory\.evictsAfter$/,
    change: /→ given\(memory\.leastKept\) \* memory\.fits \/ \(/,
    because: 'the last factor is 1 or absent',
  },
  {
    figures: /^design\..*\.hop[12]Left$/,
    change:
      /^either\((?<horizon>.+), (?<memory>.+)\) <= \k<memory> → longest\(\k<horizon>, \k<memory>\) <= \k<memory>$/,
    because: 'a horizon is within a memory exactly when the longer of the two is',
  },
  {
    figures: /^design\..*\.hop1Left$/,
    change:
      /^either\((?<horizon>.+), longest\((?<memories>.+)\)\) <= (?<both>.+) → either\(\k<horizon>, shortest\(\k<memories>\)\) <= \k<both>$/,
    because: 'any one of the memories stands for a horizon that nobody gave: it is within the longest of them',
  },
  {
    figures: /^window\.required$/,
    change:
      /→ longest\((?:horizon\.\w+, ){0,2}broker\.required, (?:horizon\.\w+, ){0,2}horizon\.redelivery, horizon\.outage, /,
    because: 'broker.required is the longest of producerRetry, upstream and outbox, and two of them are still there',
  },
  {
    figures: /^(?:outbox\.)?cleanup\.ceiling$/,
    change: /^either\((?<ceilings>.+)\) → shortest\(\k<ceilings>\)$/,
    because: 'runs with pauses between them never delete more than runs without',
  },
  {
    figures: /^observed\.shareOf(?:Unique|Deliveries)$/,
    change: /^(?<other>observed\.\w+ [-+]) observed\.duplicateCount → \k<other> observed\.duplicates$/,
    because: 'this is read where the third count is absent, and then the duplicates were counted',
  },
  {
    figures: /^(?:narrowCheck\.rows|horizon\.outbox)$/,
    change: /^either\((?<time>[\w.]+), noTime\) → (?:total|longest)\(\k<time>, noTime\)$/,
    because: 'a duration is never negative',
  },
  {
    figures: /^design\..*\.hop[12]Left$/,
    change: /→ either\((?:horizon\.\w+|longest\([^()]+\)), (?:noTime|longest\([^()]*noTime[^()]*\))\) <= /,
    because: 'a delay that is not set counts as covered, and so does no delay',
  },
  {
    figures: /^narrowCheck\.outageBytes$/,
    change: /^either\((?<sizes>.+)\) → longest\(\k<sizes>\)$/,
    because: 'a backlog never makes the table smaller',
  },
  {
    figures: /^narrowCheck\.(?:relayDelay|otherWindow)$/,
    change: /^(?<log>given\(source\.partitions\)) \* (?<one>[\w.]+) → \k<log> \/ \k<one>$/,
    because: 'both factors are 1 or absent',
  },
  {
    figures: /^narrowCheck\.relayDelay$/,
    change: /^either\((?<outages>outbox\.outage, .+)\) → shortest\(\k<outages>\)$/,
    because: 'horizon.outbox already includes a stated outage',
  },
  {
    figures: /^narrowCheck\.share$/,
    change: /^either\((?<one>narrowCheck\.checksAll), (?<share>.+)\) → longest\(\k<one>, \k<share>\)$/,
    because: 'what is given is 1, and a share is never above it',
  },
  {
    figures: /^design\..*\.throughput(?:Low|High)$/,
    change:
      /^given\(position\.rows\) \* overhead\.offset(?<end>Low|High) → given\(position\.rows\) \* design\.storedPosition(?:IdempotentProducer)?\.throughput\k<end>$/,
    because: 'that of a stored position alone is this rate',
  },
  {
    figures: /^outbox\.replayMean$/,
    change: /^either\((?<interval>.+), outbox\.repeated\) → either\(\k<interval>, outbox\.replayWorst\)$/,
    because: 'this is read where there is no interval, and then the worst is what is repeated at once',
  },
  {
    figures: /^(?!narrowCheck)/,
    change: /^(?<value>.+) \* (?<one>given\(.+\)|memory\.expiresKeys) → \k<value> \/ \k<one>$/,
    because: 'what is given is 1 or absent',
  },
  {
    figures: /^(?:position|narrowCheck)\./,
    change:
      /^(?<rows>[\w.]+) \* (?:inbox|narrowCheck)\.bytesPerRow → (?!position\.rowsPerPartition)\k<rows> \* (?:inbox|narrowCheck)\.(?:bytesPerRow|rowSize|itemSize)$/,
    because: 'all tables have the same row size unless a store model replaces it',
  },
  {
    figures: /^design\..*\.throughput(?:Low|High)$/,
    change: /^given\(position\.rows\) → given\(design\.storedPosition(?:Narrow|Unnumbered)\.rows\)$/,
    because: 'these designs have rows exactly when there are offset rows',
  },
  {
    figures: /^design\.storedPositionNarrow\.throughput(?:Low|High)$/,
    change: /^given\(position\.rows\) → given\(position\.rowsPerPartition\)$/,
    because: 'the factor for the short-window table already requires partitions',
  },
  {
    figures: /^horizon\.outage$/,
    change:
      /^horizons\.outage > 0 \* oneDay → horizons\.outage > 0 \* (?:oneMinute|(?:fast|slow)Statement|busyHostDelay|horizons\.outage|vacuumNaptime|oneHour|noTime)$/,
    because: 'no time at all is as long of any length',
  },
  {
    figures: /^escape\.replay$/,
    change: /^0 \* workload\.throughput → 0 \/ workload\.throughput$/,
    because: 'nothing is left of either',
  },
  {
    figures: /^(?:escape|broker|keys)\./,
    change: /^(?<window>.+) > producer\.keyLifetime → \k<window> >= producer\.keyLifetime$/,
    because: 'of two equal windows either is the shorter one',
  },
  {
    figures: /^memory\.evictsAfter$/,
    change: /^memory\.fits < window\.requested \* workload\.peakFactor → memory\.fits <= /,
    because: 'numbers that fit exactly do not come up',
  },
  {
    figures: /^(?:escape|refused)\./,
    change:
      /^(?:0 \* given\(inbox\.refusingPartition\) → 0 \/|either\(0 \* given\(inbox\.refusingPartition\), 1\) → shortest)/,
    because: 'what is given is 1 or absent, and nothing is less than all',
  },
  {
    figures: /^(?:memory|bloom|cuckoo|observed|broker|effect|position|outbox|design)\./,
    change:
      /^either\((?<count>outbox\.relays|memory\.generations|producer\.sendBatch|source\.replicas|effect\.blocksPerInsert|inbox\.messagesPerTransaction), 1\) → longest\(\k<count>, 1\)$/,
    because: 'there is one at least',
  },
  {
    figures: /^(?:memory|window)\./,
    change: /^either\((?<share>inbox\.memoryShare|memory\.keptByClear), 1\) → shortest\(\k<share>, 1\)$/,
    because: 'a share is never above all',
  },
  {
    figures: /^effect\.rowsPerDay$/,
    change: /^effect\.keepsRepeats \* traffic\.perDay → effect\.keepsRepeats \/ traffic\.perDay$/,
    because: 'it counts only whether both are there',
  },
  {
    figures: /^observed\.rowsStored$/,
    change: /^\(\(effect\.keepsRepeats > 0\) .+ \/ given\(effect\.keepsRepeats\)$/,
    because: 'what is given is 1 or absent',
  },
  {
    figures: /^outage\.unsettled$/,
    change: /^given\(horizons\.outage\) → given\(horizon\.outage\)$/,
    because: 'an outage that is given has an end',
  },
  {
    figures: /^escape\.redelivery$/,
    change: /^horizon\.redelivery > window\.effective → horizon\.redelivery >= window\.effective$/,
    because: 'a horizon as long as the window is later than it by nothing',
  },
  {
    figures: /^escape\.replayMean$/,
    change: /^positive\((?<late>shortest\(memory\.replayWithin, memory\.longest\) - memory\.surest)\) → \k<late>$/,
    because: 'the other factor is nothing where this one is below it',
  },
  {
    figures: /^escape\.replayMean$/,
    change: /^-?memory\.(?:replayWithin|evictsAfter) .+ → -?memory\.(?:replayWithin \/ memory\.fits|fits \* )/,
    because: 'what fits is the mean age, where anything is evicted; the other mention of that age says whether it is',
  },
  {
    figures: /^memory\.fits$/,
    change:
      /^either\((?<one>given\(memory\.leastKept\)), memory\.refuses\) → (?:either\(memory\.refuses, \k<one>|(?:longest|shortest)\(\k<one>, memory\.refuses)\)$/,
    because: 'both are 1 or absent',
  },
  {
    figures: /^keys\.escaping$/,
    change: /^given\(keys\.window\) → given\(effect\.idempotencyKeyWindow\)$/,
    because: 'a window is there where the memory of the provider is',
  },
  {
    figures: /^(?:escape\.replay|keys\.escaping)$/,
    change: /^either\((?<growth>1 \/ positive\(.+\)), 1\) → longest\(\k<growth>, 1\)$/,
    because: 'a replay never gets shorter by what arrives meanwhile',
  },
  {
    figures: /^consumer\.busyTime$/,
    change: /^consumer\.workTime \* (?<copies>longest\(.+\)) → consumer\.meanWorkTime \* \k<copies>$/,
    because: 'this is read where nothing is said to be slow, and then the mean is that of ordinary work',
  },
  {
    figures: /^lease\.overlap$/,
    change: /^either\(consumer\.slowTime, consumer\.workTime\) → either\(consumer\.slowTime, consumer\.meanWorkTime\)$/,
    because: 'without a slow time the mean is that of ordinary work',
  },
  {
    figures: /^commit\.fetched$/,
    change: /^shortest\(commit\.fetch, (?<arrived>.+)\) → shortest\(rebalance\.replayWorst, \k<arrived>\)$/,
    because: 'the worst replay is a whole fetch where each fetch is committed',
  },
  {
    figures: /^commit\.fetched$/,
    change: /^given\(commit\.fetch\) → given\(commit\.ofBacklog\)$/,
    because: 'half of a fetch is given where the fetch is',
  },
  {
    figures: /^lease\.bufferCopies$/,
    change: /^lease\.refusesLate \* ceil\((?<leases>.+)\) > 1 → lease\.refusesLate \* \k<leases> > 1$/,
    because: 'more than one lease is more than one when it is rounded up; the rounding is there for rounding errors',
  },
  {
    figures: /^lease\.bufferCopiesLeast$/,
    change: /^shortest\(lease\.bufferCopies, (?<part>.+)\) → shortest\(source\.deliveries, \k<part>\)$/,
    because: 'a part of the buffer never takes longer than all of it',
  },
];

// What a name may be replaced by: anything of the same unit.

const unitOf: ReadonlyMap<string, Unit> = new Map([
  ...sheet().inputs.map((name) => [name, unitOfInput(name)] as const),
  ...[...declarations].map(([name, { unit }]) => [name, unit] as const),
  ...Object.entries(constants).map(([name, { unit }]) => [name, unit] as const),
]);

const expressionOf = (id: string): string => declarations.get(id)?.expression ?? '';

/** The first figure with the same formula. */
const twinOf = (name: string): string =>
  [...declarations.keys()].find((id) => expressionOf(id) === expressionOf(name)) ?? name;

/** What a name stands for in the end: some figures only repeat an input, or what another figure says; equal constants are one. */
const originOf = (name: string): string => {
  const constant = constantNamed(name);
  if (constant !== undefined) return `${constant.value} ${constant.unit}`;
  if (expressionOf(name) === '0') return `0 ${unitOf.get(name)}`;
  return unitOf.has(expressionOf(name)) ? originOf(expressionOf(name)) : twinOf(name);
};

const constantNamed = (name: string) => Object.entries(constants).find(([known]) => known === name)?.[1];

const origins: ReadonlyMap<string, string> = new Map([...unitOf.keys()].map((name) => [name, originOf(name)]));

const namesByUnit = new Map(
  [...new Set(unitOf.values())].map((unit) => [unit, [...unitOf.keys()].filter((name) => unitOf.get(name) === unit)]),
);

const readBy = new Map<string, ReadonlySet<string>>();

/** What a figure reads, directly or through others. */
function readsOf(id: string): ReadonlySet<string> {
  const known = readBy.get(id);
  if (known !== undefined) return known;
  const names = declarations.has(id) ? namesIn(parse(expressionOf(id))) : [];
  const all = new Set([...names, ...names.flatMap((name) => [...readsOf(name)])]);
  readBy.set(id, all);
  return all;
}

/** The names that can stand in the place of one in the formula of a figure without making a circle of it. */
const namesFor = (path: string, id: string): readonly string[] =>
  (namesByUnit.get(unitOf.get(path) ?? '1') ?? []).filter((name) => {
    const sensible = origins.get(name) !== origins.get(path);
    return sensible && origins.get(name) !== origins.get(id) && !readsOf(name).has(id);
  });

// What a formula may be changed to.

const otherOperators: Readonly<Record<string, readonly string[]>> = {
  '*': ['/'],
  '/': ['*'],
  '+': ['-'],
  '-': ['+'],
  '<': ['<=', '>'],
  '>': ['>=', '<'],
  '<=': ['<', '>='],
  '>=': ['>', '<='],
};

const otherFunctions: Readonly<Record<string, readonly string[]>> = {
  total: ['either', 'longest'],
  either: ['total', 'longest', 'shortest'],
  longest: ['shortest', 'total'],
  shortest: ['longest', 'either'],
  floor: ['ceil'],
  ceil: ['floor'],
};

const isArithmetic = (operator: string): boolean => '*/+-'.includes(operator);

/** The other trees that one node may become, names aside. */
function changesOf(node: MathNode): readonly MathNode[] {
  if (isConstantNode(node)) return [new ConstantNode(node.value + 1)];
  if (isOperatorNode(node) && node.args.length === 2) {
    const [left = '', right = ''] = node.args.map(printed);
    const others = (otherOperators[node.op] ?? []).map((operator) => parse(`(${left}) ${operator} (${right})`));
    return isArithmetic(node.op) ? [...others, ...node.args] : others;
  }
  if (isFunctionNode(node)) {
    const name = node.fn.toString();
    const others = (otherFunctions[name] ?? []).map((other) => new FunctionNode(other, node.args));
    if (node.args.length === 1) return [...others, ...node.args];
    const shorter = node.args.map((_, dropped) =>
      parse(
        `${name}(${node.args
          .filter((__, at) => at !== dropped)
          .map(printed)
          .join()})`,
      ),
    );
    const fewer = node.args.length > 2 ? shorter : node.args;
    return [...others, ...fewer, ...(name === 'either' ? [new FunctionNode(name, node.args.toReversed())] : [])];
  }
  return [];
}

const printed = (node: MathNode): string => node.toString({ parenthesis: 'all' });

interface Mutant {
  /** What was changed, with what is around it: the comparison it is in, or the operation or function. */
  readonly change: string;
  readonly expression: string;
  /** The names to put, one after the other, in the place of `replaced`; none where the change is another one. */
  readonly names: readonly string[];
}

const PLACE = 'replaced';

const isComparison = (node: MathNode): boolean => isOperatorNode(node) && !isArithmetic(node.op);

/** Each expression that differs from that of a figure in one place. */
function mutantsOf(id: string): readonly Mutant[] {
  const tree = parse(expressionOf(id));
  const mutants: Mutant[] = [];
  const add = (around: MathNode, node: MathNode, other: MathNode, names: readonly string[] = []): void => {
    const changed = (within: MathNode): MathNode => within.transform((any) => (any === node ? other : any));
    const said = [around, changed(around)].map((formula) => formula.toString({ parenthesis: 'auto' }));
    mutants.push({ change: said.join(' → '), expression: printed(changed(tree)), names });
  };
  const visit = (node: MathNode, around: MathNode): void => {
    const path = pathOf(node);
    if (path !== undefined) {
      add(around, node, new SymbolNode(PLACE), namesFor(path, id));
      return;
    }
    for (const other of changesOf(node)) add(isComparison(around) ? around : node, node, other);
    const next = isComparison(around) || isParenthesisNode(node) ? around : node;
    if (isFunctionNode(node)) for (const argument of node.args) visit(argument, next);
    else node.forEach((child) => visit(child, next));
  };
  visit(tree, tree);
  return mutants;
}

// The comparisons that a mutant has to fail.

const withOnePartition = completeInputs().map((inputs): Inputs => ({
  ...inputs,
  'source.partitions': 1,
  'consumer.unacked': Number.NaN,
}));
const samples = [
  ...everyAbsence(1, 3),
  ...fc.sample(withOnePartition, { seed: 4, numRuns: 10 }),
  ...fc.sample(partialInputs(), { seed: 2, numRuns: 2000 }),
];
const measured = fc.sample(completeInputs(), { seed: 3, numRuns: 3 }).map((inputs) => ({
  scope: scopeAt(inputs),
  right: derive(inputs),
}));
const sheetValues = samples.map(evaluated);
const derivedValues = samples.map(derive);

/** The number that a name has in each of the samples. */
function valuesOf(name: string): readonly number[] {
  const constant = constantNamed(name);
  return samples.map((inputs, at) => constant?.value ?? inputs[name] ?? sheetValues[at]?.[name] ?? Number.NaN);
}

const valuesByName: ReadonlyMap<string, readonly number[]> = new Map(
  [...unitOf.keys()].map((name) => [name, valuesOf(name)]),
);

/** Mutants have no generated formula, so they are translated here in the same way. */
function compileMutant(tree: MathNode, inputs: readonly string[]): (values: Float64Array) => number {
  const functions = { ...vocabulary, ...unaryVocabulary };
  const code = translateValue(tree, (name) => `values[${inputs.indexOf(name)}]`);
  return new Function(...Object.keys(functions), `return (values) => ${code}`)(...Object.values(functions));
}

/** The names among the candidates with which the formula passes the comparison of numbers. */
function numberSurvivors(expected: readonly number[], { expression, names }: Mutant): readonly string[] {
  const tree = parse(expression);
  const inputs = namesIn(tree);
  const evaluate = compileMutant(tree, inputs);
  const values = new Float64Array(inputs.length);
  // A sample that exposed one candidate usually exposes the next, so these are tried first.
  const killers: number[] = [];
  const passes = (candidate: string): boolean => {
    const columns = inputs.map((name) => valuesByName.get(name === PLACE ? candidate : name) ?? []);
    const differs = (at: number): boolean => {
      for (let index = 0; index < columns.length; index++) values[index] = columns[index]?.[at] ?? Number.NaN;
      return !agree(evaluate(values), expected[at] ?? Number.NaN);
    };
    if (killers.some(differs)) return false;
    const killer = expected.findIndex((_, at) => differs(at));
    if (killer >= 0) killers.unshift(killer);
    return killer < 0;
  };
  return (expression.includes(PLACE) ? names : ['']).filter(passes);
}

/** Whether a formula has the right unit, and the right number, when it is evaluated with units. */
function passesWithUnits(id: string, expression: string): boolean {
  try {
    const evaluate = withUnits(expression, unitOf.get(id) ?? '1');
    return measured.every(({ scope, right }) => agree(evaluate(scope), right[id] ?? Number.NaN));
  } catch {
    return false;
  }
}

interface Verdicts {
  /** Changes that pass both comparisons and are not known to be equivalent. */
  readonly surviving: readonly string[];
  /** Changes that are listed as equivalent and fail a comparison. */
  readonly wronglyListed: readonly string[];
  readonly used: readonly Equivalence[];
}

function judge(id: string): Verdicts {
  const verdicts = { surviving: [] as string[], wronglyListed: [] as string[], used: [] as Equivalence[] };
  const expected = derivedValues.map((figures) => figures[id] ?? Number.NaN);
  const applicable = equivalences.filter(({ figures }) => figures.test(id));
  for (const mutant of mutantsOf(id)) {
    const passing = new Set(
      numberSurvivors(expected, mutant).filter((name) => passesWithUnits(id, mutant.expression.replace(PLACE, name))),
    );
    for (const name of mutant.expression.includes(PLACE) ? mutant.names : ['']) {
      const change = mutant.change.replace(PLACE, name);
      const listed = applicable.find((known) => known.change.test(change));
      if (listed !== undefined) verdicts.used.push(listed);
      if (passing.has(name) && listed === undefined) verdicts.surviving.push(change);
      if (!passing.has(name) && listed !== undefined) verdicts.wronglyListed.push(change);
    }
  }
  return verdicts;
}

/** Of figures with the same formula the first stands for all: the comparison of the figures themselves tells them apart. */
const different = [...declarations.keys()].filter((id) => twinOf(id) === id);

const verdicts = new Map(different.map((id) => [id, judge(id)]));

test.each([...verdicts])('a change of %s in one place fails a comparison', (_, { surviving, wronglyListed }) => {
  expect(surviving, 'no comparison tells these from the formula').toEqual([]);
  expect(wronglyListed, 'these are listed as equivalent and are not').toEqual([]);
});

test.each(equivalences)('$change still is in a formula and $because', (equivalence) => {
  expect([...verdicts.values()].some(({ used }) => used.includes(equivalence))).toBe(true);
});
