import { modelledStores, publishesOnly } from '../../../model/index.ts';
import {
  applies,
  choice,
  type InputPath,
  inputs,
  type Profile,
  quantity,
  type Role,
  isLikelyRate,
  spellClearly,
  type ResolvedInput,
} from '../../../model/inputs.ts';
import { findSystem, labelSystem, listNames } from '../../../systems/index.ts';
import { findLibrary, libraries } from '../../../systems/libraries.ts';
import { parseQuantity } from '../../../units/index.ts';
import { convertPeak } from '../../../profile/peak-rate.ts';
import { InputError } from '../../../profile/index.ts';
import { resolveAssignment, dedupTableWindowPath } from '../../../profile/short-values.ts';

/** The choices of a question: each value with the label that the prompt shows. */
export type Choices = Readonly<Record<string, string>>;

/**
 * A question of `init`. Its functions receive the profile built from the preset and the answers so far, which is
 * undefined if there are neither.
 */
export interface Question {
  /** The profile input that the answer sets. */
  readonly path: InputPath;
  readonly prompt: string;
  /** A question without choices takes a number with a unit as free text. */
  readonly choices?: (profile: Profile | undefined) => Choices;
  /** Makes the list searchable. The choices are then systems in this role: message source or effect target. */
  readonly searchRole?: Role;
  /** Appends the implied unit to a number that was entered without one. */
  readonly addUnit?: (text: string) => string;
  /** The inputs that an answer sets, if it is not simply the value of `path`. */
  readonly toInputs?: (answer: string, profile: Profile | undefined) => Readonly<Record<string, string>>;
  /** Explains how the value was derived from the answer, for a comment in the written profile. */
  readonly explain?: (answer: string, profile: Profile | undefined) => string;
  /** If standard input ends at this question, the profile is still written, so that a script need not answer it. */
  readonly isOptional?: true;
  /** The input of an earlier question that this one follows up on. That answer is discarded if this one is empty. */
  readonly followsUp?: InputPath;
  /** Whether to ask the question, given the answers so far. Default: always. */
  readonly when?: (profile: Profile | undefined) => boolean;
}

/** The value of "no answer": the user does not know, or the right choice is not listed. */
export const unanswered = '';

/** These systems are listed first, so that the first page of a prompt shows each kind of system. */
const commonSystems: readonly string[] = [
  'kafka',
  'sqs-standard',
  'rabbitmq',
  'pubsub',
  'service-bus',
  'webhook',
  'celery',
  'postgres',
  'mysql',
  'dynamodb',
  'redis',
  'mongodb',
  'sqlserver',
  'sqlite',
  'idempotency-key-api',
];

const rank = (id: string): number => (commonSystems.includes(id) ? commonSystems.indexOf(id) : commonSystems.length);

function listSystems(role: Role, fits: (id: string) => boolean = () => true): Choices {
  const entries = [...listNames(role)]
    .filter(([, { id }]) => fits(id))
    .toSorted(([one], [other]) => rank(one) - rank(other));
  return Object.fromEntries(entries.map(([word, system]) => [word, labelSystem(word, system)]));
}

/** What the handler acts on: an external service that it calls, a broker that it publishes to, or a database. */
type Target = 'service' | 'broker' | 'store';

function classifyTarget(kind: string | undefined): Target {
  if (kind === 'external-call') return 'service';
  return kind === 'broker-write' ? 'broker' : 'store';
}

const findTarget = (profile: Profile | undefined): Target => classifyTarget(profile && choice(profile, 'effect.kind'));

const findEffectKind = (id: string): string | undefined =>
  findSystem(id)?.defaults.effect?.find(({ path }) => path === 'effect.kind')?.value;

/** The systems that match the profile's kind of effect, plus the system that the profile already names. */
function listTargets(profile: Profile | undefined): Choices {
  return listSystems(
    'effect',
    (id) => id === profile?.systems?.effect?.id || classifyTarget(findEffectKind(id)) === findTarget(profile),
  );
}

/** Whether the profile names the system that the handler calls. A generic entry (`unchecked` is set) does not count. */
const hasNamedProvider = (profile: Profile | undefined): boolean =>
  profile?.systems?.effect !== undefined && profile.systems.effect.unchecked === undefined;

const isLog = (profile: Profile | undefined): boolean =>
  profile !== undefined && choice(profile, 'source.kind') === 'log';

/** A choice that has no design id. It maps to an inbox that is kept in Redis, apart from the application's data. */
const redisKeys = 'redis-keys';

