import {
  type Design,
  designOf,
  findKeyPlace,
  hasDedupTable,
  type HeadlineFigures,
  ignoresDuplicates,
  inputNumber,
  keepsExpired,
  lacksRowRetention,
  listOwnTables,
  measureDesign,
  measureTables,
  outboxTable,
  type Plan,
  publishesOnly,
  readResults,
  usesOutbox,
  measureConsumerOutbox,
} from '../../model/index.ts';
import { findOwningLibrary } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { joinWithCommas, joinSentences, type Text } from '../content.ts';
import { printHeadline } from '../headline.ts';
import { omitUndefined, templateText } from '../template.ts';
import { describeProducer } from '../sections/load.ts';
import { describeExpired } from '../sections/row-details.ts';
import { boundsMerge } from '../steps/handler.ts';
import type { Depth } from './form.ts';
import { negligible } from './provision.ts';

const describeFootprint = ({ rows, size }: HeadlineFigures): readonly Text[] => {
  const amounts = omitUndefined([rows, size]).map((figure) => printHeadline(figure));
  return amounts.length === 0 ? [] : [[...joinWithCommas(amounts), '.']];
};

/** The producer's outbox or a library's table of messages, which no design of the consumer replaces. */
const measureOutbox = (plan: Plan): HeadlineFigures =>
  plan.figures.has('outbox.bytes') ? measureTables(plan, designOf(plan.selected), [outboxTable]) : {};

/**
 * Describes the size of the outbox in the plan with the fixes. If the outbox is never cleaned without them, its size as
 * stated comes first. The load is included unless it is negligible.
 */
export function describeOutbox(stated: Plan, fixed: Plan): readonly Text[] {
  const { profile, provisioning } = fixed;
  if (!usesOutbox(profile)) return [];
  const [before, after] = [measureOutbox(stated), measureOutbox(fixed)];
  if (after.size === undefined)
    return profile.inputs.has('outbox.rowRetention') ? [] : [['Not sized (', { code: 'outbox.rowRetention' }, ').']];
  const { vcpus = 0, iops = 0, diskBytes = 0 } = provisioning.outbox ?? {};
  const isSlight = vcpus < negligible.vcpus && iops < negligible.iops && diskBytes < negligible.disk;
  const library = findOwningLibrary(profile, 'outbox');
  const sentences = omitUndefined<Text>([
    library && `${library.name}'s table:`,
    ...(before.size?.grows && !after.size.grows ? describeFootprint(before) : []),
    before.size?.value === after.size.value ? undefined : 'With the fix:',
    ...describeFootprint(after),
    // For a profile without a consumer, the "Provision" part of the summary already gives the load.
    publishesOnly(profile) || profile.inputs.has('outbox.store')
      ? undefined
      : ['Its load is not estimated (', { code: 'outbox.store' }, ').'],
    publishesOnly(profile) || (isSlight && provisioning.outbox?.usageMonthly === undefined)
      ? undefined
      : describeProducer(fixed),
  ]);
  return [joinSentences(sentences)];
}

/**
 * Describes the bytes that dedup keys add to the user's own rows. Only the length of the key is counted, because the
 * row layout is unknown. The size is computed only for the selected design.
 */
function describeBareKeys(plan: Plan, design: Design): readonly Text[] {
  const { size } = readResults(plan);
  if (design.key !== plan.selected.key || size === undefined) return [];
  const data = plan.profile.systems?.effect?.rowId === undefined ? 'table' : 'data';
  const place = size.grows ? `your ${data} in a year` : 'the rows of {inbox.rowRetention}';
  const length = printEstimate(inputNumber(plan.profile, 'uniqueKey.length'), 'B');
  const added = printEstimate(size.value, 'B');
  return [templateText(`Before compression, a key of ${length} adds ${added} to ${place}.`, plan)];
}

export function describeMerge(plan: Plan, design: Design): readonly Text[] {
  const size = lacksRowRetention(plan.profile, design) ? readResults(plan).size : undefined;
  const unbounded = size
    ? ` Without that limit, it reads every key: ${printEstimate(size.value, 'B')} after a year.`
    : '';
  return boundsMerge(plan, design)
    ? [templateText(`Each one reads {warehouse.mergeBytes} of keys (--window).${unbounded}`, plan)]
    : [];
}

function describeUniqueKey(plan: Plan): Text {
  const [rows, bytes] = ['rows', 'totalBytes'].map((name) => plan.figures.get(`uniqueKey.${name}`)?.value ?? 0);
  const period = plan.profile.inputs.has('inbox.rowRetention') ? '{inbox.rowRetention}' : 'a year, and keep growing';
  const added = `${printEstimate(bytes ?? 0, 'B')} to the ${printEstimate(rows ?? 0, 'row')}`;
  return templateText(`The key and its index add ${added} of ${period}.`, plan);
}

function describeDesignSize(plan: Plan, design: Design): readonly Text[] {
  const outbox = measureConsumerOutbox(plan, design);
  const ofOutbox = (opening: string): readonly Text[] =>
    outbox?.size ? [[opening, printHeadline(outbox.size), '.'].flat()] : [];
  if (design.hasUniqueRow && plan.figures.has('uniqueKey.bytes'))
    return [joinSentences([describeUniqueKey(plan), ...ofOutbox('The outbox takes ')])];
  const figures = measureDesign(plan, design);
  if (outbox !== undefined)
    return describeFootprint(figures).map((total) =>
      joinSentences([
        total,
        ...(design.hasUniqueRow ? ['That is the outbox.'] : ofOutbox('Of that, the outbox takes ')),
      ]),
    );
  if (listOwnTables(design).length > 0 || hasDedupTable(design) || figures.size !== undefined)
    return describeFootprint(figures);
  if (ignoresDuplicates(design)) return [];
  const keys = findKeyPlace(plan.profile, design) ? describeBareKeys(plan, design) : [];
  return [joinSentences(['No dedup table is added.', ...keys])];
}

/** Says why the size of a design is more than its rows times their bytes. */
export function noteExpired(sized: readonly { readonly plan: Plan; readonly design: Design }[]): string | undefined {
  if (!sized.some(({ plan, design }) => listOwnTables(design).some((table) => keepsExpired(plan, table))))
    return undefined;
  return `${sized.length > 1 ? 'Sizes include' : 'That includes'} expired rows that wait for the cleanup.`;
}

/** The size of the recommended design, for a summary that has no comparison table. */
export function describeSizes(plan: Plan, depth: Depth): readonly Text[] {
  const design = designOf(plan.recommendation);
  const tables = listOwnTables(design).map((table) => ({ table, plan }));
  const expired = depth === 'summary' ? noteExpired([{ plan, design }]) : describeExpired(plan, tables);
  const sentences = omitUndefined([...describeDesignSize(plan, design), expired]);
  return sentences.length === 0 ? [] : [joinSentences(sentences)];
}
