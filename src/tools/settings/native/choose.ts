// Decides which system each typed setting belongs to. A typed setting is a broker's or client's own setting that the
// user gives on the command line, as in `--set max.poll.records=100`. A `Candidate` is one possible meaning of its
// name.
import type { Fault, FlagValue } from '../../../profile/index.ts';
import { isProfileKey, lastSegment } from '../../../profile/keys.ts';
import { suggestPaths } from '../../../profile/suggestions.ts';
import { findBroker } from '../../../systems/brokers.ts';
import { type Candidate, findCandidates } from './candidates.ts';
import { evaluateCandidate, findImpliedInputs } from './evaluate.ts';
import { describeAmbiguous, describeForeign, describeOpenUnit, describeUnknown, describeUnused } from './faults.ts';
import { judgeFit, listNamedSystems, type SystemInputs } from './fit.ts';
import { findOption } from './options.ts';

/** The meaning of each typed setting. */
export interface Choices {
  /** The most distinctive names first. */
  readonly chosen: readonly Candidate[];
  /**
   * Flags that are passed on to the profile loader: names that resemble no known setting, and profile keys that are not
   * settings of the profile's systems.
   */
  readonly unknown: readonly FlagValue[];
  readonly faults: readonly Fault[];
}

/** Chooses a meaning for each setting, using the systems that the profile names and that the other settings imply. */
export function chooseMeanings(settings: readonly FlagValue[], stated: SystemInputs): Choices {
  const chosen: Candidate[] = [];
  const unknown: FlagValue[] = [];
  const faults: Fault[] = [];
  const inputs = new Map(stated);
  const options = settings.map((typed) => ({ typed, candidates: listMeanings(typed, stated) }));
  // The most distinctive names come first, so that the order of the flags does not matter.
  for (const { typed, candidates } of options.toSorted(
    (left, right) => rateVagueness(left.candidates) - rateVagueness(right.candidates),
  )) {
    const choice =
      describeUnused(typed, candidates) ??
      describeOpenUnit(typed, candidates, stated) ??
      (candidates.length === 0 ? describeUnknown(typed) : choose(typed, candidates, inputs, chosen));
    if (choice === undefined || ('message' in choice && isProfileKey(typed.path))) unknown.push(typed);
    else if ('message' in choice) faults.push(choice);
    else {
      chosen.push(choice);
      for (const [path, text] of listImplied(choice, inputs, chosen)) inputs.set(path, text);
    }
  }
  return { chosen, unknown, faults };
}

const isOfSource = (candidate: Candidate, inputs: SystemInputs): boolean =>
  ['named', 'possible'].includes(judgeFit(candidate, inputs).is);

/**
 * The possible meanings of a typed setting. An option that `findOption` finds for one of the profile's systems is the
 * only meaning, unless a setting known from configuration files supplies the same input. That definition is preferred,
 * because it handles the setting's special values.
 */
function listMeanings(typed: FlagValue, stated: SystemInputs): readonly Candidate[] {
  const candidates = findCandidates(typed, listNamedSystems(stated));
  const option = findOption(typed, stated);
  if (option === undefined) return candidates;
  const isCovered = candidates
    .filter((each) => isOfSource(each, stated))
    .flatMap(listInputs)
    .some((input) => listInputs(option).includes(input === 'source.consumerTimeout' ? 'source.lease' : input));
  return isCovered ? candidates : [option];
}

/**
 * Whether the typed name is also the last segment of an input that it sets, like `partitions`. It then implies no
 * system.
 */
export const isOwnWord = (candidate: Candidate): boolean =>
  listInputs(candidate).some((path) => lastSegment(path) === candidate.typed.path);

/** The inputs, such as `source.system`, that a setting implies and the profile does not have yet. */
export function listImplied(candidate: Candidate, inputs: SystemInputs, others: readonly Candidate[]): SystemInputs {
  const fit = judgeFit(candidate, inputs, others);
  return 'implies' in fit && !isOwnWord(candidate) ? fit.implies : new Map();
}

const listInputs = ({ lines }: Candidate): readonly string[] =>
  lines.flatMap(({ setting }) => setting?.reads ?? []).map(({ input }) => input);

const isPlainWord = ({ typed }: Candidate): boolean => /^[a-z]+$/.test(typed.path);

/** A grouping key. Candidates with the same result belong to one system, so any of them will do. */
const identifySystem = (candidate: Candidate): string => {
  const { inputs } = findImpliedInputs(candidate);
  const system = inputs['source.system'] ?? (inputs['source.kind'] === undefined ? candidate.kind.system : undefined);
  return system === undefined ? `${candidate.kind.id} ${candidate.client}` : findBroker(system);
};

const pickOnePerSystem = (candidates: readonly Candidate[]): readonly Candidate[] =>
  candidates.filter((each) => each === candidates.find((other) => identifySystem(other) === identifySystem(each)));

function rateVagueness(candidates: readonly Candidate[]): number {
  const isVague = pickOnePerSystem(candidates).length > 1 || candidates.some(isPlainWord);
  return isVague ? Number.MAX_SAFE_INTEGER : candidates.length;
}

function choose(
  typed: FlagValue,
  candidates: readonly Candidate[],
  inputs: SystemInputs,
  chosen: readonly Candidate[],
): Candidate | Fault {
  // A profile key, such as `partitions`, never refers to a second broker into which the source delivers.
  const possible = candidates.filter((each) =>
    isProfileKey(typed.path) ? isOfSource(each, inputs) : judgeFit(each, inputs).is !== 'foreign',
  );
  const fitting = prefer(possible, (each) => isOfSource(each, inputs));
  if (fitting.length === 0) return describeForeign(typed, pickOnePerSystem(candidates), inputs);
  const useful = prefer(fitting, hasEffect);
  const isNamed = (each: Candidate): boolean =>
    judgeFit(each, inputs).is === 'named' || chosen.some(({ kind }) => kind === each.kind);
  const exact = prefer(
    prefer(useful, isNamed),
    ({ kind }) => listNamedSystems(inputs).includes(kind.system) && kind.part !== 'link',
  );
  const distinct = pickOnePerSystem(exact);
  const [first] = distinct;
  if (first === undefined) return describeAmbiguous(typed, distinct, []);
  if (isNamed(first)) return first;
  // A plain word such as `ttl` or `timeout` is a setting of only one system, but users mean many things by it. It is
  // therefore ambiguous if it also resembles a profile key that the setting does not set.
  const keys = isPlainWord(first) ? suggestPaths(typed.path) : [];
  const isClear =
    keys.every((key) => listInputs(first).includes(key)) && (!isPlainWord(first) || listInputs(first).length > 0);
  return distinct.length === 1 && isClear ? first : describeAmbiguous(typed, distinct, keys);
}

function hasEffect(candidate: Candidate): boolean {
  const { values, unlimited } = evaluateCandidate(candidate);
  return values.length + unlimited.length > 0;
}

/** The candidates that pass a test, or all if none does. */
function prefer(candidates: readonly Candidate[], test: (candidate: Candidate) => boolean): readonly Candidate[] {
  const passing = candidates.filter(test);
  return passing.length > 0 ? passing : candidates;
}
