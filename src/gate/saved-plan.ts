import {
  type SavedPlanDocument,
  type SavedPlanDocumentV1,
  savedPlanSchema,
  savedPlanSchemaV1,
} from '../documents/saved-plan.ts';
import { readSaved, type SavedResult } from '../documents/saved.ts';
import { InputError } from '../errors/input-error.ts';
import {
  allDesigns,
  assessProtection,
  type Design,
  type DesignIdentity,
  growingCounts,
  isBaselineRule,
  listDesignsNamed,
  findKnownFigure,
  measureHeadline,
  measureResults,
  nameDesign,
  type Plan,
  plan,
  type PlanSnapshot,
  type SnapshotFigure,
  withDeclaredDefaults,
} from '../model/index.ts';
import {
  drainInput,
  type Growth,
  type NamedSystem,
  type NamedSystems,
  type Profile,
  type ResolvedInput,
  type Role,
  roles,
} from '../model/inputs.ts';
import { loadPreset, presetSources } from '../profile/embedded-presets.ts';
import { loadProfile, noSources } from '../profile/index.ts';
import { readMultiple } from '../profile/preset-capacities.ts';
import { findSystem } from '../systems/index.ts';
import { isUnit } from '../units/index.ts';
import { version as currentVersion } from '../version.ts';
import { migrateFigures } from './saved-figures.ts';
import { migratePlan } from './saved-plan-v1.ts';
import { renewPresets } from './saved-presets.ts';
import { findInvalidValue } from './saved-values.ts';

/** A saved plan: its metrics as they were saved, and its profile, from which it can be planned again. */
export interface SavedPlan extends Omit<PlanSnapshot, 'name' | 'savedBy'> {
  /** The version of dedup-planner that saved it. */
  readonly version: string;
}

/**
 * Parses a saved plan. Returns undefined if the text is not one of this tool's JSON documents, and so may be a profile.
 */
export function readSavedPlan(text: string): SavedResult<SavedPlan> | undefined {
  const result = readSaved<SavedPlanDocument | SavedPlanDocumentV1>(text, savedPlanSchema, savedPlanSchemaV1);
  if (result === undefined) return undefined;
  if (!result.ok) return { ...result, expected: `a profile, or ${result.expected}` };
  const document = result.document.schema === 'dedup-planner/plan/v1' ? migratePlan(result.document) : result.document;
  const problem = findInvalidValue(document);
  if (problem !== undefined)
    return { ok: false, message: `invalid saved plan: ${problem}`, expected: 'an unmodified JSON plan' };
  const { version, recommendation, assessment, findings, accepted } = document;
  const profile = restoreProfile(document);
  const currentPlan = planAgain(profile, ['cost.prices']) ?? planAgain(profile, priceInputs);
  // Keep the cloud service's pricing, because prices can decide which design is recommended.
  const pricing = currentPlan?.profile.pricing;
  const saved = {
    profile:
      currentPlan === undefined
        ? profile
        : { ...withDeclaredDefaults(profile, currentPlan.profile), ...(pricing && { pricing }) },
    figures: new Map(
      Object.entries(migrateFigures(document)).map(([id, figure]) => [id, toSnapshotFigure(id, figure)]),
    ),
  };
  // Use the current names of the designs, so that a design that a release renamed does not appear as a change.
  const selected = findDesign(profile, assessment);
  return {
    ok: true,
    document: {
      version,
      ...saved,
      recommendation: { ...recommendation, name: (findDesign(profile, recommendation) ?? recommendation).name },
      selected: { ...assessment, name: (selected ?? assessment).name },
      ...(selected && { headline: measureHeadline(saved, selected), results: measureResults(saved, selected) }),
      // Drop the findings from the saved plan's comparison with its own baseline. They do not apply to this comparison.
      findings: findings.filter(({ rule }) => !isBaselineRule(rule)),
      ...(accepted && { accepted: accepted.filter(({ rule }) => !isBaselineRule(rule)) }),
      ...(currentPlan && { protection: assessProtection(currentPlan) }),
    },
  };
}

