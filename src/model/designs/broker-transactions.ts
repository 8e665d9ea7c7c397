import { offersTransactions } from '../delivery/effects.ts';
import { choice, isFromSystem } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { because, definePractice, explainUnsupportedDesign, sourceIsALog, unless } from './condition.ts';
import { letsThrough } from './coverage.ts';
import { type Design, type DesignContext, describeInbox, type Mechanism, type Rationale, when } from './design.ts';
import { listOffsetReset } from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';
import { dedupTableForResends } from './producing-side.ts';
import { transactionCrossings } from './crossings.ts';

function sourceHasTransactions(context: DesignContext): Condition {
  return {
    id: 'source-has-transactions',
    text: 'The source broker supports transactions.',
    ...unless(
      offersTransactions(context.profile)
        ? undefined
        : explainUnsupportedDesign(context, 'source', 'broker-transactions'),
    ),
  };
}

function readersSkipAborted(context: DesignContext): Condition {
  const condition = definePractice(context, 'practices.readers', ['read-committed'], {
    id: 'readers-read-committed',
    text: 'Every reader of the output uses read_committed.',
    setting: 'isolation.level=read_committed',
  });
  // If the value is only the default of this service's client, it does not tell how other readers of the output are
  // configured, so the condition stays unverified.
  return isFromSystem(context.profile, 'practices.readers') ? { ...condition, holds: undefined } : condition;
}

/**
 * The instruction for committing offsets with the output. A stream processor manages the transactions itself, so its
 * users get other wording.
 */
function describeCommit({ profile }: DesignContext): string {
  if (hasTrait(profile, 'effect', 'commits-on-recovery'))
    return 'Let the sink commit its output in a broker transaction with each checkpoint, which holds the offsets. Give each job a transactional id prefix of its own';
  const ids = profile.inputs.has('practices.streamsGuarantee')
    ? 'The stream processor does that in its exactly-once mode'
    : 'Give each producer a transactional id of its own, and seek to the committed offsets after an abort';
  return `Commit offsets and output in one broker transaction. ${ids}`;
}

function explainTransactions(context: DesignContext, { components = [] }: Design): Rationale {
  const hasKeys = components.includes(dedupTableInStateStore);
  return {
    instructions: `${describeCommit(context)}. Make readers of the output skip aborted records.${hasKeys ? ' Detect resends by their key, in a state store that commits with that transaction.' : ''}`,
    reason: `Offsets and output commit together, without a database. An inbox table could not commit with the output, and would ${describeInbox(context)}.`,
    reasons: [
      'Removes {duplicates.hop2} without a database, because offsets and output commit together.',
      ...when(hasKeys, 'A resend is a new record to the broker; a state store of {narrowCheck.rows} detects it.'),
      'Every reader of the output must use read_committed, and waits for each commit.',
      'An outage longer than {producer.transactionTimeout} aborts open transactions.',
    ],
    uncovered: [...when(!hasKeys, 'Upstream resends.'), 'Writes and calls outside the cluster.'],
  };
}

export const brokerTransactions: Design = {
  id: 'broker-transactions',
  parts: [],
  key: 'brokerTransactions',
  tables: [],
  name: 'broker transactions',
  summary: 'Output records and consumed offsets commit in one broker transaction.',
  passes: letsThrough({ producerRetry: 'none', redelivery: 'none' }),
  uncovered: 'database writes and external calls; readers that use read_uncommitted',
  missedResends: 'upstream and outbox relay resends in the input',
  conditions: memoizeContext((context) => [
    {
      id: 'effect-is-in-the-broker',
      text: 'The effect is a write to the same cluster.',
      ...unless(
        choice(context.profile, 'effect.kind') === 'broker-write' ? undefined : because('effect.kind'),
        explainUnsupportedDesign(context, 'effect', 'broker-transactions'),
      ),
    },
    sourceIsALog(context),
    sourceHasTransactions(context),
    ...listOffsetReset(context, false, 0),
    readersSkipAborted(context),
    definePractice(context, 'practices.transactionalId', ['stable-per-instance'], {
      id: 'one-transactional-id-an-instance',
      text: 'Each instance has its own transactional id, which survives a restart.',
    }),
  ]),
  drawback: () => 'Output waits for each commit, and upstream resends are not removed.',
  explain: explainTransactions,
  crossings: () => transactionCrossings,
};

/** The dedup table in the state store of a stream processor, which commits with the broker transaction. */
export const dedupTableInStateStore: Mechanism = {
  ...dedupTableForResends,
  tables: [],
  otherState: [
    { rows: 'narrowCheck.rows', bytes: 'narrowCheck.bytes', writesPerSecond: 'narrowCheck.writesPerSecond' },
  ],
};
