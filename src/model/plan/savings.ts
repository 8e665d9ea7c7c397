// Finds changes that make a design cheaper, and compares a provider's services.
import { printExact } from '../../units/index.ts';
import { chooseShorterWindow } from '../capacity/covering-window.ts';
import { applyChange } from '../capacity/remedies.ts';
import { designOf } from '../designs/index.ts';
import { type Outcome, runRules, tryChange } from '../diagnosis/change.ts';
import { retainsDeadLetters } from '../evaluation/dedup-table-window.ts';
import { listAmounts, type Quote, quoteDesign } from '../cost/quote.ts';
import { runsStore } from '../cost/services.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { nameSelected } from '../designs/choices.ts';
import { type Design, type DesignContext, findKeyTable, hasSeparateKeys, usesWindow } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { type InputPath, isDuration } from '../inputs/index.ts';
import { isDatabaseServer, type Pricing, type Service } from '../inputs/prices.ts';
import { choice, findOwningLibrary, isOpen, type Profile, quantity, text, type Values } from '../inputs/profile.ts';
import { reconfigure } from '../recommend/decision.ts';
import { restate } from '../recommend/restate.ts';
import { weaknessOf } from '../recommend/guarantee.ts';
import { batchInput, findLargerBatch } from '../recommend/scale.ts';
import { allowsPartitions } from '../recommend/time-partitions.ts';
import type { Saving, ServiceCost } from '../results/bill.ts';
import type { Correction } from '../results/cure.ts';
import { storeOf, findEngine, findStore, keysAreSeparate } from '../stores/index.ts';
import { dedupTable } from '../tables/dedup-table.ts';
import { lacksKeyLoad } from './partial.ts';
import { dedupTableWindowPath } from '../tables/shared-window.ts';

/** In USD per month. A smaller saving is not worth a change. */
const smallestSaving = 1;

const proposeChange = (input: InputPath, value: string | number, advice: string): Correction => ({
  input,
  value,
  text: advice,
});

/** The other billing modes for the same store, such as provisioned instead of on demand. */
export const listModes = (profile: Profile): readonly Correction[] =>
  (profile.pricing?.otherModes ?? [])
    // A fix can have moved the keys to another store.
    .filter((service) => runsStore(service, storeOf(profile).id))
    .map(({ id, name }) => proposeChange('cost.service', id, `Use ${name}`));

const findMode = ({ pricing }: Profile, { value }: Correction): Service | undefined =>
  pricing?.otherModes?.find(({ id }) => id === value);

/** The window that the planner would choose for the dedup table, if the user has stated a longer one. */
export function findLeastDedupTableWindow(profile: Profile, design: Design): number | undefined {
  if (isOpen(profile, dedupTableWindowPath)) return undefined;
  const { value } = evaluateWith(profile, { [dedupTableWindowPath]: undefined });
  const usual = value('narrowCheck.window') ?? Infinity;
  const redrive = retainsDeadLetters(profile, design) ? 0 : (value('horizon.deadLetter') ?? 0);
  return usual >= redrive && usual < (quantity(profile, dedupTableWindowPath) ?? 0) ? usual : undefined;
}

/** The single changes that can make a design cheaper. */
export function listChanges(context: DesignContext, design: Design): readonly Correction[] {
  const { profile } = context;
  const changes: Correction[] = [];
  const isOwnTable = findOwningLibrary(profile) === undefined;
  const table = findKeyTable(design);
  if (isOwnTable && storeOf(profile).medium === 'disk' && choice(profile, 'inbox.key.order') === 'random') {
    changes.push(proposeChange('inbox.key.order', 'time-ordered', 'Use time-ordered keys, such as UUIDv7'));
  }
  if (allowsPartitions(profile) && table === dedupTable) {
    changes.push(proposeChange('inbox.shortWindow.retention', 'drop-partitions', 'Partition the dedup table by time'));
  }
  const batch = findLargerBatch(profile, design);
  if (batch !== undefined) {
    changes.push(proposeChange('inbox.messagesPerTransaction', batch, `Batch ${batch} messages per transaction`));
  }
  const window = chooseShorterWindow(context, true);
  if (usesWindow(design) && window !== undefined) {
    const advice = `Shorten the window to ${printExact(window, 's')}, which still covers every known duplicate delay`;
    changes.push(proposeChange('inbox.window', window, advice));
  }
  const resends = table === dedupTable ? findLeastDedupTableWindow(profile, design) : undefined;
  if (resends !== undefined) {
    const advice = `Shorten the resend window to ${printExact(resends, 's')}, if callers stop resending by then`;
    changes.push(proposeChange(dedupTableWindowPath, resends, advice));
  }
  return changes;
}

