import { input, search, select } from '@inquirer/prompts';
import { InputError, loadProfile, type ProfileRequest, type ProfileSources } from '../../../profile/index.ts';
import { listMeanings, type Profile, type Role, simplifyName } from '../../../model/inputs.ts';
import type { PromptStreams } from '../../io.ts';
import { PacedInput } from './paced-input.ts';
import { type Choices, isInherited, type Question, questions, unanswered } from './questions.ts';
import { findQuestion, listSystemsNamed } from '../../../profile/system-names.ts';
import { findClosestMatch } from '../../../units/index.ts';

/** The values that the user entered, keyed by input path, and the resulting profile. */
export interface Answers {
  readonly enteredValues: ReadonlyMap<string, string>;
  /** By input path, a YAML comment that explains a value which was derived from an answer instead of entered. */
  readonly comments: ReadonlyMap<string, string>;
  readonly profile: Profile;
}

/** Asks the questions of `init`. The values of the preset are offered as default answers. */
export async function interview(
  { input: terminal, output }: PromptStreams,
  start: ProfileRequest,
  sources: ProfileSources,
): Promise<Answers | 'cancelled'> {
  const pacedInput = new PacedInput(terminal);
  try {
    return await askAll({ input: pacedInput, output }, start, sources);
  } catch (error) {
    if (isExit(error)) return 'cancelled';
    throw error;
  } finally {
    pacedInput.release();
  }
}

/** Whether a prompt was aborted by Ctrl-C or by the end of the input. */
const isExit = (error: unknown): error is Error => error instanceof Error && error.name === 'ExitPromptError';

async function askAll(conversation: PromptStreams, start: ProfileRequest, sources: ProfileSources): Promise<Answers> {
  const { preset } = start;
  const enteredValues = new Map<string, string>();
  const comments = new Map<string, string>();
  const load = (extraValues: Readonly<Record<string, string>> = {}): Profile => {
    const flags = [...enteredValues, ...Object.entries(extraValues)].map(([path, text]) => ({
      flag: path,
      path,
      text,
    }));
    return loadProfile({ ...start, flags }, sources);
  };
  let profile = preset === undefined ? undefined : load();
  for (const question of questions) {
    const { path, when, toInputs = (text: string) => ({ [path]: text }) } = question;
    if (when?.(profile) === false) continue;
    const previousProfile = profile;
    const current = previousProfile?.inputs.get(path);
    const presetValue = isInherited(current) ? current?.written : undefined;
    const isNew = (text: string): boolean => text !== unanswered && text !== presetValue;
    const validate = (text: string): true | string =>
      !isNew(text) || validateProfile(() => load(toInputs(text, previousProfile)));
    const choices = question.choices?.(previousProfile);
    // If the preset names no system, preselect "no answer", so that pressing Enter leaves the preset unchanged.
    const defaultChoice =
      presetValue ?? (preset !== undefined && question.searchRole !== undefined ? unanswered : undefined);
    const answer = await (
      choices === undefined
        ? askQuantity(question, presetValue, validate, conversation)
        : askChoice(question, listValid(choices, presetValue, validate), defaultChoice, conversation)
    ).catch((error: unknown) => {
      if (question.isOptional && isExit(error) && !error.message.includes('SIGINT')) return unanswered;
      throw error;
    });
    // Skipping a follow-up question also discards the earlier answer that depends on it.
    if (answer === unanswered && enteredValues.delete(question.followsUp ?? '')) profile = load();
    if (!isNew(answer)) continue;
    for (const [key, text] of Object.entries(toInputs(answer, previousProfile))) enteredValues.set(key, text);
    if (question.explain !== undefined) comments.set(path, question.explain(answer, previousProfile));
    profile = load();
  }
  return { enteredValues, comments, profile: profile ?? load() };
}

type Validate = (text: string) => true | string;

/** Prompts for a number with a unit. An empty answer is valid; the plan then reports the value that it assumes. */
async function askQuantity(
  { prompt, addUnit = (text) => text }: Question,
  presetValue: string | undefined,
  validate: Validate,
  conversation: PromptStreams,
): Promise<string> {
  const withUnit = (text: string): string =>
    text === presetValue || text.trim() === '' ? text.trim() : addUnit(text.trim());
  const answer = await input(
    {
      message: prompt,
      validate: (text) => validate(withUnit(text)),
      transformer: (text, { isFinal }) => (isFinal ? withUnit(text) : text),
      ...(presetValue !== undefined && { default: presetValue }),
    },
    conversation,
  );
  return withUnit(answer);
}

/**
 * Removes the choices that contradict the preset or an earlier answer. A selection prompt cannot reject an answer after
 * it is chosen.
 */
function listValid(choices: Choices, presetValue: string | undefined, validate: Validate): Choices {
  const valid = Object.entries(choices).filter(([value]) => validate(value) === true);
  if (presetValue === undefined) return Object.fromEntries(valid);
  // Do not offer "no answer", because a profile cannot unset a value that it inherits from its preset.
  const { [unanswered]: _unanswered, ...others } = Object.fromEntries(valid);
  return { ...others, [presetValue]: choices[presetValue] ?? presetValue };
}

function askChoice(
  { prompt, searchRole }: Question,
  choices: Choices,
  defaultChoice: string | undefined,
  conversation: PromptStreams,
): Promise<string> {
  const describe = (value: string): { value: string; name: string } => ({ value, name: choices[value] ?? value });
  const options = { pageSize: 8, ...(defaultChoice !== undefined && { default: defaultChoice }) };
  if (searchRole === undefined)
    return select({ ...options, message: prompt, choices: Object.keys(choices).map(describe) }, conversation);
  const source = (term: string | undefined) => searchSystems(term ?? '', choices, searchRole).map(describe);
  return search({ ...options, message: `${prompt} (type to search)`, source }, conversation);
}

/** Returns true if the profile loads, and otherwise the loader's first error as a message for the prompt. */
function validateProfile(load: () => unknown): true | string {
  try {
    load();
    return true;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const [fault] = error.faults;
    const hint =
      fault?.suggestion === undefined
        ? fault?.expected && `expected ${fault.expected}`
        : `did you mean ${fault.suggestion}?`;
    return [fault?.message, hint].filter(Boolean).join('; ');
  }
}

/** The system ids in `choices` that match a search term, best first. The "no answer" choice is always kept. */
export function searchSystems(term: string, choices: Choices, role: Role): readonly string[] {
  const ids = Object.keys(choices);
  const normalizedTerm = simplifyName(term.trim());
  if (normalizedTerm === '') return ids;
  const systems = ids.filter((id) => id !== unanswered);
  const exactMatches = (findQuestion(term, role)?.question?.choices ?? [term]).flatMap((name) => [
    ...listMeanings(name).map(({ words }) => words[0]),
    ...listSystemsNamed(name),
  ]);
  const hasWord = (id: string): boolean =>
    `${choices[id]} ${id}`
      .split(/[\s(]+/)
      .some((_word, index, words) => simplifyName(words.slice(index).join('')).startsWith(normalizedTerm));
  const candidates = [
    ...exactMatches.filter((id) => systems.includes(id)),
    ...systems.filter((id) => simplifyName(id).startsWith(normalizedTerm)),
    ...systems.filter(hasWord),
  ];
  const matches = candidates.length > 0 ? new Set(candidates) : [findClosestMatch(term, systems) ?? []].flat();
  return [...matches, ...ids.filter((id) => id === unanswered)];
}
