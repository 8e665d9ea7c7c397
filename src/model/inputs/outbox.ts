import type { InputDeclaration } from './input.ts';
import { inbox } from './inbox.ts';
import { declaredTable } from './table.ts';
import { memory } from './memory.ts';
import { retention } from './retention.ts';

/** Derives the declaration of an outbox table input from the inbox's, by rewording its label, note and condition. */
function alike<Declaration extends InputDeclaration>(declaration: Declaration): Declaration {
  const { onlyWhen } = declaration;
  return {
    ...declaration,
    label: declaration.label.startsWith('outbox') ? declaration.label : `outbox ${declaration.label}`,
    note: declaration.note.replaceAll('inbox', 'outbox'),
    ...(onlyWhen && { onlyWhen: { ...onlyWhen, path: onlyWhen.path.replace('inbox.', 'outbox.') } }),
  };
}

/**
 * Like `alike`, for an input whose value the planner may choose for the inbox. It never does for the outbox, where the
 * default applies instead, so the part of the note about that choice is removed.
 */
const unchosen = <Declaration extends InputDeclaration>(declaration: Declaration): Declaration => ({
  ...alike(declaration),
  note: alike(declaration).note.replace(/ If it is not set, .*/, ''),
  defaultVaries: false,
});

export const outboxTableInputs = {
  'outbox.store': {
    ...alike(inbox['inbox.store']),
    note: 'The database that holds the outbox, such as postgres or mysql. Its size model estimates the row size.',
  },
  'outbox.rowSize': alike(inbox['inbox.rowSize']),
  'outbox.key.type': alike(inbox['inbox.key.type']),
  'outbox.key.length': alike(inbox['inbox.key.length']),
  'outbox.key.order': alike(inbox['inbox.key.order']),
  'outbox.key.streams': alike(inbox['inbox.key.streams']),
  'outbox.key.jitter': alike(inbox['inbox.key.jitter']),
  'outbox.key.columns': alike(inbox['inbox.key.columns']),
  'outbox.columns': alike(inbox['inbox.columns']),
  'outbox.indexes': alike(inbox['inbox.indexes']),
  'outbox.table.columns': alike(declaredTable['inbox.table.columns']),
  'outbox.table.indexes': alike(declaredTable['inbox.table.indexes']),
  'outbox.table.overrides': alike(declaredTable['inbox.table.overrides']),
  'outbox.table.key': alike(declaredTable['inbox.table.key']),
  'outbox.table.storage': alike(declaredTable['inbox.table.storage']),
  'outbox.table.highestId': alike(declaredTable['inbox.table.highestId']),
  'outbox.messagesPerTransaction': unchosen(inbox['inbox.messagesPerTransaction']),
  'outbox.checkpointInterval': alike(inbox['inbox.checkpointInterval']),
  'outbox.freeDisk': alike(memory['inbox.freeDisk']),
  'outbox.retention.kind': {
    ...unchosen(retention['inbox.retention.kind']),
    choices: [...retention['inbox.retention.kind'].choices, 'none'],
    note: 'How published rows are removed: by batched deletes, by dropping partitions, by a TTL, or not at all.',
  },
  'outbox.retention.partition': unchosen(retention['inbox.retention.partition']),
  'outbox.retention.interval': alike(retention['inbox.retention.interval']),
  'outbox.retention.batch': alike(retention['inbox.retention.batch']),
  'outbox.retention.batchTime': alike(retention['inbox.retention.batchTime']),
  'outbox.retention.batchesPerRun': alike(retention['inbox.retention.batchesPerRun']),
  'outbox.retention.timeBudget': alike(retention['inbox.retention.timeBudget']),
  'outbox.retention.workers': alike(retention['inbox.retention.workers']),
  'outbox.retention.vacuum': alike(retention['inbox.retention.vacuum']),
  'outbox.retention.vacuumScaleFactor': alike(retention['inbox.retention.vacuumScaleFactor']),
  'outbox.retention.vacuumThreshold': alike(retention['inbox.retention.vacuumThreshold']),
} as const satisfies Record<string, InputDeclaration>;

