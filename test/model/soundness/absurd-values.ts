const number = String.raw`\d[\d,]*(?:\.\d+)?`;
/** Not the end of a longer number or of a name. */
const start = String.raw`(?<![\w.,–-])`;

const countable =
  'vCPUs|rows|messages|duplicates|writes|deletes|partitions|pages|shards|replicas|nodes|instances|consumers|handlers|relays|commands|commits|transactions|units|volumes|days|hours|months|keys|times|deliveries|attempts|runs|samples|profiles|inputs';

const patterns: Readonly<Record<string, RegExp>> = {
  'a value of the program': /\bNaN\b|\bundefined\b|\bInfinity\b|\[object /,
  'an absent value': /\bn\/a\b/,
  'an unfilled template': /\{[a-z]\w*\.[\w.]+\}/,
  'an exponent': new RegExp(String.raw`${start}${number}e[-+]?\d+\b`),
  'too many digits': new RegExp(String.raw`${start}(?:[1-9][\d,]*\.\d{4,}|0\.0*[1-9]\d{4,}|[1-9][\d,]{3,}\.\d{2,})`),
  'a tiny percentage': new RegExp(String.raw`${start}0\.000\d*%`),
  'a tiny number': new RegExp(String.raw`(?<![\w.,$-])0\.000\d+(?![\d%])`),
  'a slow rate per second': new RegExp(String.raw`${start}0\.0\d+ [a-z ]+/s\b`),
  'a time beyond a century': new RegExp(String.raw`${start}(?:[4-9]\d|\d{3}|[\d,]+,\d{3}),\d{3} d\b`),
  'a huge percentage': new RegExp(String.raw`${start}[\d,]*\d{2},\d{3}%`),
  'a fraction of a byte': new RegExp(String.raw`${start}0\.\d+ B\b`),
  'a range of one value': new RegExp(String.raw`${start}(\$?${number}(?:%| \w+)?)(?:–| to )\1(?![\w.,]\w|\w)`),
  // Lines are joined, so the line number of an origin can precede the input `instances`.
  'a plural of one': new RegExp(String.raw`${start}(?<!\.yaml:)1 (?:${countable})\b`),
  'a bound that says nothing':
    /(?:at least|≥) \$?0(?![.,]?\d)|(?:at most|up to|at least|about) [<≥≤]|(at least|at most) \1/,
  'a negative zero': /[-−]\$?0(?![.,]?\d)(?= |%|$)/,
  'a sign before a bound': /[+−-]</,
  'words in place of a number':
    /an unknown number(?! of)|(?:at least|at most|up to|about) (?:an un(?:known|bounded)|never|unbounded)|(?:of|is|for|after|takes|to) never(?=[.,;)])/,
};

/** `explain` shows the arithmetic, with all its digits and with n/a for a term that does not apply. */
export const kindsInFormulas: readonly string[] = [
  'an absent value',
  'an exponent',
  'too many digits',
  'a tiny percentage',
  'a tiny number',
  'a huge percentage',
  'a time beyond a century',
  'a slow rate per second',
  'a fraction of a byte',
];

/** Each kind of value in a text that would make a reader doubt the rest, with the words around its first occurrence. */
export function findAbsurdValues(text: string, except: readonly string[] = []): readonly string[] {
  // A value can wrap, so the lines of prose are joined. Those of a table have two spaces between their cells.
  const flat = text
    .replaceAll(/^.*\n */gm, (line) => (/\S {2,}\S/.test(line) ? line : `${line.trim()} `))
    .replaceAll('\u00A0', ' ');
  return Object.entries(patterns).flatMap(([kind, pattern]) => {
    const found = except.includes(kind) ? null : pattern.exec(flat);
    return found ? [`${kind}: ${flat.slice(Math.max(0, found.index - 60), found.index + found[0].length + 40)}`] : [];
  });
}
