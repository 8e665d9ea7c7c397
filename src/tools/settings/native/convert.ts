import { sanitizeLine } from '../../../errors/input-error.ts';
import { listRecords } from '../../../model/inputs.ts';
import { type Fault, type FlagValue, InputError } from '../../../profile/index.ts';
import type { Layer } from '../../../profile/merge.ts';
import { pushesIntoQueues } from '../../../systems/brokers.ts';
import { findFramework, selectSource } from '../../../systems/clients.ts';
import { findSystem } from '../../../systems/index.ts';
import { lambdaMappingKind } from '../../../systems/sqs-settings.ts';
import { isInvalidValue, listOpenInputs, type SectionEvaluation } from '../evaluate.ts';
import { parseSettingValue } from '../parse-value.ts';
import type { Candidate } from './candidates.ts';
import { chooseMeanings, isOwnWord, listImplied } from './choose.ts';
import { evaluateCandidate, findImpliedInputs, listUnread } from './evaluate.ts';
import { describeInvalid } from './faults.ts';
import { judgeFit, listNamedSystems, type SystemInputs } from './fit.ts';
import { deriveFlag, readInputs } from './values.ts';
import { nameKey } from '../../../profile/input-names.ts';

/** Settings under their native names, as inputs of a profile. */
export interface ConvertedSettings {
  /** Includes the flags whose names are no settings, unchanged. */
  readonly values: readonly FlagValue[];
  /** The systems that the settings imply, and the lists of inputs that they leave unknown or unlimited. */
  readonly context: readonly FlagValue[];
  /** Inputs that have no value, because a setting removes the limit. */
  readonly unset: readonly string[];
  /** How each setting was read. */
  readonly notes: readonly string[];
}

/**
 * Converts `--set` flags with the declarations that read configuration files.
 * @param stated what the rest of the profile says
 * @throws InputError if a name is misspelled, ambiguous or of another system, or a value is invalid.
 */
export function convertSettings(settings: readonly FlagValue[], stated: Layer): ConvertedSettings {
  const inputs: SystemInputs = new Map([...stated].map(([path, { written }]) => [path, written]));
  // The loader rejects an unknown system, and no setting can be judged against one.
  if (listNamedSystems(inputs).some((id) => findSystem(id) === undefined))
    return { values: [], context: [], unset: [], notes: [] };
  const { chosen, unknown, faults } = chooseMeanings(settings, inputs);
  // `source: queue` means a queue that is not a built-in system. No system is then inferred, even if a built-in one has
  // a setting of the same name.
  const isUnlisted =
    inputs.get('source.kind') === 'queue' &&
    stated.get('source.kind')?.short !== undefined &&
    !inputs.has('source.system');
  const systems = implySystems(chosen, inputs).filter(({ path }) => !(isUnlisted && path.endsWith('.system')));
  const asTyped = settings.flatMap((typed) => chosen.filter((each) => each.typed === typed));
  const readings = asTyped.map((candidate): Reading => ({
    candidate,
    evaluation: evaluateCandidate(candidate, chosen),
    values: readInputs(candidate, chosen),
    systems: systems.filter(({ setting }) => setting?.name === candidate.typed.path),
  }));
  const all = [...faults, ...readings.flatMap(findInvalid)];
  if (all.length > 0) throw new InputError(all);
  const values = readings.flatMap((reading) => reading.values);
  const unset = readings
    .flatMap(({ evaluation }) => evaluation.unlimited.map(({ input }) => input))
    .filter((path) => stated.get(path)?.origin.kind !== 'flag');
  const isSet = (path: string): boolean =>
    values.some((each) => each.path === path) || (stated.has(path) && !unset.some((each) => each === path));
  return {
    values: [...values, ...unknown],
    context: [...systems, ...markOpen(readings, stated, isSet), ...markUnread(readings, stated, isSet)],
    unset: unset.filter((path) => !isSet(path)),
    notes: readings.map((reading) => sanitizeLine(writeNote(reading, isSet))),
  };
}

