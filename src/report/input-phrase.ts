// Turns a flag or a profile key into words, for a reader who has no command line.
import { inputAt, isDuration, type Profile } from '../model/inputs.ts';
import { firstEffectPath, splitEffectText } from '../profile/effect-list.ts';
import { readSourceKind, resolveKey } from '../profile/short-names.ts';
import { describeDuration, describeValue, labelInput } from './html/input-words.ts';

/** A flag or a profile key within a sentence. The group makes `split` keep it. */
export const inputName = /(--[a-z][a-z-]*(?: [a-z-]+(?:,[a-z-]+)?(?=\)|$))?|\b[a-z]+(?:\.[a-zA-Z]\w*)+)/;

export interface InputPhrase {
  readonly path: string;
  /** The label of the input, with the value if the flag has one. */
  readonly words: string;
}

/** Undefined if the text names no input. */
export function phraseInput(text: string, profile: Profile): InputPhrase | undefined {
  const [word = '', value] = text.startsWith('--set ') ? text.slice('--set '.length).split('=') : text.split(' ');
  const path = word.startsWith('--') ? resolveKey(word.slice(2), readSourceKind(profile)) : word;
  if (inputAt(path) === undefined) return undefined;
  const label = labelInput(path);
  if (value === undefined) return { path, words: label };
  const values = path === firstEffectPath ? splitEffectText(value) : [value];
  const words = values.map((each) => describeValue(path, each)).join(', then ');
  // A design and a time read as part of the sentence.
  if (path === 'design') return { path, words };
  return { path, words: isDuration(path) ? describeDuration(path, value) : `${label}: ${words}` };
}
