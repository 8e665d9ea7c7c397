import { modelledStores, publishesOnly } from '../../../model/index.ts';
import { applies, choice, type InputPath, inputs, type Profile, quantity, type Role } from '../../../model/inputs.ts';
import { findSystem, labelSystem, listNames } from '../../../systems/index.ts';
import { findLibrary, libraries } from '../../../systems/libraries.ts';
import { parseQuantity } from '../../../units/index.ts';
import { convertPeak, isLikelyRate } from '../../../profile/peak-rate.ts';
import { InputError } from '../../../profile/index.ts';
import { resolveAssignment, dedupTableWindowPath } from '../../../profile/short-values.ts';

/** Values to choose from, each with what it means. */
export type Choices = Readonly<Record<string, string>>;

/** A question that decides a plan. Its functions get the profile so far, which is undefined before the first answer. */
export interface Question {
  /** The input that it gives. */
  readonly path: InputPath;
  readonly asks: string;
  /** A question without choices takes a quantity. */
  readonly choices?: (profile: Profile | undefined) => Choices;
  /** The choices are systems of this role, and too many to scroll through. */
  readonly searches?: Role;
  /** Adds the unit that a bare number has here. */
  readonly addUnit?: (text: string) => string;
  /** The inputs that an answer sets, if it is not simply the value of `path`. */
  readonly toInputs?: (answer: string, profile: Profile | undefined) => Readonly<Record<string, string>>;
  /** How the value follows from the answer, for a comment in the profile. */
  readonly explain?: (answer: string, profile: Profile | undefined) => string;
  /** If the input ends here, the profile is still written, so that a script need not answer it. */
  readonly isOptional?: true;
  /** An earlier answer that cannot be judged without this one, and is dropped if this one is empty. */
  readonly completes?: InputPath;
  /** Whether the answers so far leave it open. */
  readonly when?: (profile: Profile | undefined) => boolean;
}

/** Stands for an answer that is not on the list, or not known. */
export const unanswered = '';

