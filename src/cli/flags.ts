import { inputAt, type InputPath, printChoice } from '../model/inputs.ts';
import { libraries } from '../systems/libraries.ts';
import type { Flag, FlagGroup, Flags, OrderedArguments, Positional } from './command.ts';
import { listFormatNames, type DocumentKind, formats } from './output/formats.ts';
import { failOnLevels, findingThresholds } from '../gate/fail-on.ts';
import { type FlagValue, readSetArgument } from '../profile/index.ts';
import { headlineIds } from '../model/index.ts';
import {
  findShortName,
  resolveKey,
  type ShortNameId,
  type ShortNameRecord,
  shortNameRecords,
} from '../profile/short-names.ts';

interface TextFlag extends Flag {
  readonly type: 'string';
}

/** The PROFILE argument, which most commands take. */
export const profilePositional = {
  PROFILE: { type: 'string', describe: 'A profile in YAML or JSON; - reads standard input' },
} as const satisfies Record<string, Positional>;

/**
 * Builds flags that set profile inputs. Each takes its description, default and choices from the input's declaration.
 */
function inputFlags<Name extends string>(
  group: FlagGroup,
  paths: Readonly<Record<Name, InputPath>>,
): Readonly<Record<Name, TextFlag>> {
  const flags = { ...paths };
  return mapValues(flags, (path) => inputFlag(group, path));
}

function mapValues<Name extends string, From, To>(
  from: Readonly<Record<Name, From>>,
  map: (value: From, name: string) => To,
): Readonly<Record<Name, To>>;
function mapValues(from: Readonly<Record<string, unknown>>, map: (value: unknown, name: string) => unknown) {
  return Object.fromEntries(Object.entries(from).map(([name, value]) => [name, map(value, name)]));
}

function inputFlag(group: FlagGroup, path: InputPath): TextFlag {
  const input = inputAt(path);
  const choices = input?.kind === 'choice' ? input.choices : undefined;
  const hasDefault = (input?.kind === 'choice' || input?.kind === 'quantity') && input.defaultVaries !== true;
  const defaultValue = hasDefault ? input.default : undefined;
  const example = input?.kind === 'quantity' || input?.kind === 'text' ? input.example : (choices?.[0] ?? '');
  return {
    type: 'string',
    group,
    describe: input?.note ?? '',
    // Remove the space from an example such as `7 d`, so that it needs no shell quotes.
    example: /^\S+ [A-Za-z]+$/.test(example) ? example.replace(' ', '') : example,
    path,
    ...(input?.kind === 'switch' && { isSwitch: true, example: 'true' }),
    ...(defaultValue === undefined ? {} : { defaultDescription: printChoice(path, defaultValue) }),
    ...(choices === undefined ? {} : { choices }),
    ...(path === 'effect.kind' && { isJoined: true }),
    ...(input?.kind === 'choice' && input.synonyms !== undefined && { synonyms: input.synonyms }),
    ...(input?.kind === 'choice' && input.printedAs !== undefined && { printedAs: input.printedAs }),
  };
}

/** Overrides for the generated help texts of `serviceFlags`, by flag name. */
const helpTexts: ReadonlyMap<string, Partial<Pick<Flag, 'describe' | 'brief' | 'example'>>> = new Map(
  Object.entries({
    throughput: { brief: 'Mean message rate', example: '2000/s' },
    'commit-interval': { brief: 'Time between offset commits' },
    'rebalance-rate': { brief: 'How often the consumer group rebalances' },
    'retry-rate': { brief: 'Fraction of sends that the producer retries' },
    source: { brief: 'The broker: kafka, sqs, rabbitmq, webhook and others' },
    database: { brief: 'The database that the handler writes to' },
    effect: { brief: 'update, insert, upsert, call, publish or insert,call', example: 'update' },
    'resend-delay': { brief: 'How late a producer can publish an event again' },
    peak: { example: '3x' },
    design: { example: 'inbox-table' },
    library: { describe: `Review the table of a library: ${libraries.map(({ id }) => id).join(', ')}.` },
    'batch-size': { example: '10' },
    cost: { brief: 'Add prices for a cloud or one of its services' },
  } satisfies Partial<Record<ShortNameId, object>>),
);

/**
 * The flags that describe a service. There is one for each short name, which is the alias of a common input path
 * (`throughput` for `workload.throughput`). All other inputs are set with `--set`.
 */
export const serviceFlags = mapValues(shortNameRecords, ({ group, path, note }: ShortNameRecord, name): TextFlag => ({
  ...inputFlag(group, path),
  ...(note !== undefined && { describe: note }),
  ...helpTexts.get(name),
}));

const {
  source: _source,
  database: _database,
  store: _store,
  library: _library,
  cost: costFlag,
  prices: pricesFlag,
  ...remainingFlags
} = serviceFlags;

