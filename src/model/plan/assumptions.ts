import { inputDelays } from '../delivery/delays.ts';
import { publishesOnly, usesOutbox } from '../delivery/relay.ts';
import { isSourceUnknown } from '../designs/condition.ts';
import { designFigure } from '../designs/design-figures.ts';
import {
  type Design,
  type DesignContext,
  hasTable,
  usesWindow,
  listConsumerOutbox,
  listTables,
} from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { inputNumber, listInputsBehind } from '../evaluation/input-values.ts';
import { sheetFor } from '../evaluation/sheet.ts';
import { inputAt, type InputPath, inputs, type QuantityPath } from '../inputs/index.ts';
import {
  findOwningLibrary,
  flag,
  isFromSystem,
  isGuessed,
  isOpen,
  isUserEntered,
  quantity,
  type ResolvedInput,
} from '../inputs/profile.ts';
import { findNativeSetting } from '../inputs/setting-names.ts';
import { findQuotedFact, roles } from '../inputs/system.ts';
import { sentenceCase } from '../inputs/template.ts';
import { partitionInput } from '../recommend/partitions.ts';
import { batchInput, isBusy, shardInput } from '../recommend/scale.ts';
import type { Plan } from '../results/plan.ts';
import { isOfRule } from '../rules/catalogue.ts';
import { findDeclaredTable } from '../schema/declared-table.ts';
import { findStore, findStoreProduct, storeOf } from '../stores/index.ts';
import { rowSizeBasis } from '../tables/row-size-basis.ts';
import { cleanupOf, placeTable } from '../tables/table.ts';
import { listDecidingValues } from './preset-values.ts';
import { withUsedDefaults } from './used-inputs.ts';

/** Something that a plan takes for granted about the service. */
export interface Assumption {
  /** The input that states it. */
  readonly input: string;
  /** A sentence without its period. A placeholder such as `{source.retention}` stands for that input or metric. */
  readonly text: string;
  /** How much another value changes the answer: 1 if it doubles a result. */
  readonly weight: number;
  /** A default that few services change, or that changes little. The summary leaves it out. */
  readonly isDetail?: boolean;
  /**
   * The assumption says how the planner interpreted an input, such as a product name. The user has already set that
   * input, so reports do not suggest setting it.
   */
  readonly isReading?: true;
}

/**
 * Fixed weights for assumptions that cannot be weighed by doubling a value. The summary prints every assumption that
 * has one of these weights.
 */
const ranks = { problem: 6, source: 5, partitions: 4, effect: 3, decisive: 2 } as const;

/** Whether another value could change the design or the worst problem, or remove a cause of duplicates. */
export const isDecisive = ({ weight }: Pick<Assumption, 'weight'>): boolean => weight >= ranks.decisive;

/**
 * Sentences for the common assumptions. Assumptions of equal weight are listed in this order. Any other input gets a
 * sentence built from its setting name or label.
 */
const phrases: ReadonlyMap<string, string> = new Map<QuantityPath, string>([
  ...inputDelays.map(({ input, words }) => [input, `${words.assumption} {${input}}`] as const),
  ['source.retention', 'The source retains messages for {source.retention}'],
  ['source.segmentTime', 'A log segment stays open for up to {source.segmentTime}'],
  ['source.deadLetterRetention', 'Dead letters are kept for {source.deadLetterRetention}'],
  ['effect.idempotencyKeyWindow', 'The provider retains a key for {effect.idempotencyKeyWindow}'],
  ['outbox.rowRetention', 'Published rows are kept for {outbox.rowRetention}'],
  ['outbox.payload', 'Payloads take {outbox.payload}'],
  ['inbox.rowSize', 'The table takes {inbox.rowSize}'],
  ['inbox.key.length', 'Keys are {inbox.key.length} long'],
  ['workload.peakFactor', 'The peak is {workload.peakFactor} times the mean'],
  ['consumer.commitInterval', 'Offsets are committed every {consumer.commitInterval}'],
  ['consumer.rebalanceRate', 'The rebalance rate is {consumer.rebalanceRate}'],
  ['consumer.crashRate', 'The consumer crash rate is {consumer.crashRate}'],
  ['producer.retryRate', 'The producer retries {producer.retryRate} of its sends'],
  ['producer.upstreamRetryRate', 'Callers resend {producer.upstreamRetryRate} of messages'],
]);

/**
 * Whether the user should confirm a value: a built-in default, a preset's value, or a system's default that can differ
 * between users. Those are the replay delay and the consumer and source settings, except values that the sender of a
 * push source fixes.
 */
