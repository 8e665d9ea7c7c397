// Sizes one candidate of the decision: chooses the values that the profile leaves open, in a fixed order.
import { publishesOnly } from '../delivery/relay.ts';
import type { DesignContext } from '../designs/design.ts';
import { contextOf, evaluateProfile, type Evaluation } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import { isOpen, type Profile, type Values, withValues } from '../inputs/profile.ts';
import { statesPartitions } from '../tables/inbox.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import type { ChooseDesigns, DesignChoice } from './choice.ts';
import type { Deployed } from './contest.ts';
import { assumesPartitions, countPartitions, partitionInput, recountPartitions } from './partitions.ts';
import { growCounts } from './preset-counts.ts';
import { chooseScale, type Scale } from './scale.ts';
import { chooseInterval } from './time-partitions.ts';

/**
 * An evaluated profile that includes the planner's choices. All later steps of planning read this one configuration.
 */
export interface Configuration {
  readonly evaluation: Evaluation;
  readonly context: DesignContext;
  readonly choice: DesignChoice;
  /** The batch size or shard count that the planner chose so that the store sustains the load. */
  readonly scale?: Scale | undefined;
}

export const toDeployed = ({ context, choice }: Configuration): Deployed => ({ context, design: choice.selected });

/** Returns the profile with the values that the step has chosen, or undefined if it changes none. */
type SizingStep = (
  sofar: Configuration,
  choose: ChooseDesigns,
) => { profile: Profile; scale?: Scale | undefined } | undefined;

const withChosen = ({ profile }: DesignContext, values: Values): Profile => withValues(profile, values, 'default');

const assumePartitions: SizingStep = ({ context, choice }) => {
  const count = countPartitions(context, choice.selected);
  return count === 1 ? undefined : { profile: withChosen(context, { [partitionInput]: count }) };
};

/** Only the batch size and the shards need a search. The window comes from a formula. */
const chooseScaleAndWindow: SizingStep = ({ context, choice, evaluation }, choose) => {
  const scale = chooseScale(context, choice.selected, choose);
  const window = evaluation.read('window.configured');
  const isLonger = isOpen(context.profile, 'inbox.window') && window !== constants.usualWindow.value;
  if (scale === undefined && !isLonger) return undefined;
  return { profile: withChosen(context, { ...scale?.values, ...(isLonger && { 'inbox.window': window }) }), scale };
};

/** A batch reduces the partitions that the load needs. */
const reducePartitions: SizingStep = ({ context, choice, scale }) =>
  scale === undefined || !assumesPartitions(context.profile)
    ? undefined
    : { profile: withChosen(context, { [partitionInput]: recountPartitions(context.profile, choice.selected) }) };

/** This comes last, so that a batch is preferred to more partitions or cleanup workers than a preset has. */
const growPresetCounts: SizingStep = ({ context, choice }) => {
  const profile = growCounts(context, choice.selected);
  return profile && { profile };
};

const consumerSteps = [assumePartitions, chooseScaleAndWindow, reducePartitions, growPresetCounts];
const producerSteps = [growPresetCounts];

function evaluate(profile: Profile, choose: ChooseDesigns, scale?: Scale): Configuration {
  const evaluation = evaluateProfile(profile);
  const context = contextOf(profile, evaluation.read);
  return { evaluation, context, choice: choose(context), scale };
}

function runSteps(open: Profile, choose: ChooseDesigns): Configuration {
  let sized = evaluate(open, choose);
  for (const step of publishesOnly(open) ? producerSteps : consumerSteps) {
    const chosen = step(sized, choose);
    if (chosen !== undefined) sized = evaluate(chosen.profile, choose, chosen.scale ?? sized.scale);
  }
  return sized;
}

/**
 * Sizes a candidate with daily time partitions, and again with shorter ones if it needs them. The interval is part of
 * the primary key, so partitions that the profile states keep theirs at any load.
 * @param choose gives the candidate's design, which can change with each value that is chosen
 */
export function size(open: Profile, choose: ChooseDesigns): Configuration {
  const daily = runSteps(open, choose);
  const interval = statesPartitions(open) ? undefined : chooseInterval(toDeployed(daily));
  return interval === undefined ? daily : runSteps(withValues(open, { [intervalInput]: interval }, 'default'), choose);
}
