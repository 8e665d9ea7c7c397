import {
  commitsWithEffect,
  designOf,
  type Plan,
  type Step,
  storeOf,
  type TableRole,
  type TableSpec,
  consumerOutboxTable,
  findLaterCall,
  hasSecondEffect,
  listConsumerOutbox,
  nameEffect,
  scheduleCalls,
  writeJoinsCompletion,
  scriptsOffsets,
} from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import { describeAdoption, describeMissingOffset, describeRegistration } from './adoption.ts';
import { describeBatch, listBatchSteps } from './batch/words.ts';
import { describeChoice } from './choice.ts';
import { joinBlocks, commentWidth, wrap } from './comments.ts';
import {
  describeDesign,
  describeDeployment,
  keysOwnRow,
  listSides,
  listSpecs,
  printTitle,
  readClaimSeconds,
} from './design.ts';
import { describeRetention, readKeys } from './keys.ts';
import { describeLog } from './log.ts';
import { describeDedupKey, holdsMessageKeys, unsetPhrase } from './message-key.ts';
import { describeProgressSource, hidesBacklog } from './progress.ts';
import { describeAcknowledgement } from './replies.ts';
import { describeRowBatch, layOutRow, listRowConditions } from './row.ts';
import { readMetric, type SqlTable } from './schedule.ts';
import type { Preface, Side } from './schema.ts';
import { layOutTable, listNames } from './table.ts';

const acknowledge = 'Acknowledge the message.';

/** The steps that end a call which a write follows, if both can commit together. */
function describeLaterWrite({ profile }: Plan, step: Step): readonly string[] | undefined {
  if (!writeJoinsCompletion(profile)) return undefined;
  const write = 'Make your write in the same transaction, and commit.';
  if (step === 'store-result')
    return [
      'Call the provider with the key.',
      'Begin a transaction. Store the response, only if the key has no result yet. Otherwise roll back, acknowledge the message and stop.',
      write,
    ];
  if (step !== 'complete-claim') return undefined;
  return [
    `Make the ${nameEffect(profile)}. If it fails, delete the claim, only if it still has your token, and stop without acknowledging.`,
    'Begin a transaction. Mark the key as completed and retain it for the window, only if the claim still has your token. Otherwise roll back, and stop without acknowledging.',
    write,
  ];
}

function describeStep(plan: Plan, { table, spec }: SqlTable, step: Step): readonly string[] {
  const hasBoth = hasSecondEffect(plan.profile) && !commitsWithEffect(plan.profile, spec);
  const words: Readonly<Record<Step, readonly string[]>> = {
    'advance-offset': [
      `In ${table}, set applied_offset to the record's offset, only if log_id matches and applied_offset is the offset of the preceding record. Otherwise roll back, and resume from the stored offset.`,
    ],
    'insert-key': [
      `Insert the dedup key into ${table}, only if it is absent, in one conditional write. If it exists, the message is a duplicate: skip the effect.`,
    ],
    'claim-key': [
      `Claim the dedup key in ${table} with a new random owner token and an expiry of ${printQuantity(readClaimSeconds(plan), 's')}, only if the key is absent or its claim has expired. Commit the claim on its own.`,
      'If the key is completed, acknowledge the duplicate and stop. If another worker holds the claim, stop without acknowledging.',
    ],
    'complete-claim': [
      `${commitsWithEffect(plan.profile, spec) ? 'Begin a transaction, and apply' : 'Apply'} ${hasBoth ? 'both effects in their order. If one fails' : 'the effect. If it fails'}, delete the claim, only if it still has your token, and stop without acknowledging.`,
      `Mark the key as completed and retain it for the window, even if your claim has expired, unless another worker holds or has completed it. ${commitsWithEffect(plan.profile, spec) ? 'In that case, roll back and stop without acknowledging. Otherwise commit.' : 'That worker may repeat the effect.'}`,
    ],
    'record-call': [
      `Derive the idempotency key from the dedup key. Insert it into ${table} if it is absent, and commit.`,
      'If the key already has a result, use that result, acknowledge the message and stop.',
    ],
    'store-result': [
      `Call the provider with the key${hasBoth ? ', and then make your write' : ''}. Store its response, only if the key has no result yet.`,
    ],
    'write-event': [
      `Insert the event into ${table} in the transaction of the business change. Its id must never change.`,
      'A relay reads the unpublished events in the order in which they were written.',
    ],
    'lease-event': ['The relay sets claimed_until on those events and commits. It stops when that time has passed.'],
    'mark-event': [],
  };
  return describeLaterWrite(plan, step) ?? words[step];
}

/** The handler's step for the consumer's outbox, if it has one. */
const describeRecord = ({ profile, selected }: Plan): readonly string[] =>
  listConsumerOutbox(profile, designOf(selected)).map(
    ({ name }) =>
      `Only for a new event, insert a row into ${name} in the transaction of your write, with the dedup key as event_id. Do not ${findLaterCall(profile)} here.`,
  );

