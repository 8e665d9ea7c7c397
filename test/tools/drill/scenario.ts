import { fileURLToPath } from 'node:url';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import type { DrillCrash } from '../../../src/tools/drill/document.ts';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import type { Application } from '../../../src/tools/drill/consumer/config.ts';
import { createBaseline, extractDesign } from '../../../src/tools/drill/design.ts';
import { runScenario } from '../../../src/tools/drill/run.ts';
import type { Outcome, Scenario } from '../../../src/tools/drill/scenario.ts';
import { DrillSpace } from '../../../src/tools/drill/space.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { services } from '../../services.ts';
import { listCrashes } from '../../../src/tools/drill/drill.ts';

const program = fileURLToPath(new URL('../../../dist/bundle/drill-consumer.js', import.meta.url));

/** The defaults are a backlog, one handler, no dedup and no fault. */
export interface TestScenario extends Partial<Omit<Scenario, 'handler' | 'program' | 'application'>> {
  readonly broker: string;
  readonly database?: string;
  readonly handler?: Partial<Scenario['handler']>;
  readonly plan?: Plan;
  /** Introduces a bug into the design's transaction. */
  readonly mutate?: (statement: Application['transaction'][number]) => Application['transaction'][number];
}

export interface Totals extends Outcome {
  readonly crashes: readonly DrillCrash[];
  readonly appliedTwice: number;
  readonly redelivered: number;
  readonly missing: number;
  readonly deadLettered: number;
}

export async function runTestScenario({
  broker,
  database = services.postgres,
  handler,
  plan,
  mutate = (statement) => statement,
  ...overrides
}: TestScenario): Promise<Totals> {
  const outcome = await DrillSpace.use(
    { broker: parseBroker(broker), database: parseStore(database) },
    async (space) => {
      const { dialect, query } = space.database;
      const { setup, application } =
        plan === undefined
          ? { setup: [], application: createBaseline(dialect, space.name) }
          : extractDesign(plan, dialect, space.name);
      for (const statement of setup) await query(statement);
      const { claims } = application;
      const scenario: Scenario = {
        program,
        queue: { partitions: 1 },
        application: {
          ...application,
          transaction: application.transaction.map(mutate),
          ...(application.ensure && { ensure: mutate(application.ensure) }),
          ...(claims && {
            claims: {
              ...claims,
              takeOver: mutate(claims.takeOver),
              lookup: mutate(claims.lookup),
              complete: mutate(claims.complete),
              release: mutate(claims.release),
            },
          }),
        },
        handler: { concurrency: 1, prefetch: 1, before: 0, after: 0, ack: { by: 'each' }, ...handler },
        lanes: 1,
        members: 1,
        messagesPerLane: 600,
        fault: 'none',
        repetitions: 1,
        trigger: { seconds: 1 },
        idleTimeout: 30,
        seed: 16,
        // Tests that count the redeliveries of a correct design need faults at arbitrary moments.
        ...((claims !== undefined || application.deviations.length > 0) && { hitsMessage: true }),
        ...overrides,
      };
      const result = await runScenario(space, scenario);
      return { ...result, crashes: listCrashes('kill', scenario, result) };
    },
  );
  const sum = (field: Exclude<keyof Totals, keyof Outcome | 'crashes'>): number =>
    outcome.lanes.reduce((total, lane) => total + lane[field], 0);
  return {
    ...outcome,
    appliedTwice: sum('appliedTwice'),
    redelivered: sum('redelivered'),
    missing: sum('missing'),
    deadLettered: sum('deadLettered'),
  };
}

export const listDuplicates = ({ lanes }: Outcome): readonly number[] => lanes.map(({ appliedTwice }) => appliedTwice);
export const listRedeliveries = ({ lanes }: Outcome): readonly number[] => lanes.map(({ redelivered }) => redelivered);