/** `serviceFlags` without those that select a system or prices. `drill` uses these, and names its servers by URL. */
export const workloadFlags = remainingFlags;

/** The flags that add a cost estimate to a plan. */
export const costFlags = { cost: costFlag, prices: pricesFlag };

/** Whether a value selects prices. Such values apply to both sides of a comparison, and all others to the new one. */
export const selectsPrices = ({ path }: FlagValue): boolean =>
  ['cost.service', 'cost.prices'].includes(resolveKey(path));

/** The flags of `measure` that describe the dedup key. */
export const keyFlags = inputFlags('Key', {
  'key-type': 'inbox.key.type',
  'key-length': 'inbox.key.length',
  order: 'inbox.key.order',
  streams: 'inbox.key.streams',
  jitter: 'inbox.key.jitter',
});

/** The flags that set a profile input but are not in `serviceFlags`. */
const otherInputFlags: Flags = keyFlags;

/** The profile values that flags set, in command-line order. A flag that the caller removed from `args` is skipped. */
export const readInputFlags = (args: OrderedArguments): FlagValue[] =>
  (args.givenFlags ?? []).flatMap(({ name, text }) => {
    if (name === 'set') return readSetArgument(text);
    const path = findShortName(name) === undefined ? otherInputFlags[name]?.path : name;
    return path !== undefined && name in args ? { flag: `--${name}`, path, text } : [];
  });

/** The flag that sets any input. */
export const setFlag = {
  set: {
    type: 'string',
    array: true,
    group: 'Profile',
    describe:
      'Set a profile key or a native setting such as max.poll.records, as KEY=VALUE. `dedup-planner explain WORD` finds a key. Repeatable.',
    brief: 'Set any profile key or native setting',
    example: 'outbox.payload=2kB',
  },
} as const satisfies Record<string, Flag>;

/** The flags that read a service's configuration files and table definitions. */
export const fromFlag = {
  from: {
    type: 'string',
    array: true,
    group: 'Profile',
    describe:
      'Read configuration or SQL migrations: a file, directory, glob or database URL. Append #NAME to select a queue. Repeatable.',
    brief: 'Read configuration files or SQL migrations',
    example: 'infra/queue.tf',
    isVerbatim: true,
  },
  table: {
    type: 'string',
    array: true,
    group: 'Profile',
    describe: 'Table to read from SQL migrations or a postgres:// or mysql:// URL. Use outbox=NAME for an outbox.',
    example: 'processed_events',
  },
} as const satisfies Record<string, Flag>;

/** The flags that select a preset, read configuration files or override inputs. */
export const profileFlags = {
  ...fromFlag,
  preset: {
    type: 'string',
    group: 'Profile',
    describe:
      "Start from a built-in preset or your team's file, as `extends` does. `dedup-planner presets` lists them.",
    brief: "Start from a built-in profile or a team's file",
    example: 'payments-ledger',
  },
  ...setFlag,
} as const satisfies Record<string, Flag>;

/** The inputs of `plan`, for a command that compares or checks plans. Its help leaves most of them to that of `plan`. */
export const comparedInputFlags = {
  ...profileFlags,
  ...mapValues(serviceFlags, (flag): TextFlag => ({ ...flag, hidden: true })),
  ...costFlags,
};

/** The flags that control the random sampling of inputs that are given as ranges. */
export const samplingFlags = {
  samples: {
    type: 'string',
    group: 'Ranges',
    describe: 'The number of samples drawn for inputs given as ranges, such as 0.02%..0.2%.',
    example: '100000',
    defaultDescription: '10000',
  },
  seed: {
    type: 'string',
    group: 'Ranges',
    describe: 'Random seed. The same seed gives the same output on every machine.',
    example: '42',
    defaultDescription: '1',
  },
} as const satisfies Record<string, Flag>;

/** The flags that check a plan against budgets or a baseline. */
export const budgetFlags = {
  budget: {
    type: 'string',
    array: true,
    group: 'Budgets',
    describe: `A limit on ${headlineIds.join(', ')} or any metric. bill is the monthly bill, and cost is the part that deduplication adds. Exits with 1 if it is not met. Repeatable.`,
    example: 'size <= 50 GB',
  },
  budgets: {
    type: 'string',
    group: 'Budgets',
    describe:
      'A file with a list of budgets in YAML or JSON, as under `budgets:` in a profile. To limit growth against --baseline, write `- {expression: size, baseline: +10%}`.',
    example: 'budgets.yaml',
  },
  baseline: {
    type: 'string',
    group: 'Budgets',
    describe:
      'Exit with 1 if messages are less safe than in this plan, or a budget with a `baseline` fails: a git revision, a directory with the same profile paths, a profile, preset:NAME or a saved JSON plan. REVISION:PATH names a directory or file in a revision.',
    brief: 'Fail if messages are less safe than in this plan',
    example: 'origin/main',
  },
} as const satisfies Record<string, Flag>;

