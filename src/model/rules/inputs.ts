import { quoteForShell } from '../../errors/shell-word.ts';
import { isQueue } from '../delivery/deliveries.ts';
import { isSourceUnknown } from '../designs/condition.ts';
import { namesProvider } from '../designs/provider-key.ts';
import { causeFigures } from '../evaluation/causes.ts';
import { commonFigures } from '../evaluation/common-figures.ts';
import { findAmbiguity } from '../inputs/ambiguity.ts';
import { isInputPath } from '../inputs/ids.ts';
import {
  choice,
  findConfigured,
  flag,
  isDefault,
  isStated,
  quantity,
  type Profile,
  type ResolvedInput,
} from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { MissingInput } from '../results/plan.ts';
import { findWindowInput } from '../tables/measured-window.ts';
import { keepsKeysForever } from '../tables/uncleaned.ts';
import type { RuleResult, Rule, RuleContext } from './rule.ts';
import { unreadRule } from './unread-settings.ts';

/** Two values for the same rate disagree if they differ by more than this fraction. */
const rateTolerance = 0.1;

const listOtherRates = (profile: Profile): readonly number[] => {
  const value = profile.inputs.get('workload.alsoStatedAs')?.value;
  return typeof value === 'object' ? value.filter((item) => typeof item === 'number') : [];
};

const differs = (a: number, b: number): boolean => Math.abs(a - b) > rateTolerance * Math.max(a, b);

/** The most items that a message lists. The JSON document has all of them. */
const maxListedItems = 4;

const labelOf = (figure: string): string => commonFigures[figure]?.label ?? figure;

const joinItems = (words: readonly string[]): string =>
  [
    ...words.slice(0, maxListedItems),
    ...(words.length > maxListedItems ? [`${words.length - maxListedItems} more`] : []),
  ].join(', ');

const describeMissingInput = ({ input, readOff }: MissingInput): string => `${input} (${readOff})`;

/** If observed and estimated duplicates differ by more than this factor, a cause is missing or has the wrong rate. */
const unexplainedFactor = 3;

/** The id of the metric of the largest cause of duplicates, by its mean rate (0) or its worst-case rate (1). */
const findLargestCause = ({ read }: RuleContext, caseIndex: 0 | 1): string | undefined =>
  causeFigures
    .map((ids) => ids[caseIndex])
    .filter((id) => read(id) > 0)
    .toSorted((one, other) => Math.sign(read(other) - read(one)) || 0)[0];

function describeDeciding(missing: RuleContext['missing']): string {
  const deciding = missing.filter(({ decides }) => decides).map(({ label }) => label);
  return deciding.length === 0
    ? 'the recommendation does not depend on them'
    : `the recommendation depends on: ${joinItems(deciding)}`;
}

const nameCause = (id: string): string => labelOf(id).replace(/, worst$/, '');

const atLeastOnceNote = 'An at-least-once broker can also redeliver acknowledged messages, which no setting prevents.';

/**
 * Reports that every instance seems to receive every message. Retries and crashes repeat only some messages, so they do
 * not explain as many deliveries per message as there are instances.
 */
function describeFanOut({ profile, read }: RuleContext): RuleResult | undefined {
  const deliveries = 1 + read('observed.shareOfUnique');
  const instances = quantity(profile, 'consumer.instances') ?? Math.round(deliveries);
  if (instances < 2 || !(Math.abs(deliveries - instances) <= 0.05) || flag(profile, 'source.pushes') === true)
    return undefined;
  const group = isQueue(profile) ? 'queue or subscription' : 'consumer group';
  return {
    message: `Each message is delivered ${instances} times, which adds {observed.duplicatesPerDay}. Probably ${instances} instances each read every message, because they do not share one ${group}.`,
    figures: ['observed.duplicatesPerDay'],
    advice: `Give all instances the same ${group}, with a name that does not change at a restart. If they already share one, look for a second publisher.`,
  };
}

/**
 * Explains why more duplicates were observed than estimated: by the worst case of a known cause if possible, or else by
 * the causes whose rate is not set.
 */
