// The entry point of a drill's consumer. It is a separate process, so that it can be killed and paused.
// It reads every lane (a queue or topic with its own load), and records each delivery in the ledger, the tables from
// which the drill counts its results. The parent process sends it commands, and is told when each one is complete.
import { messageOf, StoreError } from '../connections/driver.ts';
import { SplitMix64 } from '../../model/explore.ts';
import { translateBrokerError } from './brokers/errors.ts';
import { openReader } from './brokers/index.ts';
import type { ConsumerConfig } from './consumer/config.ts';
import { LaneConsumer } from './consumer/lane.ts';
import { LedgerWriter } from './consumer/ledger-writer.ts';
import { type Action, type Command, createCounters, type Milestone, type Report } from './consumer/messages.ts';
import { Pool } from './consumer/pool.ts';
import { openSession } from './databases/index.ts';

const maxConnections = 4;
const countersMilliseconds = 250;

const counters = createCounters();
const reached = new Set<Milestone>();
let actions: Readonly<Record<Action, () => Promise<unknown>>> | undefined;

const send = (report: Report): void => void process.send?.(report);

function reportMilestone(milestone: Milestone): void {
  reached.add(milestone);
  send({ type: 'counters', counters });
  send({ type: 'reached', milestone });
}

function reportError(error: unknown): void {
  const { kind, message, advice } =
    error instanceof StoreError ? error : new StoreError('failed', `a consumer failed: ${messageOf(error)}`);
  send({ type: 'failed', kind, message, advice });
}

async function prepare(config: ConsumerConfig): Promise<void> {
  const { broker, database, handler, trigger } = config;
  const connect = () => openSession(database);
  const rethrow = (error: unknown): never => {
    throw translateBrokerError(error, broker);
  };
  const pool = await Pool.open(connect, Math.min(handler.concurrency * config.lanes.length, maxConnections));
  const ledger = new LedgerWriter(await connect(), config.schema, reportError);
  const random = new SplitMix64(config.seed);
  // The milestone 'triggered' tells the drill that the message count for injecting the fault has been reached.
  const onProgress = (): void => {
    if (!reached.has('started') && lanes.every(({ hasStarted }) => hasStarted)) reportMilestone('started');
    if (reached.has('triggered') || 'seconds' in trigger) return;
    if ('received' in trigger ? counters.received >= trigger.received : counters.processed >= trigger.processed)
      reportMilestone('triggered');
  };
  const context = { config, pool, ledger, counters, random: () => random.next(), onProgress, onError: reportError };
  const lanes = config.lanes.map((lane) => new LaneConsumer(lane, context));
  let reader = await openReader(broker).catch(rethrow);
  const subscribe = (): Promise<unknown> => Promise.all(lanes.map((lane) => lane.subscribe(reader))).catch(rethrow);
  actions = {
    subscribe,
    reconnect: async () => {
      for (const lane of lanes) lane.detach();
      // The broker may have closed the connection first.
      await reader.close().catch(() => undefined);
      reader = await openReader(broker).catch(rethrow);
      await subscribe();
    },
    hold: () => Promise.all(lanes.map((lane) => lane.hold())),
    release: async () => lanes.forEach((lane) => lane.release()),
    rewind: () => Promise.all(lanes.map((lane) => lane.rewind())).catch(rethrow),
    flush: () => Promise.all([...lanes.map((lane) => lane.flush()), ledger.flush()]),
  };
}

async function run(command: Command): Promise<void> {
  // A response answers a request of `embedded/client.ts`, which has its own listener.
  if (command.type === 'response') return;
  await (command.type === 'prepare' ? prepare(command.config) : actions?.[command.type]());
  reportMilestone(command.type);
}

setInterval(() => send({ type: 'counters', counters }), countersMilliseconds);
process.on('message', (command: Command) => void run(command).catch(reportError));
process.on('unhandledRejection', reportError);
process.on('disconnect', () => process.exit(0));
// Ctrl-C reaches the whole process group, but the drill decides when its consumers end.
process.on('SIGINT', () => undefined);
