// The value of `effect` can be a list: one write and one call or publish, in the order in which they happen. The first
// item sets `effect.kind`, and the second `effect.then`.
import type { Fault } from '../errors/input-error.ts';
import { classifyEffect, findChoice, inputs, printChoice } from '../model/inputs.ts';
import type { Layer } from './merge.ts';
import { locationOf } from './provenance.ts';
import type { Tree } from './tree.ts';

export const [firstEffectPath, secondEffectPath] = ['effect.kind', 'effect.then'] as const;

/** The items of a list in a flag or a scalar, such as `insert,email` or `[insert, email]`. */
export const splitEffectText = (text: string): readonly string[] =>
  text
    .trim()
    .replace(/^\[(.*)\]$/, '$1')
    .split(',')
    .map((item) => item.trim());

/** The items of a value that is written as a list. Undefined for any other value. */
export function splitEffects(tree: Tree): readonly Tree[] | undefined {
  if (tree.kind === 'list') return tree.items;
  if (tree.kind !== 'scalar' || !/[,[]/.test(String(tree.value))) return undefined;
  return splitEffectText(String(tree.value)).map((value) => ({ ...tree, value }));
}

/** Whether a word for an effect means a write, or a call or publish. Undefined for `none` and for an unknown word. */
export const classifyWord = (word: string): ReturnType<typeof classifyEffect> =>
  classifyEffect(findChoice(word, inputs[firstEffectPath]));

export const expectedEffects = 'one write and one call or publish, in the order in which they happen';

/** What is wrong with a list of known effects, and what to state instead. Undefined if it is valid. */
export function objectToEffects(words: readonly string[]): string | undefined {
  if (words.length === 0) return 'the list is empty. State what the handler does';
  if (words.length === 1) return undefined;
  const classes = words.map(classifyWord);
  const count = (wanted: string): number => classes.filter((each) => each === wanted).length;
  if (classes.includes(undefined)) return 'none is a producer without a handler. State it alone';
  if (count('write') > 1)
    return 'the handler has several writes. State one for their whole transaction: update, unless each is an upsert';
  return count('call') > 1
    ? 'the handler has several calls or publishes. State one, and plan each further one as a handler of its own'
    : undefined;
}

/** Rejects an `effect.then` that does not fit an `effect.kind` from another place, such as a system's default. */
export function checkEffects(merged: Layer): readonly Fault[] {
  const [first, second] = [merged.get(firstEffectPath), merged.get(secondEffectPath)];
  const objection = first && second && objectToEffects([first.written, second.written]);
  if (first === undefined || second === undefined || objection === undefined) return [];
  return [
    {
      ...locationOf(second),
      given: printChoice(second.path, second.written),
      message: `the first effect is ${printChoice(first.path, first.written)} (${first.place}), so ${objection}`,
      expected: expectedEffects,
    },
  ];
}

/**
 * The layers, most specific first, without a second effect that a more specific `effect` replaces. That short name
 * states all that the handler does, whereas the path `effect.kind` sets only the first effect.
 */
export function withoutReplacedEffect(layers: readonly Layer[]): readonly Layer[] {
  const depth = layers.findIndex((layer) => layer.get(firstEffectPath)?.short !== undefined);
  return layers.map((layer, at) =>
    depth >= 0 && at > depth && layer.has(secondEffectPath)
      ? new Map([...layer].filter(([path]) => path !== secondEffectPath))
      : layer,
  );
}
