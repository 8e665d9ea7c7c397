import { reliesOn } from '../designs/choices.ts';
import { choice, chosen, flag, type Profile, quantity } from '../inputs/profile.ts';
import type { Rule } from './rule.ts';

const usesTransactions = (profile: Profile): boolean =>
  choice(profile, 'effect.kind') === 'broker-write' ||
  reliesOn(profile) === 'broker-transactions' ||
  flag(profile, 'producer.transactional') === true;

export const transactionRules: readonly Rule[] = [
  {
    id: 'transaction.one-a-message',
    level: 'warning',
    when: 'Each message uses a separate broker transaction.',
    why: 'Every transaction writes commit markers and coordinator state, which takes tens of milliseconds regardless of its size.',
    check: ({ profile, value }) => {
      if (chosen(profile, 'practices.transactionScope') !== 'message') return undefined;
      const batched = value('position.batchedUpdatesPerSecond') !== undefined;
      return {
        message: `Each message uses a separate transaction, at a peak of {traffic.peakPerSecond}${batched ? '. One transaction per commit interval would need {position.batchedUpdatesPerSecond}' : ''}.`,
        figures: ['traffic.peakPerSecond', ...(batched ? (['position.batchedUpdatesPerSecond'] as const) : [])],
        fix: { 'practices.transactionScope': 'batch' },
        advice: 'Use one transaction per batch. Latency then depends on the batch interval.',
      };
    },
  },
  {
    id: 'transaction.readers-uncommitted',
    level: 'failure',
    when: 'Consumers of transactional output use read_uncommitted.',
    why: 'They read the records of an aborted transaction, and then the same records from its retry.',
    risk: 'aborted-records',
    applies: ({ profile }) => usesTransactions(profile) && chosen(profile, 'practices.readers') === 'read-uncommitted',
    message:
      'Consumers use read_uncommitted, so they apply the records of an aborted transaction, and again those of its retry.',
    inputs: ['practices.readers'],
    fix: { 'practices.readers': 'read-committed' },
    advice:
      'Set isolation.level=read_committed on every consumer of the topic. Some clients default to read_uncommitted.',
  },
  {
    id: 'transaction.shared-id',
    level: 'failure',
    when: 'Several instances share one transactional id.',
    why: 'The instances keep fencing each other, so none makes progress.',
    applies: ({ profile }) => chosen(profile, 'practices.transactionalId') === 'shared',
    message:
      'Several instances share one transactional id and fence each other, which stalls the output of {traffic.perSecond}.',
    figures: ['traffic.perSecond'],
    inputs: ['practices.transactionalId'],
    fix: { 'practices.transactionalId': 'stable-per-instance' },
    advice: 'Give each instance a stable, unique id, such as its StatefulSet ordinal.',
  },
  {
    id: 'transaction.random-id',
    level: 'warning',
    when: 'The transactional id changes at every start.',
    why: 'The previous instance is not fenced, and its open transaction blocks read_committed consumers until it times out.',
    check: ({ profile }) => {
      if (chosen(profile, 'practices.transactionalId') !== 'random-per-start') return undefined;
      const timeout =
        quantity(profile, 'producer.transactionTimeout') === undefined
          ? 'the transaction timeout'
          : '{producer.transactionTimeout}';
      return {
        message: `The transactional id changes at every start, so the previous instance is not fenced. Its open transaction blocks read_committed consumers for up to ${timeout}.`,
        inputs: ['practices.transactionalId'],
        fix: { 'practices.transactionalId': 'stable-per-instance' },
        advice: 'Give each instance an id that is stable across restarts.',
      };
    },
  },
  {
    id: 'transaction.effect-outside',
    level: 'failure',
    when: 'The design relies on broker transactions for a side effect outside the broker.',
    why: 'Aborting a broker transaction does not undo database writes or API calls. It only adds commit latency.',
    applies: ({ profile }) =>
      reliesOn(profile) === 'broker-transactions' && choice(profile, 'effect.kind') !== 'broker-write',
    message:
      'Broker transactions do not cover side effects outside the broker, so {duplicates.hop2} are still applied twice.',
    figures: ['duplicates.hop2'],
    advice: 'Store the offset or dedup key in the business transaction, or send an idempotency key to the provider.',
  },
];