function needsConfirmation({ profile }: Plan, path: QuantityPath): boolean {
  // If the profile declares the table's columns, those give the key length.
  if (path === 'inbox.key.length' && findDeclaredTable(profile) !== undefined) return false;
  const kind = profile.inputs.get(path)?.origin.kind;
  if (kind !== 'system') return kind === 'default' || kind === 'preset';
  const isOfSender = flag(profile, 'source.pushes') === true && findNativeSetting(profile, path) === undefined;
  return path === 'horizons.replay' || path.startsWith('consumer.') || (path.startsWith('source.') && !isOfSender);
}

/** A load of fewer vCPUs is negligible, so the peak rate is then not counted as a result. */
const noticeableVcpus = 0.1;

/** The metrics by which assumptions are weighed, each with the weight of an assumption that doubles it. */
function listResults({ figures }: Plan, design: Design): readonly (readonly [id: string, importance: number])[] {
  const hasLoad = (figures.get('provision.vcpusHigh')?.value ?? 0) >= noticeableVcpus;
  return [
    [designFigure(design, 'bytes'), 1],
    ['narrowCheck.window', hasDedupTable(design) ? 1.2 : 0],
    ['duplicates.total', 0.6],
    [
      'traffic.peakPerSecond',
      design.tables.length > 0 && (hasLoad || figures.has('provision.peakWriteUnits')) ? 0.7 : 0,
    ],
  ];
}

/** The largest relative change of a result, or the fraction by which a window becomes too short. */
function weigh(plan: Plan, design: Design, { value }: DesignContext): number {
  const before = (id: string): number => plan.figures.get(id)?.value ?? Number.NaN;
  const changes = listResults(plan, design).map(
    ([id, importance]) => importance * Math.abs((value(id) ?? Number.NaN) / before(id) - 1),
  );
  const windows = [...(usesWindow(design) ? ['window.effective'] : []), 'keys.window'];
  const shortfalls = windows.map(
    (id) => (value('window.required') ?? 0) / Math.max(before(id), before('window.required')) - 1,
  );
  return Math.max(0, ...[...changes, ...shortfalls].filter(Number.isFinite));
}

const isQuantity = (path: string): path is QuantityPath => inputAt(path)?.kind === 'quantity';

/** The quantities that these metrics read, other than those that the planner chooses. */
function listInputsRead({ profile, decisions }: Plan, metrics: readonly string[]): readonly QuantityPath[] {
  const isChosen = (path: string): boolean =>
    [batchInput, shardInput, partitionInput, 'inbox.window'].includes(path) ||
    decisions.some(({ input, kind }) => input === path && kind === 'chosen');
  return listInputsBehind(sheetFor(profile).figures, metrics)
    .filter(isQuantity)
    .filter((path) => !isChosen(path) && (usesOutbox(profile) || !path.startsWith('outbox.')));
}

/** Sentences for inputs whose value is 1 (or 100%). */
const neutralPhrases: Readonly<Partial<Record<QuantityPath, string>>> = {
  'consumer.concurrency': 'Each instance handles one message at a time',
  'workload.handlers': 'Each message has one handler',
  'workload.peakFactor': 'The peak equals the mean',
  'producer.upstreamShare': 'Callers can resend any message',
};

function phrase({ profile }: Plan, input: QuantityPath): string {
  if (input === 'producer.upstreamRetryRate' && quantity(profile, input) === 0)
    return usesOutbox(profile) ? 'Only the relay resends' : 'No caller resends';
  const neutral = quantity(profile, input) === 1 ? neutralPhrases[input] : undefined;
  const name = findNativeSetting(profile, input)?.name.replace(/^the /, 'The ');
  const label = sentenceCase(inputAt(input)?.label ?? input);
  return neutral ?? phrases.get(input) ?? `${name === undefined ? `${label}:` : `${name} is`} {${input}}`;
}

/** The value with which an input is tried: twice its own, or half for a fraction whose double would exceed 100%. */
const vary = (input: QuantityPath, value: number): number =>
  inputs[input].unit === 'share' && value > 0.5 ? value / 2 : 2 * value;

const isDetail = ({ profile }: Plan, input: QuantityPath): boolean =>
  input === 'inbox.key.length' ||
  input === 'source.segmentTime' ||
  (!phrases.has(input) && !isFromSystem(profile, input));

/**
 * The assumed values that change the numbers in the most severe finding. They get the highest weight, because the
 * report starts with that finding.
 */