function listDesigns(profile: Profile | undefined): Choices {
  const byTarget: Readonly<Record<Target, Choices>> = {
    store: {
      'inbox-table': 'an inbox table of dedup keys',
      'time-partitioned-inbox': 'a time-partitioned inbox table',
      [redisKeys]: 'dedup keys in Redis',
      ...(isLog(profile) && { 'stored-offsets': 'offsets stored in the database' }),
      'natural-idempotence': 'idempotent writes',
    },
    service: { 'provider-key': 'an idempotency key sent to the provider', claim: 'a key claimed before the call' },
    broker: { 'broker-transactions': 'broker transactions' },
  };
  return {
    [unanswered]: 'not built yet: recommend a design',
    ...byTarget[findTarget(profile)],
    'broker-dedup': "the broker's deduplication",
    'at-least-once': 'no deduplication',
    ...Object.fromEntries(libraries.map(({ id, name }) => [id, `the table of ${name}`])),
  };
}

function toDesignInputs(answer: string): Readonly<Record<string, string>> {
  if (answer === redisKeys) return { design: 'inbox-table', 'inbox.store': 'redis' };
  return findLibrary(answer) === undefined ? { design: answer } : { library: answer };
}

const isQuantity = (text: string, unit: 'msg/s' | '1'): boolean => parseQuantity(text, unit).ok;

const deployRates: Choices = {
  [unanswered]: 'not sure',
  '20/day': 'about 20 times a day',
  '5/day': 'about 5 times a day',
  '1/day': 'about once a day',
  '3/week': 'about 3 times a week',
  '1/week': 'about once a week',
  '0.25/week': 'about once a month',
};

/** Defaults to 1: without a count, the model assigns all traffic to one instance, so a deploy is one restart. */
const countInstances = (profile: Profile | undefined): number =>
  (profile && quantity(profile, 'consumer.instances')) ?? 1;

const findDeployInput = (profile: Profile): string =>
  applies(profile, 'consumer.rebalanceRate') ? 'consumer.rebalanceRate' : 'consumer.crashRate';

/**
 * Asks for the deploy frequency, which users know better than their rebalance or crash rate. A rolling deploy causes
 * one rebalance or restart per instance, so the input is the deploy rate times the number of instances.
 */
const createDeployQuestion = (path: 'consumer.rebalanceRate' | 'consumer.crashRate', event: string): Question => ({
  path,
  prompt: `How often is the service deployed? (a ${event} can repeat messages)`,
  choices: () => deployRates,
  toInputs: (rate, profile) => ({
    [path]: rate.replace(/^[\d.]+/, (count) => String(Number(count) * countInstances(profile))),
  }),
  explain: (rate, profile) => {
    const instances = countInstances(profile);
    return `deployed ${deployRates[rate]}, with one ${event} ${instances > 1 ? `for each of ${instances} instances` : 'per deploy'}; add crashes and autoscaling`;
  },
  isOptional: true,
  // Do not ask if a preset sets the rate, because that rate also covers causes other than deploys.
  when: (profile) =>
    profile !== undefined && path === findDeployInput(profile) && !publishesOnly(profile) && !profile.inputs.has(path),
});

/**
 * Asks for the dedup window if the user chose one of `designs` as their current design. Without the answer, the planner
 * would choose a window itself and approve a design that differs from the deployed one.
 */
const createWindowQuestion = (path: InputPath, designs: readonly string[], examples: string): Question => ({
  path,
  prompt: `How long are its keys kept? (such as ${examples}; empty skips the review)`,
  followsUp: 'design',
  isOptional: true,
  when: (profile) => {
    const design = profile?.inputs.get('design');
    // The answers are loaded as flags, so this excludes a design that comes from the preset.
    return design?.origin.kind === 'flag' && designs.includes(design.written);
  },
});

