import type { SavedPlanDocument, SavedPlanDocumentV1 } from '../documents/saved-plan.ts';
import { allDesigns, type DesignIdentity, listDesignsNamed, nameChoice } from '../model/index.ts';
import { systemNames } from '../model/inputs.ts';
import { migratePath, migrateTie, migrateValue } from '../profile/migration.ts';

type SavedInput = SavedPlanDocument['profile']['inputs'][string];

const renamedParts: ReadonlyMap<string, string> = new Map([
  ['narrow-key-check', 'dedup-table'],
  ['external-idempotency-key', 'provider-key'],
]);

function migrateDesign({
  key,
  design: family,
  parts: saved,
  name,
}: SavedPlanDocumentV1['recommendation']): DesignIdentity {
  const parts = saved.map((part) => renamedParts.get(part) ?? part);
  const design = allDesigns.find((each) =>
    key === undefined ? each.id === family && each.parts.join() === parts.join() : each.key === key,
  );
  const named = design ?? listDesignsNamed(family)[0];
  return { design: (named && nameChoice(named)) ?? null, parts, name: design?.name ?? name };
}

function migrateInput(path: string, input: SavedInput): SavedInput {
  const { value, written } = input;
  if (typeof value === 'string')
    return { ...input, value: migrateValue(path, value), written: migrateValue(path, written) };
  if (path !== 'ties' || typeof value !== 'object') return input;
  return { ...input, value: value.map((tie) => (Array.isArray(tie) ? tie.map(String).map(migrateTie) : [])) };
}

/** The product that the user named as the effect's database, which can decide the price. */
function findProduct({ systems = [] }: SavedPlanDocumentV1): string | undefined {
  const saved = systems.find(({ role }) => role === 'effect');
  return saved && systemNames.find(({ name, system }) => name === saved.name && system === saved.id)?.words[0];
}

export function migratePlan(saved: SavedPlanDocumentV1): SavedPlanDocument {
  const assessment = migrateDesign(saved.assessment ?? saved.recommendation);
  const inputs = Object.fromEntries(
    Object.entries(saved.profile.inputs).map(([path, input]) => [migratePath(path), migrateInput(path, input)]),
  );
  const [effect, design, alias] = [inputs['effect.system'], inputs['design'], findProduct(saved)];
  if (effect !== undefined && alias !== undefined) inputs['effect.system'] = { ...effect, alias };
  // As in a profile of 0.4.0, this name can stand for a design that sends an idempotency key.
  if (design?.value === 'at-least-once' && assessment.design === 'provider-key')
    inputs['design'] = { ...design, value: 'provider-key', written: 'provider-key', alias: design.value };
  return {
    ...saved,
    schema: 'dedup-planner/plan/v2',
    profile: { ...saved.profile, inputs },
    recommendation: migrateDesign(saved.recommendation),
    assessment,
  };
}