export function weighProblem(plan: Plan): readonly Assumption[] {
  const { profile, figures, findings } = plan;
  const [worst] = findings;
  if (worst === undefined || worst.level === 'info') return [];
  const used = withUsedDefaults(plan);
  return listInputsRead(plan, worst.figures).flatMap((input) => {
    const value = needsConfirmation(plan, input) ? quantity(used, input) : undefined;
    if (value === undefined || isDetail(plan, input)) return [];
    const other = evaluateWith(profile, { [input]: vary(input, value) });
    const changesProblem = worst.figures.some(
      (id) => Math.abs((other.value(id) ?? Number.NaN) / (figures.get(id)?.value ?? 0) - 1) >= leastWeight,
    );
    return changesProblem ? { input, text: phrase(plan, input), weight: ranks.problem } : [];
  });
}

function listQuantities(plan: Plan, design: Design, withDetails: boolean): readonly Assumption[] {
  const used = withUsedDefaults(plan);
  // The row size is either modelled from the key length or given as a whole, so one of these two inputs is unused.
  const unread = rowSizeBasis(plan.profile) === 'modelled' ? 'inbox.rowSize' : 'inbox.key.length';
  const results = [...listResults(plan, design).map(([id]) => id), 'window.required'];
  const read = listInputsRead(plan, results);
  const usual = [...phrases.keys()].filter(isQuantity).filter((input) => read.includes(input));
  return [...new Set([...usual, ...read])].flatMap((input) => {
    // With claims, a crash repeats the effect of every message that the instance was handling.
    const isMinor = isDetail(plan, input) && !(input === 'consumer.concurrency' && hasTable(design, 'claims'));
    if (input === unread || (!withDetails && isMinor)) return [];
    const decision = plan.decisions.find((each) => each.input === input && each.kind === 'assumed');
    const value = decision?.value ?? (needsConfirmation(plan, input) ? quantity(used, input) : undefined);
    if (typeof value !== 'number' || value === 0) return [];
    const text = decision?.text.slice(0, -1) ?? phrase(plan, input);
    // The assumed replay delay already conveys a log's retention, so do not list the retention as well.
    const isRepeated = input === 'source.retention' && plan.decisions.some((each) => each.input === 'horizons.replay');
    const weight = isRepeated ? 0 : weigh(plan, design, evaluateWith(plan.profile, { [input]: vary(input, value) }));
    return { input, text, weight, isDetail: isMinor };
  });
}

/**
 * Assumptions about the source, the effect, retries and partitions. Most can change the recommended design, so they
 * have a fixed, high weight.
 */
function listChoices({ profile, decisions, findings, figures }: Plan, design: Design): readonly Assumption[] {
  const [isKindOpen, isHarmOpen] = [isOpen(profile, 'effect.kind'), isOpen(profile, 'effect.harm')];
  if (publishesOnly(profile)) return [];
  const partitions = decisions.find(({ input }) => input === 'source.partitions');
  const retries = decisions.find(({ input }) => input === 'consumer.retryScope');
  const effect: Assumption = isKindOpen
    ? { input: 'effect.kind', text: 'The handler updates your database and calls no service', weight: ranks.effect }
    : { input: 'effect.harm', text: 'A duplicate costs money', weight: 0.25 };
  const hasState = design.tables.length > 0;
  // The assumption of a single partition is listed only if that partition limits the consumers.
  const isLimit =
    findings.some((finding) => finding.inputs?.includes('source.partitions')) ||
    (profile.systems?.effect?.designs.includes('stored-position') !== false &&
      isBusy({ value: (id) => figures.get<string>(id)?.value }));
  const kind = profile.inputs.get('effect.kind');
  const isAppended = kind?.value === 'append' && kind.origin.kind === 'system' && design.id !== 'at-least-once';
  return [
    ...(isSourceUnknown(profile)
      ? [{ input: 'source.system', text: 'The source is a partitioned log', weight: ranks.source }]
      : []),
    ...(isAppended
      ? [{ input: 'effect.kind', text: 'Each message adds a row and updates none', weight: ranks.effect } as const]
      : []),
    ...((isKindOpen && design.id !== 'at-least-once' && !design.hasIdempotentEffect) || (isHarmOpen && hasState)
      ? [effect]
      : []),
    ...(retries
      ? [{ input: 'consumer.retryScope', text: retries.text.slice(0, -1), weight: ranks.decisive } as const]
      : []),
    ...(partitions && (partitions.value !== 1 || (isLimit && !hasTable(design, 'offsets')))
      ? [
          {
            input: 'source.partitions',
            text: partitions.text.slice(0, -1),
            weight: partitions.value === 1 ? ranks.decisive : ranks.partitions,
          } as const,
        ]
      : []),
  ];
}