/** The steps of the workers or the relay that empty the consumer's outbox. */
function listWorkerSteps({ profile }: Plan): readonly string[] {
  if (findLaterCall(profile) === 'publish')
    return [
      'Read the rows without published_at, in the order in which they were written. Run one relay at a time.',
      'Publish each with its event_id, and stop at the first error. Set published_at only after the broker has acknowledged it.',
    ];
  const { attempts, leaseSeconds, deadlineSeconds } = scheduleCalls(profile);
  const lease = printQuantity(leaseSeconds, 's');
  const [late, key] =
    deadlineSeconds === undefined
      ? ['', '']
      : [
          `, or its first was more than ${printQuantity(deadlineSeconds, 's')} ago`,
          ' with event_id as the idempotency key, and',
        ];
  return [
    `Find one row without completed_at whose due_at has passed. If it has had ${attempts} attempts${late}, park it: clear due_at, and alert an operator.`,
    `In one conditional write, only if due_at is unchanged, count the attempt, keep the time of the first, and move due_at ${lease} ahead, doubled for each earlier attempt.`,
    `Make the call${key} with a timeout below ${lease}. Set completed_at as soon as it has succeeded. After a failure, leave the row as it is.`,
  ];
}

const isScripted = ({ profile, selected }: Plan): boolean => scriptsOffsets(profile, designOf(selected));

/** The steps for stored offsets without a rollback: every check comes before the first write. */
const listScriptSteps = (hasKeys: boolean): readonly string[] => [
  'Run one script per record. Stop it unless log_id matches and applied_offset is the offset of the preceding record.',
  ...(hasKeys ? ['If the dedup key exists, the message is a duplicate: only set applied_offset.'] : []),
  'Check types and arguments, and then apply the effect. A script does not roll back, so a retry repeats the writes before a failed one.',
  `Set ${hasKeys ? 'the dedup key with its TTL, and then ' : ''}applied_offset to the record's offset, as the last write.`,
  'Acknowledge the message. After a stopped script, an error, a reconnect, a failover or a restore, resume from the stored offset instead.',
];

function listSteps(plan: Plan, tables: readonly SqlTable[], side: Side): readonly string[] {
  const own = tables.filter(({ spec }) => spec !== consumerOutboxTable);
  const steps = own.flatMap(({ context }) => context.steps);
  const words = own.flatMap((table) => table.context.steps.flatMap((step) => describeStep(plan, table, step)));
  if (side === 'producer') {
    const mark = steps.includes('mark-event') ? 'marks it as published' : 'removes it or moves past it';
    return [...words, `The relay publishes each event, and ${mark} only after the broker has acknowledged it.`];
  }
  if (steps.includes('complete-claim') || steps.includes('store-result'))
    return [...words.slice(0, -1), ...describeRecord(plan), ...words.slice(-1), acknowledge];
  const [log] = tables.filter(({ spec }) => spec.role === 'offsets').map(describeLog);
  if (log === undefined && !tables.some(({ spec }) => commitsWithEffect(plan.profile, spec))) {
    return [...words, `Apply the effect. ${separateNote}`, ...describeRecord(plan), acknowledge];
  }
  const resume = log && [
    'On assignment, read the stored offset and seek to the record after it. If log_id differs, stop and report both ids.',
    ...log.assignmentNotes,
    describeMissingOffset(log),
  ];
  const start = resume ? [resume.join(' ')] : [];
  if (isScripted(plan)) return [...start, ...listScriptSteps(steps.includes('insert-key'))];
  return [
    ...start,
    'Begin a transaction.',
    ...words,
    'Apply the effect in the same transaction.',
    ...describeRecord(plan),
    'Commit, and then acknowledge the message. After an error, roll back and retry.',
  ];
}

export const separateNote =
  'The key does not commit with the effect: a crash or a lost reply between the write of the key and the effect loses the message.';

const cleanupWords: Readonly<Record<TableRole, (plan: Plan, table: SqlTable) => readonly string[]>> = {
  keys: describeKeyCleanup,
  'dedup-table': describeKeyCleanup,
  claims: describeKeyCleanup,
  'call-results': describeKeyCleanup,
  offsets: (_plan, table) => ['Rows never expire.', describeLog(table).notes.identity],
  outbox: describeOutboxCleanup,
  'consumer-outbox': (_plan, { context }) => [
    context.cleanup === 'ttl' ? 'Give a row a TTL of 1 d when you mark it.' : 'Delete a row 1 d after it is marked.',
    'Never remove an unmarked one. If the store has no sequences, use a time-ordered id as sequence_number.',
  ],
};

function describeOutboxCleanup(plan: Plan, { spec }: SqlTable): readonly string[] {
  const retention = readMetric(plan, spec, 'window');
  const kept = retention === undefined ? [] : [`Retain published events for ${printQuantity(retention, 's')}.`];
  return [...kept, 'Never remove an unpublished event.'];
}

