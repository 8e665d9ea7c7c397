import { InputError } from '../errors/input-error.ts';
import {
  databaseOf,
  designOf,
  findEngine,
  findStore,
  type Plan,
  type Step,
  storeOf,
  type TableRole,
  type TableSpec,
  hasSecondEffect,
  keysAreSeparate,
  writesByScript,
} from '../model/index.ts';
import { findOwningLibrary } from '../model/inputs.ts';
import { keysOwnRow, listSpecs } from './design.ts';
import type { DdlOptions, Side } from './schema.ts';

/** The stores that `ddl` can print code for. `steps` describes the handler's steps in prose instead of code. */
export const ddlTargets = ['postgres', 'mysql', 'redis', 'mongodb', 'dynamodb', 'steps'] as const;

export type DdlTarget = (typeof ddlTargets)[number];

export const isDialect = (target: DdlTarget): target is 'postgres' | 'mysql' =>
  target === 'postgres' || target === 'mysql';

/**
 * The name of the store that holds the producer's outbox or the consumer's dedup state. It defaults to the dedup store,
 * and then to the database of the effect.
 */
function readStoreName({ profile: { inputs } }: Plan, side: Side): string | undefined {
  const own = side === 'producer' ? inputs.get('outbox.store') : undefined;
  const name = (own ?? inputs.get('inbox.store') ?? inputs.get('effect.system'))?.value;
  return typeof name === 'string' ? name : undefined;
}

/** For each table role, the non-SQL stores that code can be printed for. Other stores fall back to `steps`. */
const codedRoles: Readonly<Record<TableRole, readonly DdlTarget[]>> = {
  keys: ['redis', 'mongodb', 'dynamodb'],
  claims: ['redis', 'mongodb', 'dynamodb'],
  offsets: ['redis', 'mongodb', 'dynamodb'],
  'dedup-table': ['redis', 'mongodb', 'dynamodb'],
  'call-results': [],
  outbox: [],
  'consumer-outbox': [],
};

/** The handler steps that the non-SQL code implements. A table that needs any other step falls back to `steps`. */
const codedSteps: ReadonlySet<Step> = new Set(['insert-key', 'claim-key', 'complete-claim', 'advance-offset']);

/** Offsets must stay with the effect, and Redis cannot stand in for a database whose transactions roll back. */
const keepsOffsetsElsewhere = (plan: Plan): boolean =>
  listSpecs(plan, 'consumer').some(({ role }) => role === 'offsets') &&
  (!writesByScript(plan.profile) || keysAreSeparate(plan.profile));

function hasCode(plan: Plan, target: DdlTarget, side: Side): boolean {
  if (isDialect(target)) return true;
  // The code for the other stores has a place for only one effect.
  if (hasSecondEffect(plan.profile)) return false;
  if (side === 'consumer' && keysOwnRow(plan)) return findStore(target)?.rowId !== undefined;
  if (target === 'redis' && keepsOffsetsElsewhere(plan)) return false;
  const specs = listSpecs(plan, side);
  const isCoded = ({ role, steps }: TableSpec): boolean =>
    codedRoles[role].includes(target) && steps(plan.profile).every((step) => codedSteps.has(step));
  return specs.length > 0 && specs.every(isCoded);
}

/** The requested store, or else the profile's, if there is code for the design in it. */
export function chooseTarget(plan: Plan, requested: DdlTarget | undefined, side: Side): DdlTarget {
  const stated = findEngine(readStoreName(plan, side))?.id;
  const target = requested ?? ddlTargets.find((id) => id === stated) ?? 'steps';
  return hasCode(plan, target, side) ? target : 'steps';
}

/**
 * Rejects a run in which neither `--for` nor the profile names a store. The output is often piped into a database
 * client, so it must not silently fall back to prose.
 */
export function requireStore(plan: Plan, requested: DdlTarget | undefined, { short }: DdlOptions): void {
  if (requested !== undefined || plan.profile.inputs.has('inbox.store')) return;
  if (findEngine(readStoreName(plan, 'consumer')) !== undefined) return;
  if (plan.profile.systems?.effect?.unchecked !== undefined && listSpecs(plan, 'consumer').length === 0) return;
  // --short rejects every target but SQL.
  const [targets, alternative] =
    short === true
      ? [ddlTargets.filter(isDialect), '']
      : [ddlTargets, ', or use --for steps for the handler steps in words'];
  throw new InputError([
    {
      place: '--for',
      message: `the profile names no dedup store. Choose one${alternative}`,
      expected: `one of ${targets.join(', ')}`,
      example: '--for postgres',
    },
  ]);
}

/** Explains why the output describes the handler in prose although `--for steps` was not requested. */
export function explainSteps(plan: Plan, requested: DdlTarget | undefined): readonly string[] {
  if (requested === 'steps' || findOwningLibrary(plan.profile) || chooseTarget(plan, requested, 'consumer') !== 'steps')
    return [];
  if (listSpecs(plan, 'consumer').length === 0 && designOf(plan.selected).hasUniqueRow !== true) return [];
  const [name, database] = [requested ?? readStoreName(plan, 'consumer'), databaseOf(plan.profile)];
  const store = name === database?.id ? database : findEngine(name);
  const lack =
    store === undefined ? 'The profile names no known database' : `There is no code for this design on ${store.name}`;
  const isMoved = requested === 'redis' && storeOf(plan.profile) !== store && keepsOffsetsElsewhere(plan);
  const reason = isMoved ? 'Redis stores offsets only with the effect and the keys in Redis (--database redis)' : lack;
  return [`${reason}, so the handler steps are given in words. Use --for postgres or --for mysql for SQL.`];
}
