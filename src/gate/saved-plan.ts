import { type SavedPlanDocument, savedPlanSchema } from '../documents/plan.ts';
import { readSaved, type SavedReading } from '../documents/saved.ts';
import { InputError } from '../errors/input-error.ts';
import {
  allDesigns,
  assessProtection,
  type Design,
  growingCounts,
  isBaselineRule,
  measureHeadline,
  measureResults,
  type Plan,
  plan,
  type PlanSnapshot,
  type SnapshotFigure,
  withDeclaredDefaults,
} from '../model/index.ts';
import {
  drainInput,
  type Growth,
  type InputValue,
  type NamedSystem,
  type NamedSystems,
  type Profile,
  type ResolvedInput,
  type Role,
  roles,
  systemNames,
} from '../model/inputs.ts';
import { loadPreset, presetSources } from '../profile/embedded-presets.ts';
import { loadProfile, noSources } from '../profile/index.ts';
import { migratePath, migrateTie, migrateValue } from '../profile/migration.ts';
import { readMultiple } from '../profile/preset-capacities.ts';
import { findSystem } from '../systems/index.ts';
import { version as currentVersion } from '../version.ts';
import { isUnit } from './dimension.ts';
import { findInvalidValue } from './saved-values.ts';

/** A plan that was saved as JSON: its numbers as they were, and its profile to plan again with. */
export interface SavedPlan extends Omit<PlanSnapshot, 'name' | 'savedBy'> {
  /** The version of the tool that made it. */
  readonly version: string;
}

/** Reads a saved plan; undefined when the text is no document of this tool, so that it may be a profile. */
export function readSavedPlan(text: string): SavedReading<SavedPlan> | undefined {
  const reading = readSaved(text, savedPlanSchema);
  if (reading === undefined) return undefined;
  if (!reading.ok) return { ...reading, expected: `a profile, or ${reading.expected}` };
  const problem = findInvalidValue(reading.document);
  if (problem !== undefined)
    return { ok: false, message: `invalid saved plan: ${problem}`, expected: 'an unmodified JSON plan' };
  const { version, figures, recommendation, assessment, findings, accepted } = reading.document;
  const profile = profileOf(reading.document);
  const again = planAgain(profile, ['cost.prices']) ?? planAgain(profile, priceInputs);
  // The nodes of the service decide which of the saved prices leads.
  const pricing = again?.profile.pricing;
  const saved = {
    profile:
      again === undefined ? profile : { ...withDeclaredDefaults(profile, again.profile), ...(pricing && { pricing }) },
    figures: new Map(Object.entries(figures).map(([id, figure]) => [id, figureOf(figure)])),
  };
  // A design that was only renamed has not changed.
  const selected = findDesign(assessment ?? recommendation);
  return {
    ok: true,
    document: {
      version,
      ...saved,
      recommendation: { ...recommendation, name: (findDesign(recommendation) ?? recommendation).name },
      selected: (selected ?? assessment ?? recommendation).name,
      ...(selected && { headline: measureHeadline(saved, selected), results: measureResults(saved, selected) }),
      // What it says about its own baseline does not concern the next comparison.
      findings: findings.filter(({ rule }) => !isBaselineRule(rule)),
      ...(accepted && { accepted: accepted.filter(({ rule }) => !isBaselineRule(rule)) }),
      ...(again && { protection: assessProtection(again) }),
    },
  };
}

/** The first release saved no key. */
const findDesign = ({
  key,
  design,
  parts,
}: Pick<SavedPlanDocument['recommendation'], 'key' | 'design' | 'parts'>): Design | undefined =>
  allDesigns.find((each) =>
    key === undefined ? each.id === design && each.parts.join() === parts.join() : each.key === key,
  );

/** A saved plan has no price list, and its service may come from one. */
const priceInputs = ['cost.prices', 'cost.service'];

/** Plans the saved inputs with this version, so that what a release lacked or judged differently is no regression. */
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
 * A saved plan names its price file but does not contain it. One from another version gets the copy that `head` uses.
 * One from this version is not planned again, so that an edit of that file still shows as a change in cost.
 */
export function planSavedAgain({ profile, savedBy }: PlanSnapshot, head: Profile): Plan | undefined {
  const { priceFile } = head;
  const isSameFile = profile.inputs.get('cost.prices')?.value === head.inputs.get('cost.prices')?.value;
  const borrowsPrices = priceFile !== undefined && isSameFile && savedBy !== currentVersion;
  return planAgain(borrowsPrices ? { priceFile, ...profile } : profile, [], true);
}

function figureOf({ value, unit, label, bound, grows }: SavedPlanDocument['figures'][string]): SnapshotFigure {
  return { value, label, ...(isUnit(unit) ? { unit } : {}), ...(bound && { bound }), ...(grows && { grows }) };
}

/** The input has only the id of the system. The product that was named, which can decide a price, shows in its name. */
function findProduct({ systems = [] }: SavedPlanDocument): string | undefined {
  const saved = systems.find(({ role }) => role === 'effect');
  return saved && systemNames.find(({ name, system }) => name === saved.name && system === saved.id)?.words[0];
}

/** A saved plan has only the value that a capacity had grown to. */
function findGrowth(path: string, { written, origin }: Pick<ResolvedInput, 'written' | 'origin'>): Growth | undefined {
  if (origin.kind === 'preset' && presetSources.preset(origin.preset) !== undefined)
    return loadPreset(origin.preset).inputs.get(path)?.growth;
  const factor = readMultiple(path, written);
  return factor === undefined ? undefined : { factor, least: 0 };
}

function profileOf(document: SavedPlanDocument): Profile {
  const { name, description, inputs } = document.profile;
  const resolved = new Map<string, ResolvedInput>();
  for (const [savedPath, { value, range, written, origin }] of Object.entries(inputs)) {
    const path = migratePath(savedPath);
    const alias = path === 'effect.system' ? findProduct(document) : undefined;
    const growth = [drainInput, ...growingCounts.flat()].includes(path)
      ? findGrowth(path, { written, origin })
      : undefined;
    resolved.set(path, {
      path,
      value: migrateSavedValue(path, value),
      written: migrateValue(path, written),
      origin,
      ...(range && { range }),
      ...(alias !== undefined && { alias }),
      ...(growth && { growth }),
    });
  }
  return {
    ...(name === undefined ? {} : { name }),
    ...(description === undefined ? {} : { description }),
    inputs: resolved,
    systems: systemsIn(resolved),
  };
}

function migrateSavedValue(path: string, value: InputValue): InputValue {
  if (typeof value === 'string') return migrateValue(path, value);
  if (path !== 'ties' || typeof value !== 'object') return value;
  return value.map((tie) => (Array.isArray(tie) ? tie.map(String).map(migrateTie) : []));
}

/** The systems that the profile names, as far as the catalogue of today knows them. */
function systemsIn(inputs: ReadonlyMap<string, ResolvedInput>): NamedSystems {
  const systems: Partial<Record<Role, NamedSystem>> = {};
  for (const role of roles) {
    const id = inputs.get(`${role}.system`)?.value;
    const system = typeof id === 'string' ? findSystem(id, role) : undefined;
    if (system !== undefined) systems[role] = system;
  }
  return systems;
}