function attributeExcess(context: RuleContext, observed: number): RuleResult {
  const { profile, read, missing } = context;
  const lead = 'The observed duplicate rate is {observed.duplicatesPerDay}';
  const worst = findLargestCause(context, 1);
  if (worst !== undefined && read('duplicates.worst') * (1 + rateTolerance) >= observed) {
    return {
      level: 'info',
      message: `${lead}. One cause can explain it in its worst case: ${nameCause(worst)}, with up to {${worst}}.`,
      related: ['observed.duplicatesPerDay', worst],
      advice: 'Correct that cause first, then count again.',
    };
  }
  if (worst !== undefined && read(worst) * unexplainedFactor >= observed) {
    return {
      level: 'info',
      message: `${lead}. The leading cause explains up to {${worst}} of it: ${nameCause(worst)}.`,
      related: ['observed.duplicatesPerDay', worst],
      advice: 'Correct that cause first, then count again.',
    };
  }
  const missingRates = missing.filter(({ changes: [figure] }) => causeFigures.some(([mean]) => mean === figure));
  if (
    isStated(profile, 'producer.idempotent') &&
    flag(profile, 'producer.idempotent') === false &&
    Number.isNaN(read('duplicates.producerRetry'))
  ) {
    return {
      level: 'info',
      message: `${lead}. With idempotence off, producer retries can explain all of it.`,
      figures: ['observed.duplicatesPerDay'],
      advice: 'Correct that cause first, then count again.',
    };
  }
  const fanOut = describeFanOut(context);
  if (fanOut !== undefined) return fanOut;
  const names = [...new Set(missingRates.map(({ changes: [figure = ''] }) => nameCause(figure)))];
  const largest = findLargestCause(context, 0);
  const suspect =
    names.length > 0
      ? `Causes without a rate can explain the rest: ${joinItems(names)}.`
      : `First check ${largest === undefined ? 'a cause whose rate is set to 0' : `${labelOf(largest)} ({${largest}})`}. ${atLeastOnceNote}`;
  return {
    message:
      largest === undefined && names.length > 0
        ? `${lead}, and no known rate explains it. Possible causes include: ${joinItems(names)}.`
        : `${lead}, but the known rates explain ${largest === undefined ? 'none' : '{duplicates.total}'}. ${suspect}`,
    figures: ['observed.duplicatesPerDay', ...(largest === undefined ? [] : (['duplicates.total'] as const))],
    advice: `${traceAdvice}${names.length === 0 ? '' : ` Missing: ${joinItems(missingRates.map(({ input }) => input))}.`}`,
  };
}

const traceAdvice =
  'Trace a few observed duplicates to the producer or consumer side, then correct the rate of that cause.';

/** Reports a stated drain rate that is higher than the handlers can process. */
function checkDrainRate({ profile, value }: RuleContext): RuleResult | undefined {
  const drain = quantity(profile, 'consumer.drainRate');
  const capacity = value('consumer.capacity');
  return drain !== undefined && capacity !== undefined && drain > capacity * (1 + rateTolerance)
    ? {
        message:
          'The drain rate of {consumer.drainRate} exceeds the capacity of {consumer.capacity} implied by the handler count and processing time.',
        figures: ['consumer.capacity'],
        advice: 'Measure the drain rate after a pause, or correct the handler count or processing time.',
      }
    : undefined;
}

/** Reports a stated maximum delay that is shorter than the other inputs imply. */
function checkStatedDelays({ profile, value }: RuleContext): RuleResult | undefined {
  const shortDelayId = (['redelivery', 'deadLetter'] as const).find(
    (id) => (value(`horizon.${id}`) ?? 0) > (quantity(profile, `horizons.${id}`) ?? Infinity),
  );
  if (shortDelayId === undefined) return undefined;
  const [name, derivedFrom] =
    shortDelayId === 'redelivery'
      ? ['redelivery', 'the visibility timeout and delivery limit, or the poll interval']
      : ['dead-letter', 'the dead-letter retention'];
  return {
    message: `The maximum ${name} delay is set to {horizons.${shortDelayId}}, but other inputs imply {horizon.${shortDelayId}}. The plan uses the longer one.`,
    figures: [`horizon.${shortDelayId}`],
    advice: `Correct the inputs, or remove horizons.${shortDelayId} to derive it from ${derivedFrom}.`,
  };
}

