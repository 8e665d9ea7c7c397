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
  /** Names that resemble no setting, and short names that are none of this system. The profile loader takes them. */
  readonly unknown: readonly FlagValue[];
  readonly faults: readonly Fault[];
}

/** Chooses by the systems of the profile, and by those that the other settings imply. */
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

/** An option of a named system wins, unless a file's setting fills the same input: that one knows its special values. */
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

/** A word of the planner's own, such as `partitions`, implies no system. */
export const isOwnWord = (candidate: Candidate): boolean =>
  listInputs(candidate).some((path) => lastSegment(path) === candidate.typed.path);

/** The systems that a setting adds to a profile. */
export function listImplied(candidate: Candidate, inputs: SystemInputs, others: readonly Candidate[]): SystemInputs {
  const fit = judgeFit(candidate, inputs, others);
  return 'implies' in fit && !isOwnWord(candidate) ? fit.implies : new Map();
}

const listInputs = ({ lines }: Candidate): readonly string[] =>
  lines.flatMap(({ setting }) => setting?.reads ?? []).map(({ input }) => input);

const isPlainWord = ({ typed }: Candidate): boolean => /^[a-z]+$/.test(typed.path);

/** Candidates with the same key are alternatives within one system; any of them will do. */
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
  // The planner's own names, such as `partitions`, never mean a broker behind the source.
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
  // `ttl` and `timeout` are settings of one system each, but people mean many things by them.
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
