// Plans the scenarios of a drill. A scenario injects one kind of fault (a cause) into several lanes at once. A lane is
// a queue or topic with its own messages, and gives one sample of the number of duplicates.
import type { DrillDocument } from './document.ts';
import type { Plan } from '../../model/index.ts';
import { choice, quantity } from '../../model/inputs.ts';
import { SplitMix64 } from '../../model/explore.ts';
import type { BrokerAddress } from './brokers/address.ts';
import { getSessionMilliseconds } from './brokers/kafka-client.ts';
import { type CauseName, causes, type Environment, type Expectation } from './causes.ts';
import { scaleConsumer } from './scale.ts';
import type { Scenario } from './scenario.ts';
import type { Servers } from './servers.ts';

export interface DrillRequest {
  readonly servers: Servers;
  /** The path of the built consumer program. */
  readonly program: string;
  readonly plan: Plan;
  readonly causes: readonly CauseName[];
  /** The number of faults, of all causes together, to inject into the runs that use the dedup design. */
  readonly crashes: number;
  /** Messages per second and in total, over all queues. */
  readonly limits: { readonly rate: number; readonly rows: number };
  readonly seed: number;
}

/** The two runs of a cause: without dedup and with the design. */
interface Trial {
  readonly cause: CauseName;
  readonly expectation: Expectation | undefined;
  readonly control: Omit<Scenario, 'application'>;
  readonly design: Omit<Scenario, 'application'>;
}

export interface Schedule {
  readonly trials: readonly Trial[];
  /** The inputs that the drill changes, each with its value in the profile and in the drill. */
  readonly scaled: DrillDocument['scaled'];
}

export const parallelScenarios = 3;

/**
 * The minimum number of samples in a run without dedup. If the duplicate count depends on when in the acknowledgement
 * cycle the fault occurs, it is uniformly distributed. It then takes about 16 samples for the confidence interval to
 * exclude half and twice the mean.
 */
const minSamples = { uniform: 16, constant: 8 };

/** Seconds until the broker redelivers the messages of an unresponsive consumer, with the settings of a drill. */
function estimateRecovery(address: BrokerAddress): number {
  if (address.kind === 'kafka') return getSessionMilliseconds(address) / 1000 + 1;
  // RabbitMQ takes up to three heartbeat intervals.
  return address.kind === 'rabbitmq' ? 6 : 2.5;
}

/** Divides the faults evenly among the causes. The seed decides which get the remainder. */
function distributeFaults({ causes: names, crashes }: DrillRequest, random: SplitMix64) {
  const unlucky = [...names];
  for (let extra = crashes % names.length; extra > 0; extra -= 1)
    unlucky.splice(Math.floor(random.next() * unlucky.length), 1);
  return names
    .map((cause) => {
      const faults = Math.floor(crashes / names.length) + (unlucky.includes(cause) ? 0 : 1);
      return {
        cause,
        faults,
        samples: Math.max(faults, minSamples[causes[cause].dependsOnPhase ? 'uniform' : 'constant']),
      };
    })
    .filter(({ faults }) => faults > 0);
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Sizes the scenarios of a drill so that together they stay within its limits. */
export function scheduleDrill(request: DrillRequest): Schedule {
  const {
    servers: { broker },
    plan: { profile },
    limits,
    program,
  } = request;
  const random = new SplitMix64(request.seed);
  const counts = distributeFaults(request, random);
  const controlLanes = counts.map(({ samples }) => samples).toSorted((a, b) => b - a);
  const messagesPerLane = Math.floor(limits.rows / (sum(controlLanes) + request.crashes));
  // The messages must last until the fault is over, also on a slow machine.
  const loadSeconds = 30 + 4 * estimateRecovery(broker);
  const rate = Math.min(limits.rate / sum(controlLanes.slice(0, parallelScenarios)), messagesPerLane / loadSeconds);

  const isLog = choice(profile, 'source.kind') === 'log';
  const { handler, cycle, scaled } = scaleConsumer(profile, isLog, rate);
  const hasLease = !isLog && broker.kind !== 'rabbitmq';
  // A batch must fill before its first message expires, even when two consumers share the load.
  const recovery = estimateRecovery(broker) + (hasLease ? 2.5 * cycle : 0);
  const environment: Environment = { broker: broker.kind, isLog, handler, rate, recovery, cycle };
  const deliveries = isLog ? undefined : quantity(profile, 'source.deliveries');

  const createScenario = (cause: CauseName, lanes: number): Omit<Scenario, 'application'> => {
    const fault = causes[cause].configure(environment);
    // Resends count towards the limits.
    const unique = 1 / (1 + 1 / (fault.resendEvery ?? Infinity));
    return {
      program,
      queue: {
        kind: isLog ? 'log' : 'queue',
        partitions: 1,
        ...(hasLease && { lease: recovery }),
        ...(deliveries !== undefined && { deliveries }),
        ...(handler.ack.by === 'fetch' && { fetch: handler.ack.messages }),
      },
      handler,
      lanes,
      members: 1,
      messagesPerLane: Math.floor(unique * messagesPerLane),
      rate: unique * rate,
      repetitions: 1,
      trigger: { seconds: (1 + random.next()) * Math.max(1, cycle) },
      cooldown: Math.max(3, 2 / rate),
      idleTimeout: 10 + 2 * recovery,
      seed: Math.floor(random.next() * 2 ** 32),
      ...fault,
    };
  };
  const trials = counts.map(({ cause, faults, samples }) => ({
    cause,
    expectation: causes[cause].expect(environment),
    control: createScenario(cause, samples),
    design: { ...createScenario(cause, faults), hitsMessage: true as const },
  }));
  return { trials, scaled };
}