/** These lead their lists, so that each kind of system is on the first screen. */
const common: readonly string[] = [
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

const rank = (id: string): number => (common.includes(id) ? common.indexOf(id) : common.length);

function listSystems(role: Role, fits: (id: string) => boolean = () => true): Choices {
  const listed = [...listNames(role)]
    .filter(([, { id }]) => fits(id))
    .toSorted(([one], [other]) => rank(one) - rank(other));
  return Object.fromEntries(listed.map(([word, system]) => [word, labelSystem(word, system)]));
}

type Target = 'service' | 'broker' | 'store';

function classifyTarget(kind: string | undefined): Target {
  if (kind === 'external-call') return 'service';
  return kind === 'broker-write' ? 'broker' : 'store';
}

const findTarget = (profile: Profile | undefined): Target => classifyTarget(profile && choice(profile, 'effect.kind'));

const findEffectKind = (id: string): string | undefined =>
  findSystem(id)?.defaults.effect?.find(({ path }) => path === 'effect.kind')?.value;

function listTargets(profile: Profile | undefined): Choices {
  return listSystems(
    'effect',
    (id) => id === profile?.systems?.effect?.id || classifyTarget(findEffectKind(id)) === findTarget(profile),
  );
}

const namesProvider = (profile: Profile | undefined): boolean =>
  profile?.systems?.effect !== undefined && profile.systems.effect.unchecked === undefined;

const isLog = (profile: Profile | undefined): boolean =>
  profile !== undefined && choice(profile, 'source.kind') === 'log';

/** Not a design of its own: an inbox in another store than the data. */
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

const parses = (text: string, unit: 'msg/s' | '1'): boolean => parseQuantity(text, unit).ok;

const deployRates: Choices = {
  [unanswered]: 'not sure',
  '20/day': 'about 20 times a day',
  '5/day': 'about 5 times a day',
  '1/day': 'about once a day',
  '3/week': 'about 3 times a week',
  '1/week': 'about once a week',
  '0.25/week': 'about once a month',
};

/** Without a count, the model gives all the traffic to one instance, so one restart stands for the whole deploy. */
const countInstances = (profile: Profile | undefined): number =>
  (profile && quantity(profile, 'consumer.instances')) ?? 1;

const findDeployInput = (profile: Profile): string =>
  applies(profile, 'consumer.rebalanceRate') ? 'consumer.rebalanceRate' : 'consumer.crashRate';

/** Few people know their rebalance or crash rate, but a rolling deploy causes one for each instance. */
const askDeploys = (path: 'consumer.rebalanceRate' | 'consumer.crashRate', event: string): Question => ({
  path,
  asks: `How often is the service deployed? (a ${event} can repeat messages)`,
  choices: () => deployRates,
  toInputs: (rate, profile) => ({
    [path]: rate.replace(/^[\d.]+/, (count) => String(Number(count) * countInstances(profile))),
  }),
  explain: (rate, profile) => {
    const instances = countInstances(profile);
    return `deployed ${deployRates[rate]}, with one ${event} ${instances > 1 ? `for each of ${instances} instances` : 'per deploy'}; add crashes and autoscaling`;
  },
  isOptional: true,
  // The rate of a preset includes more than deploys.
  when: (profile) =>
    profile !== undefined && path === findDeployInput(profile) && !publishesOnly(profile) && !profile.inputs.has(path),
});

/** Without the window of an existing table, the plan would approve the one that it chooses itself. */
const askWindow = (path: InputPath, designs: readonly string[], examples: string): Question => ({
  path,
  asks: `How long are its keys kept? (such as ${examples}; empty skips the review)`,
  completes: 'design',
  isOptional: true,
  when: (profile) => {
    const design = profile?.inputs.get('design');
    return design?.origin.kind === 'flag' && designs.includes(design.written);
  },
});

/** In the order in which one answer leads to the next. The plan derives the row size. */
export const questions: readonly Question[] = [
  {
    path: 'source.system',
    asks: 'Where do the messages come from?',
    choices: () => ({ ...listSystems('source'), [unanswered]: 'something else' }),
    searches: 'source',
  },
  {
    path: 'source.kind',
    asks: 'Is it a log or a queue?',
    // A broker that is not listed is more often a queue.
    choices: () => ({ queue: inputs['source.kind'].meanings.queue, log: inputs['source.kind'].meanings.log }),
    when: (profile) => profile?.inputs.has('source.system') !== true,
  },
  { path: 'source.partitions', asks: 'How many partitions? (empty if unknown)', when: isLog },
  {
    path: 'effect.kind',
    asks: 'What does the handler do with a message?',
    // The other questions are about a consumer.
    choices: () =>
      Object.fromEntries(Object.entries(inputs['effect.kind'].meanings).filter(([kind]) => kind !== 'none')),
  },
  {
    path: 'effect.system',
    asks: 'Which database does it write to?',
    choices: (profile) => ({ ...listTargets(profile), [unanswered]: 'something else' }),
    searches: 'effect',
    when: (profile) => findTarget(profile) === 'store',
  },
  {
    path: 'effect.system',
    asks: 'Which service does it call?',
    choices: (profile) => ({ [unanswered]: 'one without idempotency keys, or not sure', ...listTargets(profile) }),
    searches: 'effect',
    when: (profile) => findTarget(profile) === 'service',
  },
  {
    path: 'effect.idempotencyKeyWindow',
    asks: 'How long does it retain an idempotency key? (such as 24 h)',
    when: (profile) =>
      findTarget(profile) === 'service' &&
      namesProvider(profile) &&
      !profile?.inputs.has('effect.idempotencyKeyWindow'),
  },
  {
    path: 'inbox.store',
    asks: 'Which database can store the keys of calls?',
    choices: () => ({
      ...Object.fromEntries(modelledStores.map(({ id, name }) => [id, name])),
      [unanswered]: 'something else',
    }),
    searches: 'effect',
    when: (profile) => findTarget(profile) === 'service',
  },
  {
    path: 'effect.harm',
    asks: 'What is the impact of processing a message twice?',
    choices: () => inputs['effect.harm'].meanings,
  },
  {
    path: 'workload.throughput',
    asks: 'What is the mean message rate? (such as 2000/s or 3M/day)',
    addUnit: (text) => (!parses(text, 'msg/s') && parses(`${text}/s`, 'msg/s') ? `${text}/s` : text),
  },
  {
    path: 'workload.peakFactor',
    asks: 'And at peak? (such as 3x or 6000/s; empty if steady)',
    addUnit: (text) => (isLikelyRate(text) ? `${text}/s` : text.replace(/^[\d.]+$/, '$&x')),
    toInputs: (text, profile) => {
      const mean = profile?.inputs.get('workload.throughput');
      const path = 'workload.peakFactor';
      const factor = convertPeak({ path, written: text, place: 'peak', origin: { kind: 'program' } }, mean) ?? text;
      if (typeof factor === 'object') throw new InputError([factor]);
      return { [path]: String(factor) };
    },
    when: (profile) => profile !== undefined && quantity(profile, 'workload.throughput') !== undefined,
  },
  {
    path: 'design',
    asks: 'How do you handle duplicates today?',
    choices: listDesigns,
    toInputs: toDesignInputs,
  },
  {
    ...askWindow('inbox.window', ['inbox-table', 'time-partitioned-inbox', 'claim'], '7d or forever'),
    toInputs: (answer) => {
      const { path, text } = resolveAssignment({ path: 'window', text: answer });
      return { [path]: text };
    },
  },
  {
    ...askWindow(dedupTableWindowPath, ['stored-offsets'], '6h or none'),
    toInputs: (answer) =>
      /^none$/i.test(answer) ? { design: 'stored-offsets-only' } : { [dedupTableWindowPath]: answer },
  },
  {
    path: 'effect.idempotencyKeyWindow',
    asks: 'How long does the provider retain that key? (such as 24 h)',
    // A named provider has been asked about already.
    when: (profile) =>
      profile?.inputs.get('design')?.value === 'provider-key' &&
      !namesProvider(profile) &&
      !profile.inputs.has('effect.idempotencyKeyWindow'),
  },
  askDeploys('consumer.rebalanceRate', 'rebalance'),
  askDeploys('consumer.crashRate', 'restart'),
];
