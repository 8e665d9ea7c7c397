import type { Fault } from '../errors/input-error.ts';
import { shapePaths } from '../model/index.ts';
import { lastSegment } from './keys.ts';
import type { Statement } from './statement.ts';
import { locationOf } from './provenance.ts';
import { nameKey } from './input-names.ts';

/**
 * The input values of one source, by path. A source is the flags, the library values, a file, a preset, a system's
 * defaults or the built-in defaults. Lists of layers are ordered by precedence, highest first.
 */
export type Layer = ReadonlyMap<string, Statement>;

/**
 * Inputs that set the same thing in different ways. The highest layer that uses any of them decides which way applies.
 */
interface AlternativeInputs {
  /** The input paths of each alternative. */
  readonly alternatives: readonly (readonly string[])[];
  /** The explanation in the error message. */
  readonly why: string;
  /** One layer may use several alternatives, and all of them then apply. Otherwise, that is an error. */
  readonly canCombine?: true;
}

const alternativeInputs: readonly AlternativeInputs[] = [
  {
    alternatives: [['consumer.commitInterval'], ['consumer.commitEvery'], ['consumer.commitBytes']],
    why: 'committing by count disables the timer unless both are set',
    canCombine: true,
  },
  {
    alternatives: [['horizons.producerRetry'], ['horizons.retryDelays'], ['horizons.retryBase']],
    why: 'the maximum retry delay is either set directly or computed from a retry schedule',
  },
  {
    alternatives: [['inbox.responseSize'], ['inbox.columns']],
    why: 'the first extra column is the response, unless its size is set too',
    canCombine: true,
  },
  {
    alternatives: [['inbox.key.columns'], ['inbox.key.type', 'inbox.key.length']],
    why: 'a key is either one column or a list of columns',
  },
];

/**
 * On RabbitMQ, the consumer timeout is also the visibility timeout (`source.lease`). Sets both inputs to the value from
 * the highest layer that has either.
 */
export function unifyTimeouts(merged: Map<string, Statement>, layers: readonly Layer[]): void {
  const paths = ['source.consumerTimeout', 'source.lease'];
  const winner = findStatement(
    layers.find((layer) => hasAnyPath(paths, layer)),
    paths,
  );
  if (winner === undefined || !merged.has('source.consumerTimeout')) return;
  for (const path of paths) merged.set(path, { ...winner, path });
}

/** Takes each input from the highest layer that has it, and drops the alternatives that a higher layer has replaced. */
export function merge(layers: readonly Layer[]): Map<string, Statement> {
  const replacedPaths = new Set(alternativeInputs.flatMap((group) => listOverriddenPaths(group, layers)));
  const merged = new Map<string, Statement>();
  for (const layer of layers) {
    for (const [path, statement] of layer) {
      if (!merged.has(path) && !replacedPaths.has(path)) merged.set(path, statement);
    }
  }
  return merged;
}

/** Reports mutually exclusive inputs in the same layer, unless a higher layer overrides them. */
export function findContradictions(layers: readonly Layer[]): Fault[] {
  return alternativeInputs
    .filter(({ canCombine }) => canCombine !== true)
    .flatMap(({ alternatives, why }) => {
      const winningLayer = layers.find((layer) => alternatives.some((paths) => hasAnyPath(paths, layer)));
      const [first, ...others] = alternatives.flatMap((paths) => findStatement(winningLayer, paths) ?? []);
      if (first === undefined) return [];
      return others.map((other) => ({
        ...locationOf(other),
        given: other.written,
        message: `${nameKey(other.path)} cannot be combined with ${nameKey(first.path)} (${first.place})`,
        expected: `only one of them: ${why}`,
        example: `${lastSegment(other.path)}: ${other.written}`,
      }));
    });
}

/** The paths of the alternatives that the deciding layer does not use. */
function listOverriddenPaths({ alternatives }: AlternativeInputs, layers: readonly Layer[]): readonly string[] {
  const winner = layers.find((layer) => alternatives.some((paths) => hasAnyPath(paths, layer)));
  return winner === undefined ? [] : alternatives.filter((paths) => !hasAnyPath(paths, winner)).flat();
}

const hasAnyPath = (paths: readonly string[], layer: Layer): boolean => paths.some((path) => layer.has(path));

function findStatement(layer: Layer | undefined, paths: readonly string[]): Statement | undefined {
  return paths.map((path) => layer?.get(path)).find((statement) => statement !== undefined);
}

/** A key or column that a preset has already is in the preset's row size, so stating it again must not replace that. */
export function keepPresetShape(merged: Map<string, Statement>, layers: readonly Layer[]): void {
  for (const path of shapePaths) {
    const ofPreset = layers.map((layer) => layer.get(path)).find((each) => each?.origin.kind === 'preset');
    if (ofPreset !== undefined && ofPreset.value === merged.get(path)?.value) merged.set(path, ofPreset);
  }
}