/** The questions in the order in which they are asked. There is none for the row size, which the planner derives. */
export const questions: readonly Question[] = [
  {
    path: 'source.system',
    prompt: 'Where do the messages come from?',
    choices: () => ({ ...listSystems('source'), [unanswered]: 'something else' }),
    searchRole: 'source',
  },
  {
    path: 'source.kind',
    prompt: 'Is it a log or a queue?',
    // `queue` comes first and is the default, because an unlisted broker is more often a queue.
    choices: () => ({ queue: inputs['source.kind'].meanings.queue, log: inputs['source.kind'].meanings.log }),
    when: (profile) => profile?.inputs.has('source.system') !== true,
  },
  { path: 'source.partitions', prompt: 'How many partitions? (empty if unknown)', when: isLog },
  {
    path: 'effect.kind',
    prompt: 'What does the handler do with a message?',
    // `none` (a producer without a consumer) is not offered, because the other questions assume a consumer.
    choices: () =>
      Object.fromEntries(Object.entries(inputs['effect.kind'].meanings).filter(([kind]) => kind !== 'none')),
  },
  {
    path: 'effect.system',
    prompt: 'Which database does it write to?',
    choices: (profile) => ({ ...listTargets(profile), [unanswered]: 'something else' }),
    searchRole: 'effect',
    when: (profile) => findTarget(profile) === 'store',
  },
  {
    path: 'effect.system',
    prompt: 'Which service does it call?',
    choices: (profile) => ({ [unanswered]: 'one without idempotency keys, or not sure', ...listTargets(profile) }),
    searchRole: 'effect',
    when: (profile) => findTarget(profile) === 'service',
  },
  {
    path: 'effect.idempotencyKeyWindow',
    prompt: 'How long does it retain an idempotency key? (such as 24 h)',
    when: (profile) =>
      findTarget(profile) === 'service' &&
      hasNamedProvider(profile) &&
      !profile?.inputs.has('effect.idempotencyKeyWindow'),
  },
  {
    path: 'inbox.store',
    prompt: 'Which database can store the keys of calls?',
    choices: () => ({
      ...Object.fromEntries(modelledStores.map(({ id, name }) => [id, name])),
      [unanswered]: 'something else',
    }),
    searchRole: 'effect',
    when: (profile) => findTarget(profile) === 'service',
  },
  {
    path: 'effect.harm',
    prompt: 'What is the impact of processing a message twice?',
    choices: () => inputs['effect.harm'].meanings,
  },
  {
    path: 'workload.throughput',
    prompt: 'What is the mean message rate? (such as 2000/s or 3M/day)',
    addUnit: (text) => (!isQuantity(text, 'msg/s') && isQuantity(`${text}/s`, 'msg/s') ? `${text}/s` : text),
  },
  {
    path: 'workload.peakFactor',
    prompt: 'And at peak? (such as 3x or 6000/s; empty if steady)',
    addUnit: (text) => (isLikelyRate(text) ? `${text}/s` : text.replace(/^[\d.]+$/, '$&x')),
    toInputs: (text, profile) => {
      const mean = profile?.inputs.get('workload.throughput');
      const path = 'workload.peakFactor';
      const factor = convertPeak({ path, written: text, place: 'peak', origin: { kind: 'program' } }, mean) ?? text;
      if (typeof factor === 'object') throw new InputError([factor]);
      return { [path]: spellClearly(path, String(factor)) };
    },
    when: (profile) => profile !== undefined && quantity(profile, 'workload.throughput') !== undefined,
  },
  {
    path: 'design',
    prompt: 'How do you handle duplicates today?',
    choices: listDesigns,
    toInputs: toDesignInputs,
  },
  {
    ...createWindowQuestion('inbox.window', ['inbox-table', 'time-partitioned-inbox', 'claim'], '7d or forever'),
    toInputs: (answer) => {
      const { path, text } = resolveAssignment({ path: 'window', text: answer });
      return { [path]: text };
    },
  },
  {
    ...createWindowQuestion(dedupTableWindowPath, ['stored-offsets'], '6h or none'),
    toInputs: (answer) =>
      /^none$/i.test(answer) ? { design: 'stored-offsets-only' } : { [dedupTableWindowPath]: answer },
  },
  {
    path: 'effect.idempotencyKeyWindow',
    prompt: 'How long does the provider retain that key? (such as 24 h)',
    // If the user named a provider, the retention of its keys was already asked for above.
    when: (profile) =>
      profile?.inputs.get('design')?.value === 'provider-key' &&
      !hasNamedProvider(profile) &&
      !profile.inputs.has('effect.idempotencyKeyWindow'),
  },
  createDeployQuestion('consumer.rebalanceRate', 'rebalance'),
  createDeployQuestion('consumer.crashRate', 'restart'),
];

/** Whether a value comes from `--preset`: a built-in one, a team's file, or the configuration that such a file names. */
export const isInherited = (input: ResolvedInput | undefined): boolean =>
  input !== undefined && ['preset', 'file', 'setting'].includes(input.origin.kind);
