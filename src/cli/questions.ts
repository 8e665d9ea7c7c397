import type { Role } from '../model/inputs.ts';
import { systems } from '../systems/index.ts';

/** A question that decides a plan. */
export interface Question {
  /** The input that it gives. */
  readonly path: string;
  readonly asks: string;
  /** Where a person reads the answer off. */
  readonly readOff: string;
  /** Words to choose from, each with what it means; a question without them takes a quantity. */
  readonly choices?: Readonly<Record<string, string>>;
  /** The choice of most people, where it is not the first. */
  readonly usual?: string;
  /** The kind of source that it makes sense for. */
  readonly of?: 'log' | 'queue';
  /** Another input, from which the answer follows. */
  readonly unless?: string;
}

/** Stands for an answer that is not on the list, or not known. */
const open = '';

/** The systems of the catalogue that can stand there. */
const namesOf = (role: Role): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(
    Object.entries(systems)
      .filter(([, { roles }]) => roles.some((other) => other === role))
      // Those that can stand nowhere else are the likely ones.
      .toSorted(([, one], [, other]) => one.roles.length - other.roles.length)
      .map(([id, system]) => [id, system.name]),
  ),
  [open]: 'something else',
});

/** In the order in which one answer leads to the next: source, effect, harm, the numbers, how late a duplicate can come. */
export const questions: readonly Question[] = [
  {
    path: 'source.system',
    asks: 'Where do the messages come from?',
    readOff: 'the broker that the consumer is connected to',
    choices: namesOf('source'),
  },
  {
    path: 'source.kind',
    asks: 'Is it a log or a queue?',
    readOff: 'a log retains messages after they are consumed',
    choices: {
      log: 'a log: messages are retained and consumers track an offset',
      queue: 'a queue: acknowledged messages are deleted',
    },
    unless: 'source.system',
  },
  {
    path: 'effect.system',
    asks: 'Where does the handler write?',
    readOff: 'the database or service that the handler updates',
    choices: namesOf('effect'),
    usual: 'postgres',
  },
  {
    path: 'effect.kind',
    asks: 'What does the handler do with a message?',
    readOff: 'the kind of write it performs',
    choices: {
      relative: 'a non-idempotent update: balance = balance + amount',
      append: 'inserts a row or appends an entry',
      absolute: 'an idempotent update: sets a value',
      versioned: 'sets a value if its version is newer',
      'external-call': 'calls another service: a payment, an e-mail',
      'broker-write': 'writes to the same broker',
    },
  },
  {
    path: 'effect.harm',
    asks: 'What is the impact of processing a message twice?',
    readOff: 'what a user or an auditor would see',
    choices: {
      financial: 'financial or legal',
      'user-visible': 'visible to users',
      internal: 'internal and repairable',
      none: 'nothing',
    },
  },
  {
    path: 'workload.throughput',
    asks: 'What is the average message rate?',
    readOff: 'from broker metrics, such as 2000/s or 2M/day',
  },
  { path: 'source.partitions', asks: 'How many partitions?', readOff: 'from the topic configuration', of: 'log' },
  {
    path: 'consumer.commitInterval',
    asks: 'How often are offsets committed?',
    readOff: 'auto.commit.interval.ms, or your own commit timer',
    of: 'log',
  },
  {
    path: 'consumer.rebalanceRate',
    asks: 'How many rebalances per day?',
    readOff: 'from the group coordinator log, including deploys',
    of: 'log',
  },
  {
    path: 'source.lease',
    asks: 'How long until an unacknowledged message is redelivered?',
    readOff: 'visibility timeout, lock duration or acknowledgement deadline',
    of: 'queue',
  },
  {
    path: 'consumer.crashRate',
    asks: 'How many consumer crashes per day?',
    readOff: 'unclean restarts, including kills during deploys',
    of: 'queue',
  },
  {
    path: 'producer.retryRate',
    asks: 'What percentage of sends is retried?',
    readOff: 'retries divided by sends, from producer metrics',
  },
  {
    path: 'inbox.rowSize',
    asks: 'How many bytes per inbox row?',
    readOff: 'key, timestamp and indexes',
  },
  {
    path: 'inbox.window',
    asks: 'How long is the dedup window?',
    readOff: 'at least the longest duplicate delay',
  },
  {
    path: 'horizons.outage',
    asks: 'What is the longest outage to plan for?',
    readOff: 'a duration from your runbook, or none',
  },
  {
    path: 'horizons.replay',
    asks: 'How far back might an operator replay?',
    readOff: 'topic retention, the age of the oldest backup, or none',
  },
  {
    path: 'horizons.deadLetter',
    asks: 'How old can a dead letter be when it is redriven?',
    readOff: 'a duration from your dead-letter runbook, or none',
  },
];