/** The current declaration of a saved design. Its name decides only among variants with the same parts. */
function findDesign(profile: Profile, { design, parts, name }: DesignIdentity): Design | undefined {
  const named = design === null ? allDesigns : listDesignsNamed(design);
  const alike = named.filter((each) => nameDesign(profile, each).parts.join() === parts.join());
  return named.find((each) => each.name === name) ?? alike[0];
}

/** The inputs to unset if a saved plan cannot be planned without its price file, which may also define its service. */
const priceInputs = ['cost.prices', 'cost.service'];

/**
 * Plans the saved inputs with this version, so that differences between releases do not appear as regressions. Returns
 * undefined if this version rejects the inputs.
 * @param unset The inputs to remove first.
 * @param unused Whether to search for stated inputs that the plan does not use.
 */
function planAgain(base: Profile, unset: readonly string[], unused = false): Plan | undefined {
  try {
    return plan(loadProfile({ base, unset }, noSources), { comparison: false, unused });
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/**
 * Plans the stated inputs of a saved plan for a comparison with `head`. Undefined if this version cannot plan them.
 *
 * A saved plan names its price file but does not contain it. If another version saved the plan, it borrows the price
 * file of `head`. If this version saved it, it does not, so planning fails and the caller keeps the saved costs. An
 * edit to the price file then still shows as a change in cost.
 */
export function planSavedAgain({ profile, savedBy }: PlanSnapshot, head: Profile): Plan | undefined {
  const { priceFile } = head;
  const isSameFile = profile.inputs.get('cost.prices')?.value === head.inputs.get('cost.prices')?.value;
  const borrowsPrices = priceFile !== undefined && isSameFile && savedBy !== currentVersion;
  const renewed = renewPresets(profile, head);
  return planAgain(borrowsPrices ? { priceFile, ...renewed } : renewed, [], true);
}

function toSnapshotFigure(
  id: string,
  { value, unit, bound, grows }: SavedPlanDocument['figures'][string],
): SnapshotFigure {
  const label = findKnownFigure(id)?.label ?? id;
  return { value, label, ...(isUnit(unit) ? { unit } : {}), ...(bound && { bound }), ...(grows && { grows }) };
}

/**
 * Recovers how a capacity, such as the drain rate, scales with the throughput. A saved plan has only the scaled value,
 * so the rule is taken from the preset that set the input, or from a multiple that the user wrote, such as `3x`.
 */
function findGrowth(path: string, { written, origin }: Pick<ResolvedInput, 'written' | 'origin'>): Growth | undefined {
  if (origin.kind === 'preset' && presetSources.preset(origin.preset) !== undefined)
    return loadPreset(origin.preset).inputs.get(path)?.growth;
  const factor = readMultiple(path, written);
  return factor === undefined ? undefined : { factor, least: 0 };
}

function restoreProfile(document: SavedPlanDocument): Profile {
  const { name, description, inputs } = document.profile;
  const resolvedInputs = new Map<string, ResolvedInput>();
  for (const [path, { unit: _unit, ...input }] of Object.entries(inputs)) {
    const growth = [drainInput, ...growingCounts.flat()].includes(path) ? findGrowth(path, input) : undefined;
    resolvedInputs.set(path, { path, ...input, ...(growth && { growth }) });
  }
  return {
    ...(name === undefined ? {} : { name }),
    ...(description === undefined ? {} : { description }),
    inputs: resolvedInputs,
    systems: findNamedSystems(resolvedInputs),
  };
}

/** Looks up the broker and the databases that the profile names. Omits a system that this version does not know. */
function findNamedSystems(inputs: ReadonlyMap<string, ResolvedInput>): NamedSystems {
  const systems: Partial<Record<Role, NamedSystem>> = {};
  for (const role of roles) {
    const id = inputs.get(`${role}.system`)?.value;
    const system = typeof id === 'string' ? findSystem(id, role) : undefined;
    if (system !== undefined) systems[role] = system;
  }
  return systems;
}