/** One `--set` flag: its chosen meaning (`candidate`), the inputs that it sets, and the systems that it implies. */
interface Reading {
  readonly candidate: Candidate;
  readonly evaluation: SectionEvaluation;
  readonly values: readonly FlagValue[];
  readonly systems: readonly FlagValue[];
}

/** The client and the framework that the settings show, even if the profile names their broker. */
function implyClient(chosen: readonly Candidate[], inputs: SystemInputs): readonly FlagValue[] {
  const list = (path: string): readonly FlagValue[] =>
    chosen.flatMap((candidate) => {
      const text = findImpliedInputs(candidate, chosen).inputs[path];
      return text === undefined || isOwnWord(candidate) ? [] : deriveFlag(candidate, path, text);
    });
  const source = inputs.get('source.system');
  const clients = list('source.system').filter(
    ({ text }) => text !== source && findSystem(text)?.clientOf !== undefined,
  );
  const selected = selectSource(
    source,
    clients.map(({ text }) => text),
    String,
  );
  // A file declares the Lambda function of an event source mapping, but a flag cannot. A setting of a mapping therefore
  // implies the Lambda framework, if the source is a queue that can trigger a function.
  const mappings = chosen.filter((each) => each.kind === lambdaMappingKind && !isOwnWord(each));
  const isInvoked =
    !inputs.has('consumer.framework') && findSystem(source ?? '')?.traits?.includes('lambda-queue') === true;
  return [
    ...(isInvoked ? mappings.map((each) => deriveFlag(each, 'consumer.framework', 'lambda')) : []),
    ...clients.filter(({ text }) => text === selected),
    ...list('consumer.framework').filter(({ path, text }) => !inputs.has(path) && findFramework(text, source)),
  ];
}

/**
 * If the source pushes messages, as a webhook does, but a setting belongs to a queue that it delivers into, the
 * consumer polls that queue. `source.pushes` is then false unless a setting sets it, as with a configuration file.
 */
function implyQueue(chosen: readonly Candidate[], inputs: SystemInputs): readonly FlagValue[] {
  const path = 'source.pushes';
  if (inputs.has(path) || !pushesIntoQueues(inputs.get('source.system') ?? '')) return [];
  const queue = chosen.find(
    (each) => judgeFit(each, inputs).is === 'behind' && findImpliedInputs(each).inputs['source.kind'] === 'queue',
  );
  const isSet = chosen.some((each) => readInputs(each, chosen).some((flag) => flag.path === path));
  return queue === undefined || isSet ? [] : [deriveFlag(queue, path, 'false')];
}

/** One flag for each system that the profile does not name, or whose mode a setting selects. */
function implySystems(chosen: readonly Candidate[], inputs: SystemInputs): readonly FlagValue[] {
  const source = inputs.get('source.system');
  const modes = chosen.flatMap((candidate) => {
    const { inputs: filled, selectsMode } = findImpliedInputs(candidate, chosen);
    const system = filled['source.system'];
    if (!selectsMode || system === undefined || judgeFit(candidate, inputs).is === 'behind') return [];
    // `sqs-fifo-high-throughput` is a FIFO queue already, but `pubsub-exactly-once` is not the default mode of Pub/Sub.
    const isNamed = source === system || (system !== candidate.kind.system && source?.startsWith(system) === true);
    return isNamed ? [] : [deriveFlag(candidate, 'source.system', system)];
  });
  // The first flag for an input wins. Consumer settings come first, because a client is more specific than its broker.
  const rank = ({ kind }: Candidate): number => Number(kind.part !== 'consumer');
  const implied = chosen
    .toSorted((left, right) => rank(left) - rank(right))
    .flatMap((candidate) =>
      [...listImplied(candidate, inputs, chosen)].map(([path, text]) => deriveFlag(candidate, path, text)),
    );
  const all = [...modes, ...implyClient(chosen, inputs), ...implied, ...implyQueue(chosen, inputs)];
  return all.filter((flag) => flag === all.find(({ path }) => path === flag.path));
}

