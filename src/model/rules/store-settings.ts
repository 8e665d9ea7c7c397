import { publishesOnly } from '../delivery/relay.ts';
import { readOptionalChoice, flag, nameOf, quantity, subjectOf } from '../inputs/profile.ts';
import { hasFixedEviction, isReplaced } from '../stores/product.ts';
import { ifKeysExpendable, ifOnlyCached, ifRelayResendsRemoved, ifRemoved, writesToMemory } from './harmless.ts';
import type { SettingsRule } from './rule.ts';

export const storeSettingsRules: readonly SettingsRule[] = [
  {
    id: 'outbox.slot-dropped-on-stop',
    level: 'failure',
    when: 'A connector drops its replication slot when it stops.',
    why: 'Changes made while the connector is stopped are silently skipped.',
    risk: 'connector-restart',
    applies: ({ profile }) => flag(profile, 'outbox.slotDrop') === true,
    message:
      '{subject outbox.slotDrop} drops the replication slot whenever the connector stops. Changes made before it restarts are never published.',
    inputs: ['outbox.slotDrop'],
    fix: { 'outbox.slotDrop': false },
    advice: 'Keep the slot, and drop it manually when you retire the connector.',
  },
  {
    id: 'outbox.exactly-once-not-required',
    level: 'warning',
    when: 'A connector sets exactly.once.support to requested.',
    why: 'Kafka Connect does not check that the worker and connector support exactly-once delivery.',
    risk: 'stored-twice',
    harmless: ifRelayResendsRemoved,
    applies: ({ profile }) => readOptionalChoice(profile, 'outbox.connectorExactlyOnce') === 'requested',
    message:
      '{subject outbox.connectorExactlyOnce} is requested, so the connector also starts without exactly-once delivery.',
    inputs: ['outbox.connectorExactlyOnce'],
    advice: 'Set it to required, so that an unsupported configuration fails at startup.',
  },
  {
    id: 'outbox.worker-without-exactly-once',
    level: 'failure',
    when: 'Exactly-once source support is not enabled on the Kafka Connect workers.',
    why: 'A connector that requires it fails to start. Other connectors republish records since their last offset flush after a crash.',
    harmless: (context) =>
      readOptionalChoice(context.profile, 'outbox.connectorExactlyOnce') === 'required'
        ? undefined
        : ifRelayResendsRemoved(context),
    check: ({ profile }) => {
      const worker = readOptionalChoice(profile, 'outbox.workerExactlyOnce');
      const connector = readOptionalChoice(profile, 'outbox.connectorExactlyOnce');
      if (worker === undefined || worker === 'enabled' || connector === 'requested') return undefined;
      return connector === 'required'
        ? {
            message: `${subjectOf(profile, 'outbox.connectorExactlyOnce')} requires exactly-once delivery, but worker support is ${worker} (${nameOf(profile, 'outbox.workerExactlyOnce')}).`,
            inputs: ['outbox.workerExactlyOnce', 'outbox.connectorExactlyOnce'],
            advice:
              'Set exactly.once.source.support on every worker: first to preparing, then to enabled, with a rolling restart each time.',
          }
        : {
            message: `${subjectOf(profile, 'outbox.workerExactlyOnce')} is ${worker}, so connectors deliver at least once.`,
            inputs: ['outbox.workerExactlyOnce'],
            advice: 'Enable it on every worker, or deduplicate by event id at the consumers.',
          };
    },
  },
  {
    id: 'outbox.transaction-boundary',
    level: 'warning',
    when: 'A Debezium connector sets a transaction boundary other than poll.',
    why: 'Debezium supports exactly-once delivery only with poll.',
    risk: 'stored-twice',
    harmless: ifRelayResendsRemoved,
    check: ({ profile }) => {
      const boundary = readOptionalChoice(profile, 'outbox.transactionBoundary');
      return boundary !== undefined && boundary !== 'poll'
        ? {
            message: `${subjectOf(profile, 'outbox.transactionBoundary')} is ${boundary}, but exactly-once delivery requires poll.`,
            inputs: ['outbox.transactionBoundary'],
            advice: 'Set it to poll, or remove the setting.',
          }
        : undefined;
    },
  },
  {
    id: 'outbox.snapshot-always',
    level: 'warning',
    when: 'A connector takes a snapshot at every start.',
    why: 'Each restart republishes every row.',
    risk: 'stored-twice',
    harmless: ifRemoved('outboxRelay', ({ profile }) =>
      publishesOnly(profile) ? Infinity : (quantity(profile, 'outbox.rowRetention') ?? Infinity),
    ),
    applies: ({ profile }) => profile.inputs.get('outbox.snapshot')?.value === 'always',
    message: '{subject outbox.snapshot} is always, so each restart republishes the whole table.',
    inputs: ['outbox.snapshot'],
    advice: 'Use snapshot.mode=initial, and trigger later snapshots with a signal.',
  },
  {
    id: 'inbox.idle-transaction-never-ends',
    level: 'warning',
    needsConsumer: true,
    when: 'The database has no timeout for idle transactions.',
    why: "A hung consumer keeps its row locks, which blocks the partition's next owner and prevents vacuum from removing dead rows.",
    applies: ({ profile }) => quantity(profile, 'inbox.idleTransactionTimeout') === 0,
    message:
      "{subject inbox.idleTransactionTimeout} is off, so a hung consumer's transaction can block its replacement indefinitely.",
    inputs: ['inbox.idleTransactionTimeout'],
    advice: 'Set the timeout to about a minute, and above the longest pause between two statements.',
  },
  {
    id: 'inbox.autovacuum-off',
    level: 'failure',
    needsConsumer: true,
    when: 'Autovacuum is disabled.',
    why: 'Dead rows accumulate, so tables keep growing and lookups slow down.',
    applies: ({ profile }) => flag(profile, 'inbox.autovacuum') === false,
    message: '{subject inbox.autovacuum} is off, so deleted rows remain in the table and its indexes.',
    inputs: ['inbox.autovacuum'],
    advice: 'Enable autovacuum, and lower its scale factor on tables with many deletes.',
  },
  {
    id: 'inbox.keys-lost-in-a-crash',
    level: 'warning',
    when: 'The dedup store has no append-only file, or never calls fsync on it.',
    why: 'A crash loses the newest keys, so their duplicates are applied.',
    risk: 'store-crash',
    harmless: ifKeysExpendable,
    check: ({ profile }) => {
      const isOff = flag(profile, 'inbox.appendOnly') === false;
      if (!isOff && readOptionalChoice(profile, 'inbox.fsync') !== 'no') return undefined;
      if (isReplaced(profile, 'keys-are-persisted')) return undefined;
      const lost = writesToMemory(profile)
        ? 'writes whose messages are already acknowledged'
        : 'recent keys and their duplicates are applied';
      const path = isOff ? 'inbox.appendOnly' : 'inbox.fsync';
      return {
        message: `${subjectOf(profile, path)} is no, so a crash can lose ${publishesOnly(profile) ? 'events that are not published yet' : lost}.`,
        inputs: [path],
        fix: { 'inbox.appendOnly': true, 'inbox.fsync': 'everysec' },
        advice:
          'Enable appendonly, with appendfsync always or everysec (which can lose about a second of writes). If a hosted service lacks these settings, name that product in place of redis.',
      };
    },
  },
  {
    id: 'inbox.evicts-keys',
    level: 'failure',
    when: 'The dedup store evicts keys when its memory is full.',
    why: 'Duplicates of evicted keys are silently missed.',
    risk: 'eviction',
    harmless: (context) => ifKeysExpendable(context) ?? ifOnlyCached(context),
    check: ({ profile, value }) => {
      const policy = profile.inputs.get('inbox.eviction')?.value;
      const fits =
        !publishesOnly(profile) && value?.('memory.fits') !== undefined && value('window.byEviction') === undefined;
      const outcome = fits
        ? 'the keys fit in {inbox.memory}, but the window is covered only if nothing else fills the server'
        : `under memory pressure ${publishesOnly(profile) ? 'unpublished events can be evicted' : 'keys are evicted early, and their duplicates are applied'}`;
      return typeof policy === 'string' && policy !== 'noeviction'
        ? {
            ...(fits && { level: 'warning' }),
            message: `${subjectOf(profile, 'inbox.eviction')} is ${policy}: ${outcome}.`,
            inputs: ['inbox.eviction'],
            ...(hasFixedEviction(profile)
              ? { advice: 'A serverless cache has a fixed policy. Keep it below its storage limit, or use nodes.' }
              : {
                  fix: { 'inbox.eviction': 'noeviction' },
                  advice: 'Use a dedicated server with noeviction and enough memory for the dedup window.',
                }),
          }
        : undefined;
    },
  },
];
