// Resolves inputs that overlap or contradict each other while a profile is loaded. A layer holds the values
// (statements) of one source, such as the flags, a file or a preset. Lists of layers are ordered by precedence, highest
// first.
import type { Fault } from '../errors/input-error.ts';
import { findStore, listDesignsNamed } from '../model/index.ts';
import { findSystem } from '../systems/index.ts';
import { firstEffectPath, secondEffectPath } from './effect-list.ts';
import type { Layer } from './merge.ts';
import type { Statement } from './statement.ts';
import { defaultProvenance, locationOf } from './provenance.ts';
import { listMeanings } from '../model/inputs.ts';

export const firstOf = (layers: readonly Layer[], path: string): Statement | undefined =>
  layers.find((layer) => layer.has(path))?.get(path);

/** The id of the effect's system as a dedup store, if it can be one. */
export const findOwnStore = (database: Statement | undefined): string | undefined =>
  findSystem(database?.written ?? '')?.traits?.includes('holds-keys') === true
    ? database?.written
    : findStore(database?.written)?.id;

/**
 * If `inbox.store` names the same product as `effect.system`, gives it the id of the effect's store, so that the two
 * are planned as one store.
 */
export function unifyStore(layers: readonly Layer[]): readonly Layer[] {
  const [database, store] = [firstOf(layers, 'effect.system'), firstOf(layers, 'inbox.store')];
  const id = findOwnStore(database);
  if (id === undefined || store === undefined || findStore(store.written) !== undefined) return layers;
  if (!listMeanings(store.written).some(({ name, words }) => name && words[0] === (database?.alias ?? id)))
    return layers;
  const unified = { ...store, value: id, written: id };
  return layers.map((layer) => (layer.get(store.path) === store ? new Map(layer).set(store.path, unified) : layer));
}

/** The dedup store defaults to the effect's store. */
export function defaultStore(layers: readonly Layer[]): Layer {
  const id = findOwnStore(firstOf(layers, 'effect.system'));
  if (id === undefined) return new Map();
  const path = 'inbox.store';
  const origin = defaultProvenance.origin(undefined);
  return new Map([[path, { path, value: id, written: id, origin, ...defaultProvenance.where(undefined, path) }]]);
}

/** The id that the variants of a design share, such as `keyed-inbox` for both inboxes. */
export const familyOf = (name: unknown): string | undefined => listDesignsNamed(String(name))[0]?.id;

/** The inputs that also say which design is used, each with a test for disagreement with `design`. */
const disagreements: Readonly<Record<string, (design: unknown, other: unknown) => boolean>> = {
  'practices.reliesOn': (design, other) =>
    familyOf(design) !== familyOf(other) &&
    !(other === 'nothing' && (design === 'at-most-once' || design === 'natural-idempotence')),
  'inbox.retention.kind': (design, other) =>
    design === (other === 'drop-partitions' ? 'inbox-table' : 'time-partitioned-inbox'),
};

const disagrees = (design: Statement | undefined, { path, value }: Statement): boolean =>
  design !== undefined && disagreements[path]?.(design.value, value) === true;

/** Inputs that the type of a system determines, as opposed to settings that a user can tune. */
const structural = ['source.kind', 'source.singleOwner', 'effect.kind', 'effect.transactional'];

/**
 * The paths at which a preset's values no longer apply, because the user named another source or database than the
 * preset.
 */
function replacedPaths(layers: readonly Layer[]): readonly string[] {
  return (['source', 'effect'] as const).flatMap((role) => {
    const [named, ...earlier] = layers.flatMap((layer) => layer.get(`${role}.system`) ?? []);
    if (named === undefined || named.origin.kind === 'preset' || earlier.some(({ value }) => value === named.value))
      return [];
    const filled: readonly string[] = (findSystem(named.written)?.defaults[role] ?? []).map(({ path }) => path);
    const store = findStore(firstOf(layers, 'inbox.store')?.written);
    const followsEffect = store !== undefined && store === findStore(earlier[0]?.written);
    // A system is that of only one of two effects, so it does not say what the handler does.
    const isKept = (path: string): boolean =>
      path === firstEffectPath && firstOf(layers, secondEffectPath) !== undefined;
    return [
      ...structural.filter((path) => filled.includes(path) && !isKept(path)),
      ...(followsEffect ? ['inbox.store'] : []),
    ];
  });
}

/** The layers, most specific first, without the statements that a more specific design or system overrides. */
export function withoutOverridden(layers: readonly Layer[]): readonly Layer[] {
  const replaced = replacedPaths(layers);
  const designDepth = layers.findIndex((layer) => layer.has('design'));
  if (designDepth < 0 && replaced.length === 0) return layers;
  const design = firstOf(layers, 'design');
  const isOverridden = (statement: Statement, depth: number): boolean =>
    (depth > designDepth && disagrees(design, statement)) ||
    (statement.origin.kind === 'preset' && replaced.includes(statement.path));
  return layers.map((layer, depth) => new Map([...layer].filter(([, statement]) => !isOverridden(statement, depth))));
}

/** Returns an error for each stated input that implies a different design than the input `design`. */
export function designConflicts(statedInputs: Layer): readonly Fault[] {
  const design = statedInputs.get('design');
  if (design === undefined) return [];
  return [...statedInputs.values()]
    .filter((other) => disagrees(design, other))
    .map((other) => ({
      ...locationOf(design),
      given: design.written,
      message: `design is ${design.written}, but ${other.path} is ${other.written} (${other.place})`,
      expected: 'the same design in both places, or only one of them',
      example: `design: ${design.written}`,
    }));
}