/**
 * Assumptions that say how a product without its own catalogue entry is modelled. There is none if a system's name is
 * an alias of a built-in dedup store, because the entry of a database engine also covers its variants.
 */
function listProductAssumptions({ profile }: Plan, design: Design): readonly Assumption[] {
  const systems = { ...(!publishesOnly(profile) && { source: profile.unnamedQueue }), ...profile.systems };
  const product = findStoreProduct(profile);
  const note = product?.note === undefined ? '' : `. ${product.note.slice(0, -1)}`;
  const ofStore: readonly Assumption[] =
    product === undefined || design.tables.length === 0
      ? []
      : [
          {
            input: 'inbox.store',
            text: `${product.name} is planned as ${storeOf(profile).name}${note}`,
            weight: ranks.source,
            isReading: true,
          },
        ];
  const ofSystems = roles.flatMap((role): Assumption | readonly Assumption[] => {
    const [input, { name, unchecked, reading } = {}] = [`${role}.system` as const, systems[role]];
    const text = reading ?? (unchecked && `The ${unchecked} of your ${name} were not checked`);
    return text === undefined || findStore(profile.inputs.get(input)?.alias)
      ? []
      : { input, text, weight: ranks.source, isReading: true };
  });
  return [...ofSystems, ...ofStore];
}

/** A batch and an interval can also describe a job that runs one statement, and so may fall behind. */
function listCleanupAssumptions({ profile }: Plan, design: Design): readonly Assumption[] {
  const sections = listTables(profile, design)
    .filter((table) => cleanupOf(profile, table) === 'delete')
    .map((table) => placeTable(profile, table).section);
  return [...new Set(sections)].flatMap((section) => {
    const find = (name: string): ResolvedInput | undefined => profile.inputs.get(`${section}.retention.${name}`);
    const isScheduled = isUserEntered(find('batch')) && find('interval') !== undefined;
    if (!isScheduled || find('batchesPerRun') || find('timeBudget') || findOwningLibrary(profile, section)) return [];
    const text = `Each cleanup run repeats its delete until no expired row is left (${section}.retention.batchesPerRun)`;
    return { input: `${section}.retention.batch`, text, weight: ranks.decisive, isReading: true };
  });
}

/**
 * The assumption about how many rebalances are graceful. A graceful stop repeats no messages, so the number of
 * duplicates depends on it.
 */
function listRebalanceAssumptions({ profile, figures }: Plan): readonly Assumption[] {
  const isCounted = (figures.get('duplicates.rebalanceWorst')?.value ?? 0) > 0;
  if (!isCounted || (quantity(profile, 'consumer.gracefulShare') ?? 0) > 0) return [];
  const hasCrashRate = profile.inputs.has('consumer.crashRate');
  const isShareOpen = isOpen(profile, 'consumer.gracefulShare');
  const isOfOne = isOpen(profile, 'consumer.movedShare') && inputNumber(profile, 'rebalance.movedShare') < 1;
  const text =
    hasCrashRate && isShareOpen
      ? 'The other rebalances are graceful, except in the worst case'
      : isShareOpen
        ? `A rebalance repeats as many messages as a crash${isOfOne ? ' of one consumer' : ''}`
        : `${isOfOne ? 'One consumer does' : 'Consumers do'} not commit before a rebalance`;
  return [
    {
      input: isShareOpen && !hasCrashRate ? 'consumer.crashRate' : 'consumer.gracefulShare',
      text,
      weight: ranks.decisive,
    },
  ];
}

/**
 * For a client that commits after each fetch, the assumption that polls are full only during a backlog. It explains why
 * the mean and the worst-case number of duplicates can differ a hundredfold.
 */
const listPollAssumptions = ({ findings, figures }: Plan): readonly Assumption[] =>
  findings.some((finding) => isOfRule(finding, 'commit.taken-as-backlog')) &&
  figures.get('commit.ofFetch')?.value !== figures.get('commit.ofBacklog')?.value
    ? [
        {
          input: 'consumer.acknowledgeTime',
          text: 'A crash repeats a full poll ({consumer.fetch}) only during a backlog',
          weight: ranks.decisive,
        },
      ]
    : [];

