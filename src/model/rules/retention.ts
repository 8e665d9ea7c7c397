import { makesInfeasible } from '../capacity/check.ts';
import { listOverruns } from '../capacity/deadlines.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { readOptionalChoice, flag, isStated, quantity } from '../inputs/profile.ts';
import { hasTable } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { nameSetting } from '../inputs/setting-names.ts';
import { accepts } from './accept-entries.ts';
import { ifTolerated } from './harmless.ts';
import { reportCheck } from './report-check.ts';
import { includeIfKnown, type RuleResult, type Rule, type RuleContext } from './rule.ts';
import { findQuotedFact } from '../inputs/system.ts';

/** A false positive rate that is more than this many times the expected one is not due to chance. */
const falsePositiveFactor = 3;

const stuckClaimNote = 'If a consumer crashes during processing, every retry is rejected and the message is lost.';

/**
 * Reports that retries end before a crashed consumer's claim expires, in the case where the claim cannot be shorter
 * because the handler needs that long. The advice is therefore to allow more deliveries.
 */
function reportFewRetries(context: RuleContext): RuleResult | undefined {
  const { profile, value } = context;
  // If the handler also overruns a timeout, the fix for that changes both the retries and the claim expiry, so this
  // finding is omitted. It is kept if the profile accepts the overrun, because that fix will then not be applied.
  if (listOverruns(context).some((deadline) => makesInfeasible(context, deadline) && !accepts(profile, deadline.rule)))
    return undefined;
  const interval = (value('claim.lastRetry') ?? 0) / ((quantity(profile, 'source.deliveries') ?? 1) - 1);
  // Enough deliveries to span twice the claim expiry, rounded up to a multiple of 5.
  const deliveries = 5 * Math.ceil((1 + (2 * (value('claim.expiry') ?? 0)) / interval) / 5);
  const canRaise = Number.isFinite(deliveries + interval) && flag(profile, 'source.pushes') !== true;
  return {
    message: `Retries end after {claim.lastRetry}, but a dedup key must stay claimed for {claim.expiry} to outlast the handler. ${stuckClaimNote}`,
    figures: ['claim.lastRetry'],
    ...(canRaise && { fix: { 'source.deliveries': deliveries } }),
    advice: canRaise
      ? `Set ${nameSetting(profile, 'source.deliveries')} to ${deliveries}.`
      : 'Put the message on your own job queue, and retry it there for longer.',
  };
}