/** Reports a resend rate above 0 together with a resend delay of `none`, which means that there are no resends. */
const checkResendDelay = ({ profile, value }: RuleContext): RuleResult | undefined =>
  quantity(profile, 'producer.upstreamHorizon') === 0 && (value('duplicates.upstreamResend') ?? 0) > 0
    ? {
        message: 'producer.upstreamHorizon is none, but upstream resends {duplicates.upstreamResend}.',
        figures: ['duplicates.upstreamResend'],
        advice: 'Set it to the longest delay of a resend, or set producer.upstreamRetryRate to 0.',
      }
    : undefined;

/**
 * Reports an `effect.kind` that does not fit the effect's system: an upsert into an append-only store, or a database
 * write to an external provider. Users may call a charge an "insert", but that selects the designs for a database.
 */
function checkEffectKind({ profile }: RuleContext): RuleResult | undefined {
  const system = profile.systems?.effect;
  if (hasTrait(profile, 'effect', 'append-only') && ['absolute', 'versioned'].includes(choice(profile, 'effect.kind')))
    return {
      message: `The effect is stated as an upsert, but ${system?.name} cannot replace a row by its key.`,
      inputs: ['effect.kind'],
      fix: { 'effect.kind': 'append' },
      advice: 'Describe the effect as an insert.',
    };
  if (
    system === undefined ||
    !namesProvider(profile) ||
    !isStated(profile, 'effect.kind') ||
    !['relative', 'append'].includes(choice(profile, 'effect.kind'))
  )
    return undefined;
  return {
    message: `The effect is planned as a write to your own database, but ${system.name} is another service.`,
    inputs: ['effect.kind'],
    fix: { 'effect.kind': 'external-call' },
    advice: 'Describe the effect as a call.',
  };
}

/** The inputs that configuration files can yield even if they do no more than name the broker. */
const brokerNameInputs: ReadonlySet<string> = new Set([
  'source.system',
  'source.kind',
  'practices.sourceRead',
  'practices.unknown',
  'practices.unlimited',
]);

/** Whether an input comes from the definition of a table, or is about the dedup store. It says nothing of the broker. */
const describesStore = ({ inputs }: Profile, { path, origin }: ResolvedInput): boolean =>
  path.startsWith('inbox.') ||
  ['inbox.table.columns', 'outbox.table.columns'].some((columns) => {
    const table = inputs.get(columns)?.origin;
    return table?.kind === 'setting' && origin.kind === 'setting' && table.file === origin.file;
  });

/** Whether the files have settings, but only those of a server that the plan does not use, such as a cache. */
function usesNoSetting(profile: Profile): boolean {
  const { read = 0, source, consumer } = profile.evidence?.scope ?? {};
  const isUsed = (path: string): boolean => findConfigured(profile, path)?.excerpts !== undefined;
  return read > 0 && (source ?? consumer) === undefined && ![...profile.inputs.keys()].some(isUsed);
}

