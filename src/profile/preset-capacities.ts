import type { Fault } from '../errors/input-error.ts';
import { evaluateProfile, growingCounts } from '../model/index.ts';
import { drainInput, scaleToThroughput, precedenceOf, type Profile, withValues } from '../model/inputs.ts';
import { parseQuantity } from '../units/index.ts';
import type { Layer } from './merge.ts';
import { retypeFlag, locationOf } from './provenance.ts';
import { firstOf } from './reconcile.ts';
import type { Statement } from './statement.ts';

/** The factor of a drain rate that is written as a multiple of the throughput, such as `3x`. */
export function readMultiple(path: string, text: string): number | undefined {
  const factor = path === drainInput && /[x×]\s*$/i.test(text) ? parseQuantity(text, '1') : undefined;
  return factor?.ok === true && factor.value > 0 ? factor.value : undefined;
}

function readThroughput(layers: readonly Layer[]): number | undefined {
  const value = firstOf(layers, 'workload.throughput')?.value;
  return typeof value === 'number' ? value : undefined;
}

/**
 * Lets a capacity in a preset grow with the throughput, but never fall below its value at the preset's own throughput.
 * For example, a drain rate of `3x` in a preset for 100 msg/s is at least 300 msg/s.
 */
function addGrowthFloor(statement: Statement, layerThroughput: number): Statement {
  const { path, value, growth } = statement;
  if (growth?.least === 0) return { ...statement, growth: { ...growth, least: growth.factor * layerThroughput } };
  const isCount = growth === undefined && growingCounts.flat().some((each) => each === path);
  return isCount && typeof value === 'number'
    ? { ...statement, growth: { factor: value / layerThroughput, least: value } }
    : statement;
}

/**
 * Records how a preset's capacities, such as its partition count, may grow with the throughput (`growth`), and converts
 * a drain rate such as `3x` to msg/s.
 * @param layers the values from each source of the profile, such as flags, a file or a preset, the most specific first
 */
export function settleCapacities(layers: readonly Layer[]): { layers: readonly Layer[]; faults: readonly Fault[] } {
  const [throughput, drain] = [readThroughput(layers), firstOf(layers, drainInput)];
  if (throughput === undefined) return { layers, faults: drain?.growth ? [rejectMultiple(drain)] : [] };
  const settled = layers.map((layer, depth) => {
    const layerThroughput = readThroughput(layers.slice(depth)) ?? throughput;
    const settle = (stated: Statement): Statement => {
      const statement = stated.origin.kind === 'preset' ? addGrowthFloor(stated, layerThroughput) : stated;
      return statement.path === drainInput ? scaleToThroughput(statement, throughput) : statement;
    };
    return new Map([...layer].map(([path, statement]) => [path, settle(statement)]));
  });
  return { layers: settled, faults: [] };
}

const rejectMultiple = (drain: Statement): Fault => ({
  ...locationOf(drain),
  message: `"${drain.written}" is a multiple of the throughput, which is not set`,
  expected: '--throughput as well, or a rate',
  example: retypeFlag(drain.origin, '6000/s') ?? 'drainRate: 6000/s',
});

/**
 * Removes a preset's drain rate if the user states a processing time, from which the rate is then computed. A fixed
 * rate in a preset is the rate limit of an external provider, so it stays unless the computed rate is lower.
 */
export function withStatedCapacity(profile: Profile): Profile {
  const drain = profile.inputs.get(drainInput);
  if (
    drain?.origin.kind !== 'preset' ||
    precedenceOf(profile, 'consumer.workTime') <= precedenceOf(profile, drainInput)
  )
    return profile;
  const without = withValues(profile, { [drainInput]: undefined });
  const limit = drain.growth === undefined ? Number(drain.value) : Infinity;
  return evaluateProfile(without).read('drain.rate') < limit ? without : profile;
}
