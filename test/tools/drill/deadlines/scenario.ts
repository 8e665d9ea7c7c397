import { toValues } from '../../../../src/model/capacity/cure.ts';
import { withValues } from '../../../../src/model/inputs.ts';
import { type Profile, quantity } from '../../../../src/model/inputs/profile.ts';
import type { QuantityPath } from '../../../../src/model/inputs/index.ts';
import { plan } from '../../../../src/model/plan/plan.ts';
import { type Given, profileOf } from '../../../model/given.ts';
import { firstFix } from '../../../model/inspect.ts';

/** A profile with its plan. Consumers take their settings from the profile, so they run what was planned. */
export interface Scenario {
  readonly profile: Profile;
  /** The rule that the cure of the plan removes. */
  readonly rule: string | undefined;
  readonly predict: (metric: string) => number | undefined;
  /** The same profile after each option of the cure. */
  readonly cures: readonly { readonly fix: string; readonly profile: Profile }[];
}

export function planScenario(given: Given): Scenario {
  const profile = profileOf(given);
  const planned = plan(profile);
  const [cure, { figures }] = [firstFix(planned), planned];
  return {
    profile,
    rule: cure?.rules[0],
    predict: (metric) => figures.get(metric)?.value,
    cures: (cure?.options ?? []).map((option) => ({
      fix: option.map(({ text }) => text).join(', and '),
      profile: withValues(profile, toValues(option)),
    })),
  };
}

/** Fails for a plan without a cure, which would otherwise leave nothing to test. */
export function listCures({ cures }: Scenario): Scenario['cures'] {
  if (cures.length === 0) throw new Error('The plan offers no cure.');
  return cures;
}

export function readSetting(profile: Profile, path: QuantityPath): number {
  const value = quantity(profile, path);
  if (value === undefined) throw new Error(`The profile has no ${path}.`);
  return value;
}

export const readMilliseconds = (profile: Profile, path: QuantityPath): number => readSetting(profile, path) * 1000;

/** Messages are numbered from 0. */
export const listMessages = (count: number): number[] => Array.from({ length: count }, (_, message) => message);

/** How often the handler ran for each message of the backlog. */
export const countRuns = (processed: readonly number[], backlog: number): number[] =>
  listMessages(backlog).map((message) => processed.filter((each) => each === message).length);

/** Catches a hang. It does not measure speed. */
export const patience = { timeout: 180_000, interval: 250 };