export const inputRules: readonly Rule[] = [
  unreadRule,
  {
    id: 'settings.nothing-read',
    level: 'warning',
    when: 'The configuration files contain no relevant settings, no broker, or only the name of the broker. A table definition counts only if no configuration file is passed with it.',
    why: 'The plan then uses only defaults and your other inputs, and may assume the wrong kind of broker.',
    check: ({ profile }) => {
      const configured = [...profile.inputs.values()].filter(
        ({ path, origin }) => origin.kind === 'setting' && path !== 'practices.unread',
      );
      const configuredPaths = configured.filter((input) => !describesStore(profile, input)).map(({ path }) => path);
      const isEmpty = flag(profile, 'practices.settingsFound') === false || usesNoSetting(profile);
      // If something was not read, the path is right, and `unreadRule` has the advice.
      const isAllRead = !profile.inputs.has('practices.unread');
      const hasTable = configured.some((input) => describesStore(profile, input));
      if (isEmpty && isAllRead && !(hasTable && isSourceUnknown(profile)))
        return {
          message: hasTable
            ? 'No settings of a broker or client were found in the configuration files. Only a table definition comes from them.'
            : 'No relevant settings were found in the configuration files. Nothing in this plan comes from them.',
          inputs: ['practices.settingsFound'],
          advice:
            'Check the path with the settings command. If the service is configured in code, set source.system yourself.',
        };
      if (isSourceUnknown(profile))
        return {
          // Only a note if the files had other content: a user who passes a table definition expects no broker in it.
          level: isEmpty ? 'warning' : 'info',
          message: 'The configuration files name no broker, so the plan assumes a partitioned log.',
          advice: 'Set source.system.',
        };
      const isOnlyNamed =
        configuredPaths.includes('source.system') && configuredPaths.every((path) => brokerNameInputs.has(path));
      // Some brokers retain messages forever and have no default retention, so their default timeout is tested instead.
      const timeout = flag(profile, 'practices.sourceRead') === false ? profile.inputs.get('source.lease') : undefined;
      return isOnlyNamed && (profile.inputs.get('source.retention') ?? timeout)?.origin.kind === 'system'
        ? {
            message: 'The configuration files only name the broker. Its retention and timeouts are assumed defaults.',
            advice: `Set ${profile.inputs.has('source.retention') ? 'source.retention' : 'source.lease'}, or add the files that configure the queue or topic and its consumer.`,
          }
        : undefined;
    },
  },
  {
    id: 'inputs.ambiguous',
    level: 'warning',
    when: 'A number in a profile or link has two likely meanings, such as a retry rate of 0.05 or a peak of 6000.',
    why: 'The plan uses one meaning, and the other differs from it by orders of magnitude.',
    check: ({ profile }) => {
      const found = [...profile.inputs.values()].flatMap(({ path, written, origin }) => {
        // The library documents the unit of a bare number, and `observe` wrote what it counted.
        const isTyped = origin.kind === 'flag' || (origin.kind === 'file' && origin.counted === undefined);
        const ambiguity = isTyped ? findAmbiguity(path, written) : undefined;
        return ambiguity === undefined ? [] : { path, written, ...ambiguity };
      });
      if (found.length === 0) return undefined;
      return {
        message: found
          .map(
            ({ path, written, asRead }) => `The value ${written} of ${path} is ambiguous, and was read as ${asRead}.`,
          )
          .join(' '),
        inputs: found.map(({ path }) => path).filter(isInputPath),
        advice: `Write ${found.map(({ asRead, other }) => `${other} or ${asRead}`).join(', and ')}.`,
      };
    },
  },
  {
    id: 'inputs.missing',
    level: 'info',
    when: 'An input needed to estimate duplicates or storage is missing.',
    why: 'A missing input is unknown, not zero, so totals that omit it are lower bounds.',
    check: ({ profile, value, missing, trials }) => {
      // Skip missing maximum delays (`horizons.*`): they affect the window and not the totals, and have their own
      // rules.
      const unsetInputs = missing.filter(({ input }) => !input.startsWith('horizons.'));
      if (unsetInputs.length === 0) return undefined;
      // The throughput that the row count implies depends on the window, so it is quoted only if that is not a default.
      const quotesImpliedThroughput =
        unsetInputs[0]?.input === 'workload.throughput' &&
        value('inbox.impliedThroughput') !== undefined &&
        !isDefault(profile, 'inbox.window');
      return {
        message: `Missing inputs: ${joinItems(unsetInputs.map(({ label }) => label))}. The estimates omit them${trials ? `, and ${describeDeciding(missing)}` : ''}.`,
        advice: `Set ${unsetInputs.slice(0, maxListedItems).map(describeMissingInput).join('; ')}.${quotesImpliedThroughput ? ' The measured row count implies {inbox.impliedThroughput}.' : ''}`,
      };
    },
  },
  {
    id: 'observed.unexplained',
    level: 'warning',
    when: `Observed duplicates are more than ${unexplainedFactor} times the estimate, or less than a third of it. It is a note if the worst case of a known cause explains them.`,
    why: 'The design may not cover a cause that the profile omits.',
    check: (context) => {
      const observed = context.value('observed.duplicatesPerDay');
      const estimate = context.value('duplicates.total') ?? 0;
      if (
        observed === undefined ||
        (observed <= unexplainedFactor * estimate && observed >= estimate / unexplainedFactor)
      ) {
        return undefined;
      }
      if (observed > estimate) return attributeExcess(context, observed);
      const largest = findLargestCause(context, 0) ?? 'duplicates.total';
      return {
        message: `The observed duplicate rate is {observed.duplicatesPerDay}, but the known rates give {duplicates.total}. Probably overestimated: ${labelOf(largest)} ({${largest}}).`,
        figures: ['observed.duplicatesPerDay', 'duplicates.total'],
        advice: traceAdvice,
      };
    },
  },
  {
    id: 'inputs.disagree',
    level: 'warning',
    when: `Two throughput values differ by more than ${rateTolerance * 100}%, a maximum delay is shorter than other inputs imply, or a provider's API is described as a database.`,
    why: 'Most estimates scale with throughput, so an error in it affects the whole plan.',
    check: (context) => {
      const { profile } = context;
      const throughput = quantity(profile, 'workload.throughput');
      if (throughput === undefined) return checkStatedDelays(context) ?? checkDrainRate(context);
      const others = listOtherRates(profile).filter((rate) => differs(rate, throughput));
      return others.length > 0
        ? {
            message:
              'The throughput values disagree: the plan uses {workload.throughput}, but it is also reported as {workload.alsoStatedAs}.',
            figures: ['traffic.perSecond'],
            advice: 'Count messages at the broker for a day and use that rate. Most estimates scale with it.',
          }
        : (checkEffectKind(context) ??
            checkStatedDelays(context) ??
            checkDrainRate(context) ??
            checkResendDelay(context));
    },
  },
  {
    id: 'inputs.rows-disagree',
    level: 'warning',
    when: 'The measured row count does not match the throughput and dedup window.',
    why: 'The profile does not describe the real table, so the storage estimate is unreliable.',
    check: ({ profile, value }) => {
      // The row count does not reflect `inbox.window` if the measured table is a dedup table, or is never cleaned up.
      if (findWindowInput(profile) !== 'inbox.window' || keepsKeysForever(profile)) return undefined;
      const impliedThroughput = value('inbox.impliedThroughput');
      const throughput = quantity(profile, 'workload.throughput');
      if (impliedThroughput === undefined || throughput === undefined || !differs(impliedThroughput, throughput))
        return undefined;
      const figures = ['inbox.impliedThroughput', 'traffic.perSecond'] as const;
      return impliedThroughput > throughput
        ? {
            message: 'The table holds {inbox.surplusRows} more than a window of {window.requested} needs.',
            figures: [...figures, 'inbox.surplusRows'],
            advice:
              'Delete that backlog in batches. If no row is older than the window, the real throughput is {inbox.impliedThroughput}.',
          }
        : {
            message:
              'The measured row count implies {inbox.impliedThroughput}, but the profile has {workload.throughput}.',
            figures,
            advice: 'Check the throughput, unless the table is still filling or has a shorter window today.',
          };
    },
  },
  {
    id: 'inputs.unknown',
    level: 'info',
    when: 'A setting is unlimited, or its value could not be resolved.',
    why: 'The service overrides the default, so using the default would be wrong.',
    check: ({ profile }) => {
      const value = profile.inputs.get('practices.unknown')?.value;
      const unsetInputs = Array.isArray(value) ? value.map(String).filter((path) => !profile.inputs.has(path)) : [];
      return unsetInputs.length > 0
        ? {
            message: `These inputs are unresolved or unlimited, so the plan omits them: ${unsetInputs.join(', ')}.`,
            inputs: ['practices.unknown'],
            advice: `Look up the value in the running service and pass it with --set ${quoteForShell(`${unsetInputs[0]}=VALUE`)}.`,
          }
        : undefined;
    },
  },
  {
    id: 'inputs.not-used',
    level: 'info',
    when: 'No value of a stated input would change the plan, such as partitions for a queue.',
    why: 'Readers of the profile may assume that the value affects the plan.',
    check: ({ unused = [] }) =>
      unused.length === 0
        ? undefined
        : {
            message: `Ignored inputs: ${unused.map(({ input, reason }) => `${input} (${reason})`).join('; ')}.`,
            inputs: unused.map(({ input }) => input).filter(isInputPath),
            advice: 'Remove these inputs, or set what they depend on.',
          },
  },
];
