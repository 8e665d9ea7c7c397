/** In a template, `{inbox.bytes}` stands for that metric or input. The group is its id. */
export const placeholder = /\{([A-Za-z][\w.]*)\}/g;

/** The ids that a template names, each once, in order. */
export const listPlaceholders = (template: string): readonly string[] => [
  ...new Set(Array.from(template.matchAll(placeholder), ([, id = '']) => id)),
];

/** Words at the beginning of a sentence. */
export const sentenceCase = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);

/** "a, b and c". Loading the locale data for Intl.ListFormat would add 4% to the time of a plan. */
export const joinWords = (words: readonly string[]): string =>
  (words.length > 2 ? [words.slice(0, -1).join(', '), ...words.slice(-1)] : words).join(' and ');

/** A sentence as the continuation of another. */
export const lowerFirst = (sentence: string): string => sentence.charAt(0).toLowerCase() + sentence.slice(1);

const mostJoined = 3;

/** `a, b, c and 2 more`. */
export const joinFirstWords = (words: readonly string[]): string =>
  joinWords(words.length > mostJoined ? [...words.slice(0, mostJoined), `${words.length - mostJoined} more`] : words);