export const outbox = {
  'outbox.restartRate': {
    kind: 'quantity',
    unit: '1/day',
    label: 'outbox restart rate',
    note: 'How often the relay or connector crashes between publishing rows and marking them. Graceful shutdowns cause no duplicates.',
    example: '4/day',
  },
  'outbox.batch': {
    kind: 'quantity',
    unit: 'msg',
    label: 'outbox batch size',
    note: 'Messages that the relay publishes before it marks them.',
    example: '100 msg',
    default: '100 msg',
    positive: true,
    whole: true,
  },
  'outbox.part': {
    kind: 'quantity',
    unit: 'msg',
    label: 'outbox messages per send',
    note: 'Messages per publish request, if a batch takes several requests.',
    example: '50 msg',
    positive: true,
    whole: true,
  },
  'outbox.markedAfter': {
    kind: 'choice',
    choices: ['batch', 'part'],
    label: 'outbox mark timing',
    note: 'Whether the relay marks rows as published after the whole batch or after each request (part).',
    default: 'batch',
  },
  'outbox.mark': {
    kind: 'choice',
    choices: ['update', 'delete'],
    label: 'outbox mark method',
    note: 'Whether a published row is updated and cleaned up later, or deleted immediately. A CDC connector needs neither.',
  },
  'outbox.heapOnlyUpdates': {
    kind: 'switch',
    label: 'outbox HOT updates',
    note: 'Whether marking a row is a heap-only tuple (HOT) update. This requires a fillfactor well below 100 and no change to a column used by an index or its predicate.',
    default: false,
  },
  'outbox.payload': {
    kind: 'quantity',
    unit: 'B/row',
    label: 'outbox payload',
    note: 'Size of the event payload, excluding the key and other columns.',
    example: '600 B',
  },
  'outbox.rowRetention': {
    kind: 'quantity',
    unit: 's',
    label: 'outbox row retention',
    note: 'How long a published row stays in the outbox.',
    example: '1 d',
  },
  'outbox.oldestUnpublished': {
    kind: 'quantity',
    unit: 's',
    label: 'oldest unpublished event',
    note: 'Age of the oldest unpublished event in the outbox.',
    example: '2 s',
  },
  'outbox.restartTime': {
    kind: 'quantity',
    unit: 's',
    label: 'outbox restart time',
    note: 'Usual time from a relay crash until its batch is republished, after a restart or when its claim expires.',
    example: '30 s',
  },
  'outbox.outage': {
    kind: 'quantity',
    unit: 's',
    label: 'longest relay outage',
    note: 'Longest time that the relay or connector may be unable to publish. If it is not set, the dedup table allows for horizons.outage, and at least 1 h.',
    example: '2 h',
    positive: true,
  },
  'outbox.longestTransaction': {
    kind: 'quantity',
    unit: 's',
    label: 'longest outbox database transaction',
    note: 'Duration of the longest transaction in the outbox database, which delays the removal of dead rows. Defaults to effect.longestTransaction.',
    example: '1 h',
  },
  'outbox.relays': {
    kind: 'quantity',
    unit: '1',
    label: 'outbox relays',
    note: 'Number of relays that publish from one outbox.',
    example: '3',
    positive: true,
    whole: true,
  },
  'outbox.claim': {
    kind: 'choice',
    choices: ['single', 'session-lock', 'skip-locked', 'lease', 'permanent-mark', 'none'],
    unsafe: ['permanent-mark', 'none'],
    label: 'outbox claim',
    note: 'How relays coordinate: a single active relay, a session lock, SKIP LOCKED, an expiring lease, a flag that never expires, or not at all.',
  },
  'outbox.claimLease': {
    kind: 'quantity',
    unit: 's',
    label: 'outbox claim timeout',
    note: 'Time after which other relays can take over claimed rows.',
    example: '5 min',
    positive: true,
  },
  'outbox.publishTime': {
    kind: 'quantity',
    unit: 's',
    label: 'outbox publish time',
    note: 'Time to publish one event when events are sent sequentially.',
    example: '20 ms',
  },
  'outbox.flushInterval': {
    kind: 'quantity',
    unit: 's',
    label: 'offset flush interval',
    note: 'Time between connector offset commits (offset.flush.interval.ms). A crash republishes everything since the last one.',
    example: '60 s',
  },
  'outbox.exactlyOnce': {
    kind: 'switch',
    label: 'exactly-once source',
    note: 'Whether the connector writes records and source offsets in one broker transaction (KIP-618), so that a crash causes no duplicates.',
    default: false,
  },
  'outbox.snapshot': {
    kind: 'choice',
    choices: ['initial', 'always', 'when_needed', 'no_data', 'never'],
    unsafe: ['always'],
    label: 'snapshot mode',
    note: 'The Debezium snapshot.mode. It determines what happens after the replication slot is lost.',
  },
  'outbox.databaseWal': {
    kind: 'quantity',
    unit: 'B/s',
    label: 'database WAL rate',
    note: 'WAL written by the rest of the database. A replication slot retains this too.',
    example: '20 GB/h',
  },
  'outbox.slotCap': {
    kind: 'quantity',
    unit: 'B',
    label: 'replication slot WAL limit',
    note: 'Maximum WAL that a slot can retain before it is invalidated (max_slot_wal_keep_size).',
    example: '50 GB',
    positive: true,
  },
} as const satisfies Record<string, InputDeclaration>;