/** The profile after a change. Another billing mode needs its prices too. */
export function applySaving(profile: Profile, change: Correction): Profile {
  const { input, value } = change;
  const [pricing, service] = [profile.pricing, findMode(profile, change)];
  const priced = pricing && service ? { ...profile, pricing: { ...pricing, service } } : profile;
  return restate(priced, input === batchInput ? applyChange(profile, input, Number(value)) : { [input]: value });
}

/** The single change that lowers the added cost most, and adds no problem. */
export function findSaving(current: DesignContext, outcome: Outcome, quote: Quote): Saving | undefined {
  const { profile } = current;
  const selected = designOf(outcome.selected);
  if (!(quote.monthly >= smallestSaving)) return undefined;
  const compare = ({ input, value, text: advice }: Correction, other: Quote): Saving[] => {
    const fall = (id: string): number => quote.read(id) - other.read(id);
    const written = isDuration(input) ? printExact(Number(value), 's') : String(value);
    // A change that lowers the design's price but raises the whole bill (`cost.total`) is not a saving.
    return fall('cost.monthly') >= smallestSaving && !(fall('cost.total') < 0)
      ? [
          {
            input,
            value: written,
            text: advice,
            monthly: fall('cost.monthly'),
            usageMonthly: fall('cost.usageMonthly'),
          },
        ]
      : [];
  };
  const savings = [...listChanges(current, selected), ...listModes(profile)].flatMap((change): Saving[] => {
    const { input } = change;
    if (input === batchInput && !(quote.read('cost.writes') + quote.read('cost.instance') > 0)) return [];
    const { result, added } = tryChange(outcome, (stated) => applySaving(stated, change), runRules);
    if (added.length > 0) return [];
    const design = result.choice.selected;
    const advice = design === selected ? change.text : `${change.text}, with ${design.name}`;
    const service = findMode(profile, change) ?? quote.service;
    return compare({ ...change, text: advice }, quoteDesign(result.context, design, service));
  });
  return savings.toSorted((one, other) => other.monthly - one.monthly)[0];
}

/**
 * Prices the dedup keys on each service of a provider, while the effect stays in its present store. Services with the
 * strongest guarantee come first, and each group is sorted by price.
 */
export function compareServices(profile: Profile, pricing: Pricing): readonly ServiceCost[] {
  const current = text(profile, 'inbox.store') ?? '';
  const named = text(profile, 'effect.system');
  const effect = findStore(named)?.id ?? (keysAreSeparate(profile) ? named : current);
  const rows = pricing.compared.flatMap((service) => {
    const inUse = [effect, current].find((id) => id !== undefined && runsStore(service, id));
    if (inUse === undefined && (publishesOnly(profile) || findOwningLibrary(profile))) return [];
    // A second SQL engine next to the one in use is not an alternative.
    if (inUse === undefined && isDatabaseServer(service) && isDatabaseServer(pricing.service)) return [];
    const store = service === pricing.service ? current : (inUse ?? service.stores[0] ?? current);
    const hasTtl = findEngine(store)?.ttl !== undefined;
    const inputs = new Map(profile.inputs);
    if (store !== current) for (const path of storeSpecific) inputs.delete(path);
    const {
      context,
      choice: { selected: design },
    } = reconfigure(
      { ...profile, inputs, pricing: { ...pricing, service } },
      {
        'inbox.store': store,
        ...(effect !== undefined && { 'effect.system': effect }),
        ...(store !== current && hasTtl && useTtl(profile)),
      },
    );
    const quote = quoteDesign(context, design, service);
    const amounts = listAmounts(quote);
    const cost: ServiceCost = {
      service: service.id,
      design: nameSelected(context.profile, design) ?? null,
      name: design.name,
      ...amounts,
      price: amounts.monthly,
      isLowerBound: lacksKeyLoad(context.profile, design),
      weaker: hasSeparateKeys(context.profile, design),
    };
    return [{ cost, weakness: weaknessOf(context, design) }];
  });
  const strongest = Math.min(...rows.map(({ weakness }) => weakness));
  const price = (cost: ServiceCost): number => cost.monthly ?? Number.MAX_VALUE;
  return rows
    .map(({ cost, weakness }) => ({ ...cost, weaker: cost.weaker || weakness > strongest }))
    .toSorted((a, b) => Number(a.weaker) - Number(b.weaker) || price(a) - price(b));
}

/** Inputs that describe the current store and say nothing about another one. */
const storeSpecific = [
  'inbox.memory',
  'inbox.freeDisk',
  'inbox.maxWalSize',
  'provision.existing.vcpus',
  'provision.existing.iops',
  'inbox.eviction',
  'inbox.storeVersion',
  'inbox.retention.kind',
  'inbox.retention.expiryLag',
];

const useTtl = ({ inputs }: Profile): Values => ({
  'inbox.retention.kind': 'ttl',
  ...(inputs.get('design')?.value === 'time-partitioned-inbox' && { design: 'inbox-table' }),
});