export const retentionRules: readonly Rule[] = [
  {
    id: 'claim.outlives-redelivery',
    level: 'failure',
    needsConsumer: true,
    when: "A crashed consumer's in-progress claim outlasts all redeliveries.",
    why: 'Every redelivery is rejected as already in progress, so the message is never processed.',
    risk: 'stuck-claim',
    check: (context) => {
      const { profile, value } = context;
      if ((value('claim.expiry') ?? 0) < (value('claim.lastRetry') ?? Infinity)) return undefined;
      if (!profile.inputs.has('inbox.claim.expiry') && !hasTable(context.choice().selected, 'claims')) return undefined;
      const neededExpiry = evaluateWith(profile, { 'inbox.claim.expiry': undefined }).value('claim.expiry');
      if (value('claim.expiry') === neededExpiry) return reportFewRetries(context);
      return {
        message: `An in-progress claim lasts {claim.expiry}, but the last retry comes {claim.lastRetry} after the first delivery. ${stuckClaimNote}`,
        figures: ['claim.lastRetry'],
        advice:
          'Set the claim expiry between the longest processing time and {claim.lastRetry}, raise the delivery limit, or write the key in the business transaction.',
      };
    },
  },
  {
    id: 'inbox.key-without-handler',
    level: 'failure',
    needsConsumer: true,
    when: 'Several handlers share an inbox table whose unique key does not identify the handler.',
    why: 'Once one handler records a message, the others skip it as a duplicate.',
    risk: 'shared-keys',
    applies: ({ value }) => (value('inbox.lostHandlings') ?? 0) > 0,
    message:
      'The {workload.handlers} handlers share one unique key ({inbox.uniqueColumns}), so {inbox.lostHandlings} are wrongly skipped as duplicates.',
    figures: ['inbox.lostHandlings'],
    advice: 'Add the handler or consumer group to the unique key, or use one table per handler.',
  },
  {
    id: 'inbox.refuses-writes',
    level: 'failure',
    needsConsumer: true,
    concerns: 'window',
    when: 'A store without eviction runs out of memory before keys start to expire.',
    why: 'The store rejects new keys, so the consumer either fails or processes messages without recording them.',
    applies: ({ value }) => (value('memory.refusedShare') ?? 0) > 0,
    message:
      'The memory limit of {inbox.memory} is reached after {memory.fits}, short of the dedup window of {window.requested}. Without eviction, {memory.refusedShare} of writes fail.',
    figures: ['memory.fits', 'memory.refusedShare'],
    advice: 'Provide more than {memory.bytes} of memory, shorten the window, or use shorter keys.',
  },
  {
    id: 'window.eviction-first',
    level: 'warning',
    needsConsumer: true,
    concerns: 'window',
    when: 'The store evicts keys before the dedup window ends.',
    why: 'Duplicates of evicted keys are silently missed.',
    applies: ({ value }) => value('window.byEviction') !== undefined,
    message:
      'Eviction shortens the dedup window of {window.requested}. With {inbox.memory}, keys are retained for {memory.evictsAfter} on average, and reliably for only {window.byEviction}.',
    figures: ['window.byEviction', 'memory.evictsAfter', 'window.requested'],
    inputs: ['inbox.eviction', 'inbox.memory'],
    advice: 'Add memory, shorten the window, or use a server that rejects writes when it is full.',
  },
  {
    id: 'inbox.generation-period-unknown',
    level: 'info',
    needsConsumer: true,
    when: 'Filters or sets are rotated, but the rotation period is not set.',
    why: 'Two filters retain keys for 12 to 24 h if rotated every 12 h, but for 24 to 48 h if rotated every 24 h.',
    applies: ({ profile, value }) =>
      quantity(profile, 'inbox.generations') !== undefined &&
      quantity(profile, 'inbox.generationPeriod') === undefined &&
      value('window.byGenerations') !== undefined,
    message:
      'The rotation period of the {inbox.generations} generations is not set. The plan assumes {memory.period}, which guarantees a dedup window of {window.byGenerations}.',
    figures: ['memory.period', 'window.byGenerations'],
    advice: 'Set inbox.generationPeriod to the time between rotations.',
  },
  {
    id: 'bloom.more-false-positives',
    level: 'warning',
    needsConsumer: true,
    when: `A filter's observed false positive rate is more than ${falsePositiveFactor} times the expected rate.`,
    risk: 'false-positives',
    applies: ({ value }) => (value('observed.falsePositiveRatio') ?? 0) > falsePositiveFactor,
    message:
      'The filter reported {observed.falsePositives} of {observed.unique} as duplicates although they were new. That is {observed.falsePositiveRatio} times the expected false positive rate.',
    figures: ['observed.falsePositiveRatio'],
    advice: 'Check that the filter is within its capacity and that its hash functions are independent.',
  },
  reportCheck({
    id: 'broker.dedup-ceiling',
    level: 'failure',
    when: "Peak throughput exceeds the broker's limit with deduplication enabled.",
    why: 'The broker throttles sends, and retries that outlast its dedup window can be stored twice.',
    describe: (_excess, context) => {
      const { profile } = context;
      const { producer, source } = profile.systems ?? {};
      const limitWithoutDedup = findQuotedFact(producer, 'without-dedup') ?? findQuotedFact(source, 'without-dedup');
      const ceilings = [
        includeIfKnown(context, 'broker.ceiling', '{broker.ceiling} at the current batch size'),
        quantity(profile, 'producer.batchedCeiling') === undefined ? '' : '{producer.batchedCeiling} in full batches',
        quantity(profile, 'producer.byteCeiling') === undefined ? '' : '{producer.byteCeiling}',
      ].filter((text) => text !== '');
      return {
        message: `The peak of {traffic.peakPerSecond} exceeds the broker's limit with deduplication: ${ceilings.join(', ')}.${limitWithoutDedup === undefined ? '' : ` ${limitWithoutDedup.text}`}`,
        figures: ['traffic.peakPerSecond', 'broker.load'],
        advice:
          'Send in batches (producer.sendBatch), use the high-throughput mode of a FIFO queue (source.groupThroughput), shard across queues by business key, or deduplicate at the consumer instead.',
      };
    },
  }),
  {
    id: 'effect.block-window-too-short',
    level: 'warning',
    needsConsumer: true,
    when: "An insert can be retried after the target store's insert dedup window ends. It is a note unless the profile describes that window.",
    why: 'The store accepts the late retry and writes its rows twice.',
    risk: 'repeated-batch',
    check: ({ profile, value }) => {
      const dedupWindow = value('effect.dedupWindow');
      const required = value('window.required');
      const isRebatched = readOptionalChoice(profile, 'effect.tokenOf') === 'redelivered-batch';
      const isReliedOn = (['effect.dedupTime', 'effect.dedupBlocks', 'effect.tokenOf'] as const).some((path) =>
        isStated(profile, path),
      );
      return !isRebatched && dedupWindow !== undefined && required !== undefined && required > dedupWindow
        ? {
            ...((!isReliedOn || toleratesDuplicates(profile)) && { level: 'info' }),
            message:
              'The store deduplicates inserts for {effect.dedupWindow}, but a duplicate can arrive {window.required} later. Its rows would be written twice.',
            figures: ['effect.dedupWindow', 'window.required'],
            advice: 'Write larger batches, enlarge the insert dedup window, or deduplicate rows by key.',
          }
        : undefined;
    },
  },
  {
    id: 'effect.token-of-another-batch',
    level: 'failure',
    needsConsumer: true,
    when: 'The insert dedup token depends on batch boundaries that change on redelivery.',
    why: 'Redelivered messages form a different batch with a new token.',
    risk: 'repeated-batch',
    harmless: ifTolerated,
    check: (context) =>
      readOptionalChoice(context.profile, 'effect.tokenOf') === 'redelivered-batch'
        ? {
            message: `Redelivered messages form a batch with a new dedup token, so their rows are written again after a lost response${includeIfKnown(context, 'effect.repeatedByLostAnswer', ' (up to {effect.repeatedByLostAnswer} if the batch contains a poison message)')}.`,
            figures: context.value('effect.repeatedByLostAnswer') === undefined ? [] : ['effect.repeatedByLostAnswer'],
            fix: { 'effect.tokenOf': 'held-batch' },
            advice: 'Retry the identical batch until it is acknowledged, or build batches from fixed offset ranges.',
          }
        : undefined,
  },
  {
    id: 'effect.repeats-until-later',
    level: 'info',
    needsConsumer: true,
    when: 'The target store removes duplicate rows only after they have been written.',
    why: 'Until then, duplicates use disk space and queries count them twice.',
    check: (context) => {
      const moment = readOptionalChoice(context.profile, 'effect.repeatsGo');
      if (moment === undefined || moment === 'at-write') return undefined;
      const rows = context.value('observed.rowsStored') === undefined ? 'effect.rowsPerDay' : 'observed.rowsStored';
      return context.value(rows) === undefined
        ? undefined
        : {
            message: `Duplicate rows are removed ${moment === 'at-merge' ? 'by background merges, at an unspecified time and only within a partition' : 'only at query time'}. Until then the store holds {${rows}}, and queries see duplicates unless they deduplicate by key.`,
            figures: [rows],
            advice: 'Size the disk for all deliveries, and deduplicate by key in every query.',
          };
    },
  },
];
