import { describe, expect, it } from 'vitest';
import { type Plan } from '../../../src/index.ts';
import { byEffort } from '../../effort.ts';
import { countProperties } from './counts.ts';
import { diagnosisProperties } from './diagnosis.ts';
import { planFully, properties as answerProperties } from './properties.ts';
import { Dice, drawService } from './services.ts';
import { verdictProperties } from './verdict.ts';

/** Set TEST_SEED to try other services. */
export const firstSeed = Number(process.env['TEST_SEED'] ?? 1) * 1_000_000;

const properties = { ...answerProperties, ...countProperties, ...diagnosisProperties, ...verdictProperties };

/** A test takes one group, which keeps it far below the timeout. */
const groupSize = byEffort(25, 50);
/** The same services find nothing new, so only a run that draws its own takes 2,000 instead of 500. */
const groupsPerHalf = byEffort(1, process.env['TEST_SEED'] === undefined ? 5 : 20);

export const printFlags = (given: object): string =>
  Object.entries(given)
    .map(([path, text]) => `--set ${path}=${text}`)
    .join(' ');

/** Tests every property on one half of the services. Each half is a file, so that they run in parallel. */
export function testServices(half: 0 | 1): void {
  const starts = Array.from({ length: groupsPerHalf }, (_, group) => firstSeed + (2 * group + half) * groupSize);
  const applied = new Set<string>();

  describe.each(starts)(`${groupSize} random services from seed %i`, (first) => {
    const services = Array.from({ length: groupSize }, (_, index) => ({
      seed: first + index,
      ...drawService(first + index),
    }));
    const plans = new Map<number, Plan>();

    it('have 4 to 12 inputs, and none is rejected', () => {
      for (const { seed, given } of services) plans.set(seed, planFully(given));
      expect(services.filter(({ given }) => Object.keys(given).length < 4 || Object.keys(given).length > 12)).toEqual(
        [],
      );
    });

    it.each(Object.entries(properties))('%s', (name, property) => {
      const faults = services.flatMap(({ seed, ...service }) => {
        const planned = plans.get(seed) ?? planFully(service.given);
        const found = property({ ...service, planned, seed, dice: new Dice(seed + 2 ** 40) });
        if (found !== undefined) applied.add(name);
        return (found ?? []).filter(Boolean).map((fault) => `${fault}\n  ${printFlags(service.given)}`);
      });
      expect(faults).toEqual([]);
    });

    it('cover logs and queues', () => {
      const kinds = services.map(
        ({ seed, given }) => (plans.get(seed) ?? planFully(given)).profile.inputs.get('source.kind')?.value,
      );
      plans.clear();
      expect(new Set(kinds)).toEqual(new Set(['log', 'queue']));
    });
  });

  it('every property applied to some service', () => {
    // A small sample can lack a rare case.
    const unapplied = Object.keys(properties).filter((name) => !applied.has(name));
    expect(unapplied.length, unapplied.join()).toBeLessThanOrEqual(byEffort(2, 0));
  });
}