function findInvalid({ candidate, evaluation, values }: Reading): readonly Fault[] {
  if (values.length > 0) return [];
  const question = evaluation.questions.find(isInvalidValue);
  if (question !== undefined) return [describeInvalid(candidate, question)];
  // In a file, an empty value and a bad value of a setting without inputs are passed over.
  const { path, text } = candidate.typed;
  const isValid = candidate.lines.every(
    ({ setting, node }) => setting !== undefined && parseSettingValue(node, setting.measure) !== undefined,
  );
  if (text !== '' && isValid) return [];
  return [
    {
      place: `--set ${path}`,
      message: text === '' ? 'has no value' : `"${text}" is not a valid value for this setting`,
    },
  ];
}

/** Lists the inputs that a setting leaves unknown or unlimited, so that they do not get their defaults. */
function markOpen(readings: readonly Reading[], stated: Layer, isSet: (path: string) => boolean): readonly FlagValue[] {
  const lists = listOpenInputs(
    readings.flatMap(({ evaluation }) => evaluation.questions),
    readings.flatMap(({ evaluation }) => evaluation.unlimited),
  );
  return lists.flatMap(([path, all]) => {
    const open = all.filter(({ input }) => !isSet(input));
    const first = readings.find(({ candidate }) => candidate.typed.path === open[0]?.setting);
    if (first === undefined) return [];
    const earlier = [stated.get(path)?.value ?? []].flat().filter((each) => typeof each === 'string');
    const paths = new Set([...earlier, ...open.map(({ input }) => input)]);
    return deriveFlag(first.candidate, path, [...paths].join(', '));
  });
}

/**
 * A setting that removes a limit can allow a delay that no input represents. Such a setting is added to
 * `practices.unread`, the list of settings that the plan does not account for, as it would be if read from a file.
 */
function markUnread(
  readings: readonly Reading[],
  stated: Layer,
  isSet: (path: string) => boolean,
): readonly FlagValue[] {
  const path = 'practices.unread';
  const unlimited = readings.filter(({ evaluation }) => evaluation.unlimited.some(({ input }) => !isSet(input)));
  const fresh = unlimited
    .flatMap(({ evaluation }) => listUnread(evaluation))
    .map(({ setting, reason, input, belowWindow, only }) => ({ setting, reason, input, belowWindow, only }));
  const [first] = unlimited;
  if (first === undefined || fresh.length === 0) return [];
  const earlier = listRecords(stated.get(path)?.value).filter((old) =>
    fresh.every(({ setting }) => setting !== old['setting']),
  );
  return [deriveFlag(first.candidate, path, JSON.stringify([...earlier, ...fresh]))];
}

/** A binary size has many decimal digits, such as 2.147483648 GB for `2gb`. */
const roundLongNumbers = (text: string): string =>
  text.replaceAll(/\d+\.\d{5,}/g, (number) => String(Number(Number(number).toPrecision(3))));

function writeNote({ candidate, evaluation, values, systems }: Reading, isSet: (path: string) => boolean): string {
  const typed = `${candidate.typed.path}=${candidate.typed.text}`;
  const read = [
    ...values.map(({ path, text }) => `${nameKey(path)} = ${roundLongNumbers(text)}`),
    ...evaluation.unlimited.filter(({ input }) => !isSet(input)).map(({ input }) => `no limit for ${nameKey(input)}`),
  ];
  const [dead] = evaluation.dead;
  const question = evaluation.questions.find(({ input }) => !isSet(input));
  const clauses = [
    ...(read.length > 0 ? [`read as ${read.join(', ')}`] : []),
    ...(dead === undefined ? [] : [`has no effect because of ${dead.because}`]),
    ...(question === undefined ? [] : [`leaves ${nameKey(question.input)} unknown (${question.why})`]),
    ...(systems.length > 0
      ? [`implies ${systems.map(({ path, text }) => `${nameKey(path)} = ${text}`).join(', ')}`]
      : []),
  ];
  return `${typed} ${clauses.length > 0 ? clauses.join('; ') : 'sets no input'}`;
}
