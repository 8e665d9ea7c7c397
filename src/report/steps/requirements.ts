// The steps that follow from the open requirements of a design and of its systems.
import { contextOf, type Design, listMainLimits, listSetup, type Plan } from '../../model/index.ts';
import { type Owner, owners } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { type Step, writeStep } from './step.ts';

/** The owners of the conditions of designs. Any other belongs to the consumer. */
const conditionOwners: Readonly<Record<string, Owner>> = {
  'producer-is-idempotent': 'producer',
  'publish-is-confirmed': 'producer',
  'keys-are-not-evicted': 'table',
  'keys-are-persisted': 'table',
  'keys-commit-with-the-effect': 'handler',
  'event-is-within-the-window': 'handler',
  'rows-outlast-duplicates': 'cleanup',
};

const roleOwners = { producer: 'producer', source: 'consumer', effect: 'handler', store: 'table' } as const;

function describeSettings(settings: readonly string[]): Text {
  const last = settings.some((setting) => setting.includes(' ')) ? ', and ' : ' and ';
  const clauses = settings.flatMap((setting, at) => {
    // A remark in parentheses is no part of the setting.
    const [code = '', ...aside] = setting.split(/(?= \()/);
    return [at === 0 ? 'Set ' : at === settings.length - 1 ? last : ', ', { code }, ...aside];
  });
  // Without a reset policy, a group that has no committed offsets fails to start.
  const needsOffsets = settings.some((setting) => /^auto\.offset\.reset=(?:none|error)$/.test(setting));
  return [...clauses, `.${needsOffsets ? ' Start only a new service at the first offset.' : ''}`];
}

export function listRequiredSteps(plan: Plan, design: Design): readonly Step[] {
  const setups = listSetup(plan.profile, design);
  const findOwner = (id: string): Owner => {
    const setup = setups.find((each) => each.id === id);
    return setup ? (setup.owner ?? roleOwners[setup.role ?? 'store']) : (conditionOwners[id] ?? 'consumer');
  };
  const actions = listMainLimits(plan, design.key)
    .filter(({ action, limit }, at, all) => action && all.findIndex((each) => each.limit === limit) === at)
    .flatMap(({ id, limit }) =>
      writeStep(plan, findOwner(id), `${setups.find((each) => each.id === id)?.condition ?? limit}.`),
    );
  const open = [...setups, ...design.conditions(contextOf(plan.profile))].filter(({ holds }) => holds !== true);
  const settings = owners.flatMap((owner) => {
    const own = new Set(open.flatMap(({ id, setting }) => (setting && findOwner(id) === owner ? setting : [])));
    return own.size === 0 ? [] : { owner, text: describeSettings([...own]) };
  });
  return [...actions, ...settings];
}