/**
 * Guesses that are not a single number, and so cannot be weighed by doubling: the size of a stored response, a sender's
 * retry schedule and the format of outbox event ids.
 */
function listGuesses({ profile, figures }: Plan, design: Design): readonly Assumption[] {
  const hasSchedule =
    isGuessed(profile, 'source.retryDelays') &&
    usesWindow(design) &&
    figures.has('horizon.redelivery') &&
    isOpen(profile, 'horizons.redelivery');
  const layout = [
    'outbox.key.type',
    'outbox.key.order',
    'outbox.key.columns',
    'outbox.table.columns',
    'outbox.rowSize',
  ] as const;
  const hasKey =
    publishesOnly(profile) &&
    storeOf(profile, 'outbox').isClustered === true &&
    layout.every((path) => isOpen(profile, path));
  const hasResponse =
    isFromSystem(profile, 'inbox.columns') &&
    usesWindow(design) &&
    ['modelled', 'assumed'].includes(rowSizeBasis(profile));
  const response = hasResponse ? findQuotedFact(profile.systems?.source, 'response-size') : undefined;
  return [
    ...(response ? [{ input: 'inbox.responseSize', text: response.text.slice(0, -1), weight: ranks.decisive }] : []),
    ...(listConsumerOutbox(profile, design).length > 0 && !profile.inputs.has('source.messageSize')
      ? [
          {
            input: 'source.messageSize',
            text: 'The outbox keeps each row for {consumerOutbox.window}, with a payload of 1 kB',
            weight: 1,
          },
        ]
      : []),
    ...(hasSchedule
      ? [{ input: 'source.retryDelays', text: 'The sender retries for {horizon.redelivery}', weight: 1 }]
      : []),
    ...(hasKey
      ? [
          {
            input: 'outbox.key.order',
            text: 'Event ids are random text. Time-ordered UUIDs take less space (outbox.key)',
            weight: 1,
          },
        ]
      : []),
  ];
}

/** Sentences for inputs whose value comes from a preset and strongly affects the plan. */
const presetPhrases: ReadonlyMap<string, string> = new Map<InputPath, string>([
  ['workload.handlers', 'Each message has {workload.handlers} handlers'],
  ['producer.upstreamShare', 'Only {producer.upstreamShare} of messages can be resent'],
  ['source.partitions', 'The log has {source.partitions}'],
  ['consumer.commitEvery', 'Offsets are committed every {consumer.commitEvery}'],
  ['consumer.movedShare', 'A rebalance moves {consumer.movedShare} of the partitions'],
  ['consumer.gracefulShare', 'Consumers commit before {consumer.gracefulShare} of the rebalances'],
  ['consumer.drainRate', 'A backlog drains at {consumer.drainRate}'],
  ['inbox.key.order', 'Ids are {inbox.key.order}'],
  ['inbox.retention.batchesPerRun', 'A cleanup run has up to {inbox.retention.batchesPerRun} batches'],
  ['inbox.retention.workers', 'Cleanup has {inbox.retention.workers} workers'],
]);

function listPresetValues(plan: Plan, design: Design): readonly Assumption[] {
  const describe = (input: string): string => {
    if (input === 'producer.idempotent') return `The producer is ${flag(plan.profile, input) ? '' : 'not '}idempotent`;
    return isQuantity(input) ? phrase(plan, input) : `${sentenceCase(inputAt(input)?.label ?? input)}: {${input}}`;
  };
  return listDecidingValues(plan, design).map((input) => ({
    input,
    text: presetPhrases.get(input) ?? describe(input),
    weight: ranks.decisive,
  }));
}

/** An assumption that changes the results by less than this fraction is omitted, as within the model's accuracy. */
const leastWeight = 0.1;

/**
 * Lists the assumptions behind a design's results. A quantity is weighed by evaluating the plan with twice its value.
 */
export function weighAssumptions(plan: Plan, design: Design, withDetails: boolean): readonly Assumption[] {
  const ofPreset = listPresetValues(plan, design);
  return [
    ...listProductAssumptions(plan, design),
    ...listChoices(plan, design),
    ...listCleanupAssumptions(plan, design),
    ...listRebalanceAssumptions(plan),
    ...listPollAssumptions(plan),
    ...listGuesses(plan, design),
    ...ofPreset,
    ...listQuantities(plan, design, withDetails).filter(({ input }) => ofPreset.every((each) => each.input !== input)),
  ].filter(({ weight }) => weight >= leastWeight);
}
