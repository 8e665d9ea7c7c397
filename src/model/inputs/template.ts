/** Matches a placeholder such as `{inbox.bytes}`, which stands for that metric or input. Group 1 captures the id. */
export const placeholder = /\{([A-Za-z][\w.]*)\}/g;

/** The distinct ids in the placeholders of a template, in order of appearance. */
export const listPlaceholders = (template: string): readonly string[] => [
  ...new Set(Array.from(template.matchAll(placeholder), ([, id = '']) => id)),
];

export const sentenceCase = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);

/** Joins words as "a, b and c". Intl.ListFormat is avoided because loading its locale data adds 4% to a plan's time. */
export const joinWords = (words: readonly string[]): string =>
  (words.length > 2 ? [words.slice(0, -1).join(', '), ...words.slice(-1)] : words).join(' and ');

/** Lowercases the first letter, so that a sentence can continue another one. */
export const lowerFirst = (sentence: string): string => sentence.charAt(0).toLowerCase() + sentence.slice(1);

const maxJoinedWords = 3;

/** Joins the first few words and counts the rest: "a, b, c and 2 more". */
export const joinFirstWords = (words: readonly string[]): string =>
  joinWords(
    words.length > maxJoinedWords
      ? [...words.slice(0, maxJoinedWords), `${words.length - maxJoinedWords} more`]
      : words,
  );
