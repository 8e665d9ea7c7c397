// Compares designs as each would be deployed: with the batch size, shards, partitions and interval that the planner
// would choose for that design, instead of those that it chose for the selected one.
import { printEstimate } from '../../units/index.ts';
import { joinKeys } from '../capacity/demand-figures.ts';
import { listStoredTables } from '../capacity/demand.ts';
import { type Design, type DesignContext } from '../designs/design.ts';
import type { Evaluation } from '../evaluation/evaluation.ts';
import { quantity } from '../inputs/profile.ts';
import { placeholder } from '../inputs/template.ts';
import type { Rejection } from '../results/plan.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { chooseDesigns } from './choice.ts';
import { configureFor } from './decision.ts';
import { checkDesign, rankDesign, rejectionOf } from './ranking.ts';
import { partitionInput } from './partitions.ts';
import { batchInput, shardInput } from './scale.ts';

/** The profile and metrics of a design with its own batch size, shard count, partition count and interval. */
interface Deployment {
  readonly context: DesignContext;
  /** Present only if one of those values differs from the plan's. */
  readonly evaluation?: Evaluation;
}

/** Caches the deployments of each plan by their set of tables. Designs with the same tables have the same load. */
const deployments = new WeakMap<DesignContext, Map<string, Deployment>>();

function searchDeployment(context: DesignContext, design: Design): Deployment {
  const own = configureFor(context.profile, design);
  const isSame = ([batchInput, shardInput, partitionInput, intervalInput] as const).every(
    (path) => quantity(own.context.profile, path) === quantity(context.profile, path),
  );
  return isSame ? { context } : own;
}

/** Gives a design the batch size, shards and partitions that it would get if the user had selected it. */
export function deployDesign(context: DesignContext, design: Design): Deployment {
  const keyOf = (each: Design): string => joinKeys(listStoredTables(context.profile, each));
  const key = keyOf(design);
  if (key === '') return { context };
  const known =
    deployments.get(context) ?? new Map<string, Deployment>([[keyOf(chooseDesigns(context).selected), { context }]]);
  const deployment = known.get(key) ?? searchDeployment(context, design);
  deployments.set(context, known.set(key, deployment));
  return deployment;
}

/** Why a design is not the recommended one, with the price and the writes of each as deployed; undefined if it is. */
export function compareDeployed(context: DesignContext, design: Design, recommended: Design): Rejection | undefined {
  if (design === recommended) return undefined;
  const deploy = (each: Design): DesignContext => deployDesign(context, each).context;
  const rejection = rejectionOf(context, checkDesign(context, design), rankDesign(context, recommended), deploy);
  if (rejection.step !== 'cost') return rejection;
  return { ...rejection, reason: fillDifferences(rejection.reason, context, deployDesign(context, design)) };
}

/**
 * Fills in the `{metric}` placeholders whose value in the deployment differs from the plan's. A report would otherwise
 * fill them with the plan's values.
 */
const fillDifferences = (template: string, planned: DesignContext, { context, evaluation }: Deployment): string =>
  template.replaceAll(placeholder, (written, id: string) => {
    const [value, unit] = [context.value(id), evaluation?.figures.find((figure) => figure.id === id)?.unit];
    return value === undefined || unit === undefined || value === planned.value(id)
      ? written
      : printEstimate(value, unit);
  });
