import { designOf } from '../../model/index.ts';
import { Cancelled } from '../connections/driver.ts';
import type { DrillCrash, DrillDocument, DrillServers } from './document.ts';
import { describeExpiry, judgeClaims, sumClaims } from './claims.ts';
import { compareWithPlan, summarizeControls } from './control.ts';
import { createBaseline, extractDesign } from './design.ts';
import { describePractices } from './practices.ts';
import { runScenario } from './run.ts';
import { type DrillRequest, parallelScenarios, scheduleDrill } from './schedule.ts';
import { Semaphore } from './semaphore.ts';
import { DrillSpace } from './space.ts';
import type { CauseName } from './causes.ts';
import type { Outcome, Scenario } from './scenario.ts';

export interface DrillObserver {
  readonly onConnected: (servers: DrillServers) => void;
  readonly onStep: (step: string) => void;
  readonly onCrash: (crash: DrillCrash) => void;
}

export type DrillResult = Omit<DrillDocument, 'schema' | 'version' | 'repeat'>;

/**
 * Runs a drill. Each cause of duplicates is injected twice: first without dedup (the control run), to compare the
 * duplicates with the plan's prediction, and then with the selected design.
 * @throws StoreError or Cancelled, after removing what the drill created on the servers
 */
export function runDrill(request: DrillRequest, observer: DrillObserver, signal: AbortSignal): Promise<DrillResult> {
  return DrillSpace.use(request.servers, (space) => runTrials(space, request, observer, signal), signal);
}

async function runTrials(
  space: DrillSpace,
  request: DrillRequest,
  observer: DrillObserver,
  cancellation: AbortSignal,
): Promise<DrillResult> {
  const { name, broker, database } = space;
  const { plan, seed } = request;
  const { trials, scaled } = scheduleDrill(request);
  const servers = {
    broker: broker.server,
    modelled: request.servers.broker.kind === 'embedded',
    database: database.server,
  };
  observer.onConnected(servers);
  const { setup, application } = extractDesign(plan, database.dialect, name);
  for (const statement of setup) await database.query(statement);

  const controls = await mapInParallel(trials, cancellation, async ({ cause, expectation, control }, signal) => {
    observer.onStep(`Without dedup: ${cause}`);
    const scenario = { ...control, application: createBaseline(database.dialect, name) };
    return compareWithPlan(cause, expectation, scenario, await runScenario(space, scenario, signal));
  });
  const byCause = await mapInParallel(trials, cancellation, async ({ cause, design }, signal) => {
    observer.onStep(`With the design: ${cause}`);
    const scenario = { ...design, application };
    const counted = listCrashes(cause, scenario, await runScenario(space, scenario, signal));
    for (const crash of counted) observer.onCrash(crash);
    return counted;
  });

  const crashes = byCause.flat();
  const sum = (field: Exclude<keyof DrillCrash, 'cause' | 'exercised' | 'reasons' | 'claims'>): number =>
    crashes.reduce((total, crash) => total + crash[field], 0);
  return {
    seed,
    ...servers,
    crashes,
    ...summarizeControls(controls),
    design: {
      id: plan.selected.design ?? '',
      name: plan.selected.name,
      appliedTwice: sum('appliedTwice'),
      refused: sum('refused'),
      deadLettered: sum('deadLettered'),
      lost: sum('lost'),
      unfinished: sum('unfinished'),
      ...(application.claims && { claims: sumClaims(crashes) }),
    },
    practices: describePractices(plan.profile, designOf(plan.selected).id),
    scaled: application.claims ? [...scaled, describeExpiry(plan)] : scaled,
  };
}

/** The first error stops the other tasks, and is thrown when all have ended. */
async function mapInParallel<Item, Result>(
  items: readonly Item[],
  cancellation: AbortSignal,
  task: (item: Item, signal: AbortSignal) => Promise<Result>,
): Promise<Result[]> {
  const failure = new AbortController();
  const signal = AbortSignal.any([cancellation, failure.signal]);
  const slots = new Semaphore(parallelScenarios);
  const results: Result[] = [];
  const run = async (item: Item, index: number): Promise<void> => {
    try {
      if (!signal.aborted) results[index] = await task(item, signal);
    } catch (error) {
      failure.abort(error);
    }
  };
  await Promise.all(items.map((item, index) => slots.run(() => run(item, index))));
  if (cancellation.aborted) throw new Cancelled();
  failure.signal.throwIfAborted();
  return results;
}

/**
 * Converts a run with the design to one `DrillCrash` per lane. A lane is a queue or topic with its own load, and gives
 * one sample of the injected fault, which need not be a crash. `refused` counts the deliveries that the design skipped.
 */
export const listCrashes = (cause: CauseName, scenario: Scenario, outcome: Outcome): readonly DrillCrash[] =>
  outcome.lanes.map(({ redelivered, appliedTwice, skipped, deadLettered, missing, claims }) => ({
    cause,
    exercised: redelivered > 0 || Object.keys(skipped).length > 0 || missing > 0,
    redelivered,
    appliedTwice,
    refused: Object.values(skipped).reduce((total, count) => total + count, 0),
    reasons: skipped,
    deadLettered,
    lost: outcome.isUnfinished ? 0 : missing,
    unfinished: outcome.isUnfinished ? missing : 0,
    ...(scenario.application.claims && { claims: judgeClaims(claims, scenario, outcome) }),
  }));
