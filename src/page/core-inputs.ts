import { designOf, findKeyTable, measureDesign, publishesOnly, usesWindow } from '../model/index.ts';
import { applies, inputAt, type InputPath } from '../model/inputs.ts';
import type { FullAnswer } from '../report/answer/index.ts';

/** Maps the metric of each window, other than an inbox's, to the input that sets it. */
const windowInputs: Readonly<Record<string, InputPath>> = {
  'narrowCheck.window': 'inbox.shortWindow.length',
  'keys.window': 'effect.idempotencyKeyWindow',
  'broker.window': 'producer.brokerWindow',
  'outbox.rowRetention': 'outbox.rowRetention',
};

/**
 * The inputs that the web page's form always shows. Each position in the list has a fixed purpose, such as the window,
 * and is undefined if no such input applies to this plan.
 */
export function listCoreInputs({ plan, key, comparison }: FullAnswer): readonly (InputPath | undefined)[] {
  const design = designOf({ key });
  const shown = [design, ...comparison.rows.map((row) => row.design)];
  const findApplicable = (...paths: readonly InputPath[]): InputPath | undefined =>
    paths.find((path) => applies(plan.profile, path) && !(publishesOnly(plan.profile) && path.startsWith('consumer.')));
  return [
    'source.system',
    'effect.system',
    'effect.kind',
    publishesOnly(plan.profile) ? undefined : 'effect.then',
    'workload.throughput',
    findApplicable('consumer.commitInterval'),
    findApplicable('consumer.rebalanceRate', 'consumer.crashRate'),
    findApplicable('producer.retryRate'),
    findApplicable('producer.upstreamHorizon'),
    shown.some(usesWindow) ? 'inbox.window' : undefined,
    design.hasUniqueRow ? 'inbox.rowRetention' : windowInputs[measureDesign(plan, design).window?.metrics[0] ?? ''],
    shown.some(findKeyTable) ? 'inbox.rowSize' : undefined,
  ];
}

/** Help texts for inputs whose regular note is too long for the form, or refers to CLI commands. */
const hints: ReadonlyMap<string, string> = new Map<InputPath, string>([
  ['source.system', 'Where the messages come from.'],
  ['effect.system', 'What your consumer writes to or calls.'],
  ['effect.kind', 'The handler is your code for one message.'],
  ['effect.then', 'A call after your write, or a write after your call.'],
  ['workload.throughput', 'The mean rate, such as 500/s or 2M/day.'],
  ['consumer.commitInterval', 'The time between offset commits.'],
  ['consumer.rebalanceRate', 'How often partitions move, such as 20/day.'],
  ['consumer.crashRate', 'Consumer crashes and restarts, such as 4/day.'],
  ['producer.retryRate', 'Sends that the client repeats, such as 0.05%.'],
  ['producer.upstreamHorizon', 'How late an event can be published again.'],
  ['inbox.window', 'How long an inbox keeps each key.'],
  ['inbox.shortWindow.length', 'How long keys are kept to catch resends.'],
  ['inbox.rowRetention', 'How long you keep the rows that hold the keys.'],
  ['inbox.rowSize', 'Bytes per stored key, with its index.'],
  ['cost.service', 'Whose list prices to use.'],
  ['design', 'A design that you run or propose.'],
]);

/** The help text that is shown under an input's field. */
export const defineInput = (path: string): string => hints.get(path) ?? inputAt(path)?.note ?? '';