/** `--fail-on` for a command that has findings but no budgets. */
export const failOnFlag = {
  'fail-on': {
    type: 'string',
    group: 'Output',
    describe: 'Exit with 1 when the plan has a finding of this level or above.',
    example: 'failure',
    defaultDescription: 'never',
    choices: findingThresholds,
  },
} as const satisfies Record<string, Flag>;

/** `--fail-on` for a command that also has budgets and a baseline. */
export const gateFlag = {
  'fail-on': {
    type: 'string',
    group: 'Output',
    describe:
      'Exit with 1 on a finding or failed budget of this level or above. With budget, only a failed budget counts, and a regression against --baseline does not.',
    example: 'failure',
    defaultDescription: 'failed budgets and regressions',
    choices: failOnLevels,
  },
} as const satisfies Record<string, Flag>;

const colorChoices = ['auto', 'always', 'never'] as const;

export type ColorChoice = (typeof colorChoices)[number];

const outputFlag = {
  output: {
    type: 'string',
    group: 'Output',
    describe:
      'Write to this file instead of standard output. Its extension selects the format, unless you set --format or write FORMAT=FILE.',
    brief: 'Write a file; its extension selects the format',
    example: 'plan.md',
  },
} as const satisfies Record<string, Flag>;

/** `--force`, which allows overwriting a file that dedup-planner did not write or that was edited since. */
export const forceFlag = {
  force: {
    type: 'boolean',
    group: 'Output',
    describe: 'Overwrite a file even if you edited it, or it is not this kind of report.',
  },
} as const satisfies Record<string, Flag>;

/** `--force` for a command that writes a file only on request. */
const overwriteFlag = {
  force: {
    ...forceFlag.force,
    needs: { text: 'a report to write', isMet: ({ output, directory }) => (output ?? directory) !== undefined },
    isHarmless: true,
  },
} as const satisfies Record<string, Flag>;

const layoutFlags = {
  color: {
    type: 'string',
    group: 'Output',
    describe: 'When to use colors; auto uses them on a terminal.',
    example: 'never',
    defaultDescription: 'auto',
    choices: colorChoices,
    isHarmless: true,
  },
  width: {
    type: 'string',
    group: 'Output',
    describe: 'Text width in columns, at least 40 (default: the terminal width, or 80).',
    example: '100',
    isHarmless: true,
  },
} as const satisfies Record<string, Flag>;

/** The output flags of a command that writes one report. `kind` determines the choices of `--format`. */
export function reportFlags(kind: DocumentKind) {
  return { ...formatFlag(kind), ...outputFlag, ...overwriteFlag, ...layoutFlags };
}

/** Like `reportFlags`, but `--output` is repeatable, and its files are written in addition to standard output. */
export function multiReportFlags(kind: DocumentKind) {
  const output = {
    type: 'string',
    array: true,
    group: 'Output',
    describe: 'Also write a report to a file, as FORMAT=FILE or a FILE whose extension selects the format. Repeatable.',
    example: 'junit=report.xml',
  } as const satisfies Flag;
  return { ...formatFlag(kind), output, ...overwriteFlag, ...layoutFlags };
}

/** `--full`, which prints the long report instead of the one-screen summary. */
export const fullFlag = {
  full: {
    type: 'boolean',
    group: 'Output',
    describe: 'Print the summary, then reasons, alternatives, delays, load, all findings and inputs.',
    brief: 'Add reasons, alternatives and all findings',
    isHarmless: true,
  },
} as const satisfies Record<string, Flag>;

/** The output flags of a command that has only one format. */
export const outputFlags = {
  output: {
    type: 'string',
    group: 'Output',
    describe: 'Write to this file instead of standard output.',
    example: 'dedup.sql',
  },
  ...overwriteFlag,
} as const satisfies Record<string, Flag>;

function formatFlag(kind: DocumentKind) {
  const choices = listFormatNames(kind);
  const purposes = choices.map((name) => `${name} ${formats[name]?.purpose ?? ''}`.trim());
  const format = {
    type: 'string',
    group: 'Output',
    describe: `Output format: ${purposes.join(', ')}.`,
    example: choices[1] ?? 'text',
    brief: `One of ${choices.join(', ')}`,
    defaultDescription: choices[0] ?? 'text',
    choices,
    synonyms: Object.fromEntries(
      choices.flatMap((name) =>
        (formats[name]?.extensions ?? [])
          .filter((extension) => extension !== name)
          .map((extension) => [extension, name] as const),
      ),
    ),
  } as const satisfies Flag;
  return { format };
}
