// A variant is the settings of one queue and its clients. If a Terraform block creates several queues and the user
// selects none, their variants are merged here, so that one plan can cover them all.
import { systemNames } from '../../generated/names.ts';
import { isBookkeeping, joinFirstWords, listRecords } from '../../model/inputs.ts';
import type { SettingsValue } from '../../profile/index.ts';
import { findBroker } from '../../systems/brokers.ts';
import { addUnread } from './add-unread.ts';
import type { SettingsVariant } from './index.ts';
import type { UnreadSetting } from './section.ts';
import { isDeploymentInput } from './unread.ts';

const findSource = ({ layer }: SettingsVariant): string => layer.get('source.system')?.written ?? '';

/**
 * The variants that are instances of the same declarations, such as one `for_each` block: those with the most
 * declarations, preferring queues with a consumer. Empty if another variant is unrelated, which means that it has a
 * different declaration, or has fewer without coming from a module call.
 */
function listInstances(variants: readonly SettingsVariant[]): readonly SettingsVariant[] {
  const count = ({ provenance }: SettingsVariant): number => provenance?.declarations.length ?? 0;
  const [fullest] = variants.toSorted((one, other) => count(other) - count(one));
  if (fullest === undefined) return [];
  const declared = new Set(fullest.provenance?.declarations);
  const isCovered = (variant: SettingsVariant): boolean =>
    variant.provenance?.declarations.every((each) => declared.has(each)) === true &&
    (variant.provenance.hasCall || count(variant) === count(fullest));
  if (!variants.every(isCovered)) return [];
  const instances = variants.filter(
    (each) => count(each) === count(fullest) && findBroker(findSource(each)) === findBroker(findSource(fullest)),
  );
  const consumed = instances.filter(({ provenance }) => provenance?.hasConsumer);
  return consumed.length > 0 ? consumed : instances;
}

const distinct = <Item>(items: readonly Item[]): Item[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];

/**
 * Merges `practices.unread` or `practices.unknown` across variants as a union of their lists. `more` is further input
 * paths for `practices.unknown`. Any other input keeps its first value.
 */
function joinLists(first: SettingsValue, all: readonly SettingsValue[], more: readonly string[]): SettingsValue {
  if (first.path === 'practices.unread') {
    const value = distinct(all.flatMap((each) => listRecords(each.value)));
    return { ...first, value, written: JSON.stringify(value) };
  }
  if (first.path !== 'practices.unknown') return first;
  const value = distinct([...all.flatMap((each) => [each.value].flat().map(String)), ...more]).toSorted();
  return { ...first, value, written: `[${value.join(', ')}]` };
}

/** Merges variants into one with the values that they all share. A setting that differs is reported as not read. */
function combine(first: SettingsVariant, all: readonly SettingsVariant[]): SettingsVariant {
  const names = distinct(all.flatMap((each) => each.names));
  const listValues = (path: string): readonly SettingsValue[] => all.flatMap(({ layer }) => layer.get(path) ?? []);
  const inputs = new Map(all.toReversed().flatMap(({ layer }) => [...layer]));
  const differing = [...inputs.values()].filter(
    ({ path, written }) => !isBookkeeping(path) && all.some(({ layer }) => layer.get(path)?.written !== written),
  );
  const layer = new Map([...inputs].filter(([, value]) => !differing.includes(value)));
  const [source, unknown] = ['source.system', 'practices.unknown'];
  const unknownInputs = differing.filter(({ path }) => !path.startsWith('practices.') && path !== source);
  const [reason] = unknownInputs;
  if (reason !== undefined && !layer.has(unknown))
    layer.set(unknown, { path: unknown, value: [], written: '', origin: reason.origin });
  for (const [path, value] of layer) {
    if (!isBookkeeping(path)) continue;
    const paths = unknownInputs.map((each) => each.path);
    layer.set(path, joinLists(value, listValues(path), paths));
  }
  // If the queue types differ, prefer the one that the bare broker name means, such as standard SQS for `sqs`.
  const usual = systemNames.find(({ words }) => words.includes(findBroker(findSource(first))))?.system;
  const system = listValues(source).find(({ written }) => written === usual) ?? inputs.get(source);
  if (system !== undefined) layer.set(source, system);
  const unread = differing.flatMap(({ path, origin }): UnreadSetting[] =>
    origin.kind !== 'setting' || path === source || path === 'practices.unlimited' || isDeploymentInput(path)
      ? []
      : [
          {
            setting: origin.setting,
            place: { file: origin.file, line: origin.line },
            excerpts: listValues(path).flatMap(({ excerpts = [] }) => excerpts),
            reason: `it differs between ${joinFirstWords(names)}. To select one, append #NAME to the path`,
            input: path,
            hidesInput: true,
          },
        ],
  );
  const evidence = first.evidence && { ...first.evidence, unread: all.flatMap((each) => each.evidence?.unread ?? []) };
  const shared = { ...first, names, layer, isShared: true, ...(evidence && { evidence }) };
  return addUnread(shared, unread.toReversed());
}

/** The one variant to plan with. Undefined if the variants are unrelated, so that the user has to choose. */
export function findSharedVariant(variants: readonly SettingsVariant[]): SettingsVariant | undefined {
  const instances = listInstances(variants.filter(({ isSecondary }) => isSecondary !== true));
  const [first, second] = instances;
  return first === undefined || second === undefined ? first : combine(first, instances);
}
