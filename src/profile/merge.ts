import type { Fault } from '../errors/input-error.ts';
import { lastWord } from './keys.ts';
import type { Statement } from './statement.ts';
import { whereOf } from './provenance.ts';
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
  readonly ways: readonly (readonly string[])[];
  /** The explanation in the error message. */
  readonly why: string;
  /** One layer may use several alternatives, and all of them then apply. Otherwise, that is an error. */
  readonly together?: true;
}

const alternativeInputs: readonly AlternativeInputs[] = [
  {
    ways: [['consumer.commitInterval'], ['consumer.commitEvery'], ['consumer.commitBytes']],
    why: 'committing by count disables the timer unless both are set',
    together: true,
  },
  {
    ways: [['horizons.producerRetry'], ['horizons.retryDelays'], ['horizons.retryBase']],
    why: 'the maximum retry delay is either set directly or computed from a retry schedule',
  },
  {
    ways: [['inbox.responseSize'], ['inbox.columns']],
    why: 'the first extra column is the response, unless its size is set too',
    together: true,
  },
  {
    ways: [['inbox.key.columns'], ['inbox.key.type', 'inbox.key.length']],
    why: 'a key is either one column or a list of columns',
  },
];

/**
 * On RabbitMQ, the consumer timeout is also the visibility timeout (`source.lease`). Sets both inputs to the value from
 * the highest layer that has either.
 */
export function unifyTimeouts(merged: Map<string, Statement>, layers: readonly Layer[]): void {
  const paths = ['source.consumerTimeout', 'source.lease'];
  const deciding = statementIn(
    layers.find((layer) => isSaid(paths, layer)),
    paths,
  );
  if (deciding === undefined || !merged.has('source.consumerTimeout')) return;
  for (const path of paths) merged.set(path, { ...deciding, path });
}

/** Takes each input from the highest layer that has it, and drops the alternatives that a higher layer has replaced. */
export function merge(layers: readonly Layer[]): Map<string, Statement> {
  const unsaid = new Set(alternativeInputs.flatMap((group) => overriddenPaths(group, layers)));
  const merged = new Map<string, Statement>();
  for (const layer of layers) {
    for (const [path, statement] of layer) {
      if (!merged.has(path) && !unsaid.has(path)) merged.set(path, statement);
    }
  }
  return merged;
}

/** Reports mutually exclusive inputs in the same layer, unless a higher layer overrides them. */
export function contradictions(layers: readonly Layer[]): Fault[] {
  return alternativeInputs
    .filter(({ together }) => together !== true)
    .flatMap(({ ways, why }) => {
      const deciding = layers.find((layer) => ways.some((paths) => isSaid(paths, layer)));
      const [first, ...others] = ways.flatMap((paths) => statementIn(deciding, paths) ?? []);
      if (first === undefined) return [];
      return others.map((other) => ({
        ...whereOf(other),
        given: other.written,
        message: `${nameKey(other.path)} cannot be combined with ${nameKey(first.path)} (${first.place})`,
        expected: `only one of them: ${why}`,
        example: `${lastWord(other.path)}: ${other.written}`,
      }));
    });
}

/** The paths of the alternatives that the deciding layer does not use. */
function overriddenPaths({ ways }: AlternativeInputs, layers: readonly Layer[]): readonly string[] {
  const deciding = layers.find((layer) => ways.some((paths) => isSaid(paths, layer)));
  return deciding === undefined ? [] : ways.filter((paths) => !isSaid(paths, deciding)).flat();
}

const isSaid = (paths: readonly string[], layer: Layer): boolean => paths.some((path) => layer.has(path));

function statementIn(layer: Layer | undefined, paths: readonly string[]): Statement | undefined {
  return paths.map((path) => layer?.get(path)).find((statement) => statement !== undefined);
}