function describeKeyCleanup(plan: Plan, table: SqlTable): readonly string[] {
  const { spec, context } = table;
  const keys = readKeys(plan, table);
  const waits = hidesBacklog(plan.profile)
    ? 'Count the window back from the current time.'
    : [
        'Count the window back from the oldest message that is still unprocessed, not from the current time.',
        ...describeProgressSource(plan, keys),
      ].join(' ');
  const method = {
    ttl: ['Give each key that TTL.'],
    delete: [
      'Delete older rows in batches.',
      ...(spec.role === 'call-results' ? ['Keep calls without a result.'] : []),
      waits,
    ],
    'drop-partitions': ['Partition by event time and drop older partitions. Reject events that belong in them.', waits],
    never: [],
  }[context.cleanup];
  const skips = keys.resendableOnly === true ? ['A message that upstream cannot resend needs no key.'] : [];
  return [describeRetention(keys), ...method, ...skips];
}

const printItem = (mark: string, text: string): readonly string[] =>
  wrap(text, commentWidth - 8).map((line, at) => `  ${at === 0 ? mark : ' '.repeat(mark.length)} ${line}`);

const numberSteps = (steps: readonly string[]): readonly string[] =>
  steps.flatMap((step, at) => printItem(`${at + 1}.`, step));

const describeKey = (table: SqlTable): readonly string[] =>
  holdsMessageKeys(table)
    ? [...describeDedupKey(table), `Dead-letter a message whose key is missing, ${unsetPhrase}.`]
    : [];

function describeTable(plan: Plan, table: SqlTable): readonly string[] {
  const { columns, primaryKey, indexes } = table.layout;
  const log = table.spec.role === 'offsets' ? describeLog(table) : undefined;
  const items = [
    `Fields: ${listNames(columns).join(', ')}.`,
    [`Unique key: ${listNames(primaryKey).join(', ')}.`, ...describeKey(table)].join(' '),
    ...indexes.map(
      (index) => `Index: ${listNames(index.columns).join(', ')}${index.where ? ` where ${index.where}` : ''}.`,
    ),
    cleanupWords[table.spec.role](plan, table).join(' '),
    ...(log
      ? ['To register a partition, insert its row if it is absent.', ...describeRegistration(log), ...log.markerNotes]
      : []),
  ];
  return [`Table ${table.table} (${table.spec.label})`, ...items.flatMap((item) => printItem('-', item))];
}

const layOutInOwnStore = ({ profile }: Plan, spec: TableSpec): SqlTable =>
  layOutTable(profile, spec, storeOf(profile, spec.role === 'outbox' ? 'outbox' : 'inbox'));

function describeRow(plan: Plan): readonly string[] {
  const row = layOutRow(plan, storeOf(plan.profile));
  const items = [
    `Key fields: ${listNames(row.keyColumns).join(', ')}.`,
    describeKey(row).join(' '),
    'Compare keys byte by byte. A collation that ignores case or trailing spaces would merge different messages.',
    ...listRowConditions(plan, row),
    ...describeRowBatch(plan, 'write the rows together. After any error, retry one message at a time.'),
  ];
  return ['Your table', ...items.flatMap((item) => printItem('-', item))];
}

/** The tables and steps of one side in words, as blocks of lines. */
export function describeSide(plan: Plan, side: Side): readonly (readonly string[])[] {
  const tables = listSpecs(plan, side).map((spec) => layOutInOwnStore(plan, spec));
  const outbox = tables.find(({ spec }) => spec === consumerOutboxTable);
  const workers = outbox ? [['Steps for the consumer outbox', ...numberSteps(listWorkerSteps(plan))]] : [];
  if (side === 'consumer' && keysOwnRow(plan))
    return [describeRow(plan), ...(outbox ? [describeTable(plan, outbox)] : []), ...workers];
  // The header has all that a design without tables needs.
  if (tables.length === 0) return [];
  const batch = side === 'consumer' && !isScripted(plan) ? describeBatch(plan, listBatchSteps) : [];
  return [
    ...tables.map((table) => describeTable(plan, table)),
    [`Steps of the ${side}`, ...numberSteps(listSteps(plan, tables, side))],
    ...(batch.length === 0
      ? []
      : [
          ['Steps for a batch', ...numberSteps(batch), ...describeRecord(plan).flatMap((step) => printItem('-', step))],
        ]),
    ...workers,
  ];
}

/** A design in words, for any store. */
export function printSteps(plan: Plan, sides: readonly Side[], { problems, describeSteps }: Preface): string {
  const head = [
    printTitle(plan, 'Handler steps'),
    ...problems,
    ...describeDesign(plan),
    ...describeChoice(plan, {}),
    ...describeSteps(sides.length < listSides(plan).length ? sides[0] : undefined),
    ...(sides.includes('consumer')
      ? [...describeAcknowledgement(plan), ...describeDeployment(plan), ...describeAdoption(plan)]
      : []),
  ];
  return joinBlocks([
    head.flatMap((text) => wrap(text, commentWidth)),
    ...sides.flatMap((side) => describeSide(plan, side)),
  ]);
}
