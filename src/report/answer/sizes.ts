import {
  type Design,
  designOf,
  type DesignResources,
  expiringTable,
  findAlternative,
  hasShortWindow,
  haveSameTables,
  listOwnTables,
  metricOf,
  offsetsTable,
  outboxTable,
  partitionedTable,
  type Plan,
  publishesOnly,
  shortTable,
  storeOf,
  type TableSpec,
  usesOutbox,
  usesWindow,
} from '../../model/index.ts';
import { findOwner, quantity } from '../../model/inputs.ts';
import { toDaily } from '../../units/index.ts';
import {
  type Amount,
  amountOf,
  type Cell,
  joinedByCommas,
  plainText,
  type TableColumn,
  type Text,
} from '../content.ts';
import { headlinePrice, printCost } from '../sections/cost.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { differsBy } from '../sections/problem.ts';
import { present, sentenceCase, templateText } from '../template.ts';
import { explainRows, keepsExpired } from './added-rows.ts';
import { describeKeysOnly } from './key-only.ts';
import { type Comparison, labelLine, type Part } from './parts.ts';
import { isAssumed } from './workload.ts';

/** The state of a design or of one of its tables. */
interface Footprint {
  readonly label: Text;
  readonly tables: readonly TableSpec[];
  /** Within the window. The size also has the expired ones. */
  readonly rows: Amount | undefined;
  readonly bytes: Amount | undefined;
  readonly writes: Amount | undefined;
  /** The partition count is not known. */
  readonly isPerPartition?: true;
  /** It describes the plan before its fixes. */
  readonly isUnfixed?: true;
  readonly price?: number | null;
}

/** A plan sizes only one of several designs with the same tables. */
export const findResources = ({ provisioning }: Plan, design: Design): DesignResources | undefined =>
  provisioning.designs.find((each) => haveSameTables(designOf(each), design));

export const findPrice = (plan: Plan, design: Design): number | null => {
  const priced = design.key === plan.assessment.key ? plan.cost : findResources(plan, design);
  return priced === undefined ? 0 : headlinePrice(plan, priced);
};

function nameTable({ profile }: Plan, table: TableSpec): string {
  const isKeys = storeOf(profile).medium === 'memory' && (table === expiringTable || table === shortTable);
  return isKeys ? 'dedup keys' : table === shortTable ? 'dedup table' : table.label;
}

function measureTable(plan: Plan, table: TableSpec): Footprint {
  const [rows = '', steady = '', peak = '', writesPerSecond = ''] = [
    'rows',
    'bytes',
    'peakBytes',
    'writesPerSecond',
  ].map((name) => metricOf(table, name));
  const bytes = keepsExpired(plan, table) ? peak : steady;
  const isPerPartition = table === offsetsTable && isAssumed(plan, 'source.partitions');
  return {
    label: nameTable(plan, table),
    tables: [table],
    rows: amountOf(plan, isPerPartition ? 'position.rowsPerPartition' : rows),
    bytes: amountOf(plan, isPerPartition ? 'position.bytesPerPartition' : bytes),
    writes: amountOf(plan, writesPerSecond),
    ...(isPerPartition && { isPerPartition }),
  };
}

/** One footprint for each table of a design, or that of its state in a stream processor. */
function measureTables(plan: Plan, design: Design): readonly Footprint[] {
  const tables = listOwnTables(design);
  if (design.hasUniqueRow) {
    const bytes = amountOf(plan, 'uniqueKey.bytes');
    const period = plan.profile.inputs.has('inbox.rowRetention') || bytes === undefined ? '' : ', added in 30 d';
    return [{ label: `unique key${period}`, tables, rows: undefined, bytes, writes: undefined }];
  }
  if (tables.length > 0 || !hasShortWindow(design)) return tables.map((table) => measureTable(plan, table));
  const [rows, bytes, writes] = ['rows', 'bytes', 'writesPerSecond'].map((name) =>
    amountOf(plan, `narrowCheck.${name}`),
  );
  return [{ label: 'state store', tables, rows, bytes, writes }];
}

/** @param role such as `yours` */
function measureDesign(plan: Plan, design: Design, role?: string): Footprint {
  const tables = measureTables(plan, design);
  const add = (part: 'rows' | 'bytes' | 'writes'): Amount | undefined => {
    const known = tables.filter(({ isPerPartition }) => !isPerPartition || part === 'writes' || tables.length === 1);
    const [first, ...others] = present(known.map((table) => table[part]));
    if (first === undefined || others.length === 0) return first;
    return { value: others.reduce((sum, { value }) => sum + value, first.value), unit: first.unit };
  };
  const names = tables.map(({ label }) => plainText(label));
  const name = names.length === 0 ? 'no table' : names.join(' + ').replace('stored offsets + ', 'offsets + ');
  // The metrics of the plan have the batch and the shards of the selected design.
  const own = findResources(plan, design);
  const deploy = (amount: Amount | undefined, value: number | undefined): Amount | undefined =>
    amount && value !== undefined && value !== amount.value && own?.selected === false
      ? { value, unit: amount.unit }
      : amount;
  return {
    label: role === undefined ? name : `${role}: ${name}`,
    tables: listOwnTables(design),
    rows: add('rows'),
    bytes: tables.every((table) => table.isPerPartition) ? add('bytes') : deploy(add('bytes'), own?.bytes),
    writes: deploy(add('writes'), own?.writesPerSecond),
    ...(tables.length === 1 && tables[0]?.isPerPartition && { isPerPartition: true }),
    ...(plan.cost && !design.hasUniqueRow && { price: findPrice(plan, design) }),
  };
}

/** The window of an alternative is not in the recommendation, so its label has it. */
function measureAlternative(plan: Plan, design: Design, withWindow: boolean): Footprint {
  const footprint = measureDesign(plan, design);
  const id = hasShortWindow(design) ? 'narrowCheck.window' : withWindow ? 'window.effective' : '';
  const window = usesWindow(design) || hasShortWindow(design) ? amountOf(plan, id) : undefined;
  return window === undefined ? footprint : { ...footprint, label: [footprint.label, ', ', window].flat() };
}

/** The label says when the size is reached, so it is not printed as a lower bound. */
function dateFootprint(footprint: Footprint, label: string): Footprint {
  const [rows, bytes] = [footprint.rows, footprint.bytes].map((amount) => {
    if (amount === undefined) return undefined;
    const { bound: _bound, ...exact } = amount;
    return exact;
  });
  return { ...footprint, label, rows, bytes, isUnfixed: true };
}

const findGrowing = (plan: Plan, tables: readonly TableSpec[]): TableSpec | undefined =>
  tables.find((table) => plan.figures.get(metricOf(table, 'bytes'))?.grows);

/** An uncleaned table of dedup keys today, in a year and with cleanup. */
function compareGrowth(stated: Plan, plan: Plan): readonly Footprint[] {
  const { profile } = stated;
  const year = measureDesign(stated, designOf(stated.assessment));
  const rows = quantity(profile, 'inbox.measured.rows') ?? quantity(profile, 'inbox.rowsToday');
  const bytes = quantity(profile, 'inbox.measured.bytes') ?? stated.figures.get('inbox.bytesToday')?.value;
  const today: readonly Footprint[] =
    rows === undefined || bytes === undefined
      ? []
      : [
          {
            label: 'today',
            tables: [],
            rows: { value: rows, unit: 'row' },
            bytes: { value: bytes, unit: 'B' },
            writes: year.writes,
          },
        ];
  const fixed = measureDesign(plan, designOf(plan.assessment));
  return [
    ...today,
    dateFootprint(year, 'in a year'),
    ...(findGrowing(plan, fixed.tables) ? [] : [{ ...fixed, label: 'with the fix' }]),
  ];
}

/** The outbox after the fixes, and in a year if it is never cleaned. */
function measureOutboxes(stated: Plan, plan: Plan): readonly Footprint[] {
  const measure = (each: Plan, label: string): Footprint => {
    const isPriced = each.cost !== undefined && publishesOnly(each.profile);
    const price = isPriced ? findPrice(each, designOf(each.assessment)) : each.provisioning.outbox?.usageMonthly;
    return { ...measureTable(each, outboxTable), label, ...(price !== undefined && { price }) };
  };
  if (!usesOutbox(plan.profile) || !plan.figures.has('outbox.bytes')) return [];
  const library = findOwner(plan.profile, 'outbox');
  const name = library && `${library.name}'s table`;
  if (!findGrowing(stated, [outboxTable])) return [measure(plan, name ?? "producer's outbox")];
  return [
    dateFootprint(measure(stated, ''), `${name ?? 'outbox'} in a year`),
    ...(findGrowing(plan, [outboxTable]) ? [] : [measure(plan, `${name ?? 'outbox'} with the fix`)]),
  ];
}

/** A smaller change is not worth a table. */
const notable = 0.1;

/** The plan as stated next to the plan with its fixes, if they differ in tables, size or price. */
function compareFixed(stated: Plan, plan: Plan): readonly Footprint[] {
  const [design, fixed] = [designOf(stated.assessment), designOf(plan.assessment)];
  if (stated.review?.verdict === 'impossible' || measureTables(stated, design).length === 0) return [];
  const [before, after] = [measureDesign(stated, design, 'as stated'), measureDesign(plan, fixed, 'with the fix')];
  if (!haveSameTables(design, fixed)) return [{ ...before, isUnfixed: true }, after];
  // A batch that the planner tried against the problem was never stated.
  const findBatch = ({ decisions }: Plan): unknown =>
    decisions.find(({ input }) => input === 'inbox.messagesPerTransaction')?.value;
  if (before.rows?.value === after.rows?.value && findBatch(stated) !== findBatch(plan)) return [];
  const isRepriced = differsBy(notable, before.price, after.price) && (before.price ?? 0) >= 0.01;
  if (!isRepriced && !differsBy(notable, before.bytes?.value, after.bytes?.value)) return [];
  return [
    { ...before, isUnfixed: true, label: 'as stated' },
    { ...after, label: 'with the fix' },
  ];
}

const mark = (footprint: Footprint): Footprint => ({ ...footprint, label: ['→ ', footprint.label].flat() });

/** The rows of a comparison, if there is one. An arrow marks what to build, unless the rows say whose they are. */
function compareDesigns(stated: Plan, plan: Plan, withAlternative: boolean): readonly Footprint[] {
  const recommended = designOf(plan.recommendation);
  if (awaitsLibrary(stated)) return [measureAlternative(plan, designOf(plan.assessment), true)];
  const { review } = plan;
  const yours = review && review.verdict !== 'impossible' ? designOf(review) : undefined;
  const isGrowing = findGrowing(stated, listOwnTables(designOf(stated.assessment))) !== undefined;
  const fixed = isGrowing ? compareGrowth(stated, plan) : stated === plan ? [] : compareFixed(stated, plan);
  if (yours !== undefined && !haveSameTables(yours, recommended)) {
    const own = fixed.length > 0 ? fixed : [measureDesign(plan, yours, 'yours')];
    return [...own, measureDesign(plan, recommended, 'recommended')];
  }
  if (fixed.length > 0 || !withAlternative || listOwnTables(recommended).length === 0) return fixed;
  const alternative = findAlternative(plan, recommended);
  if (alternative === undefined) return [];
  // Unless the designs are compared for their own sake, a row for an unknown number of offsets says nothing.
  const isWhole = plan.cost !== undefined || (plan.systems.length > 0 && isAssumed(plan, 'source.partitions'));
  const own = isWhole ? [measureDesign(plan, recommended)] : measureTables(plan, recommended);
  return [...own.map(mark), measureAlternative(plan, alternative, !usesWindow(recommended))];
}

const printAmount = (amount: Amount | undefined, suffix = ''): Cell =>
  amount === undefined || amount.value === 0 ? '–' : [{ ...amount, bare: true }, suffix];

function tabulate(footprints: readonly Footprint[]): Comparison {
  const isDaily = footprints.every(({ writes }) => (writes?.value ?? 0) < 1);
  const isPriced = footprints.some(({ price }) => price !== undefined);
  const heads = ['rows', 'size', isPriced ? 'per month' : isDaily ? 'writes/day' : 'writes/s'];
  const toCells = ({ label, rows, bytes, writes, isPerPartition, price }: Footprint): Cell[] => [
    label,
    printAmount(rows, isPerPartition ? ' per partition' : ''),
    printAmount(bytes, isPerPartition ? '/partition' : ''),
    isPriced
      ? price === undefined
        ? '–'
        : printCost(price)
      : printAmount(writes && isDaily ? toDaily(writes) : writes),
  ];
  const columns = heads.map((head): TableColumn => ({ head, align: 'right' }));
  return {
    kind: 'table',
    topic: 'size',
    table: { kind: 'table', columns: [{ head: '', align: 'left' }, ...columns], rows: footprints.map(toCells) },
  };
}

function describeFootprint({ label, rows, bytes, isPerPartition }: Footprint, withLabel: boolean): readonly Text[] {
  const amounts = present([rows, bytes]);
  const size = isPerPartition ? [...amounts.slice(0, 1), ' per partition'] : joinedByCommas(amounts);
  return amounts.length === 0 ? [] : [[withLabel ? [sentenceCase(plainText(label)), ': '] : [], size, '.'].flat()];
}

/** A price table that seems to speak against the recommendation needs the reason. */
function defendPrice({ review }: Plan, [own, other]: readonly Footprint[]): readonly string[] {
  const isCheaper = (other?.price ?? Infinity) < (own?.price ?? 0);
  return review === undefined && own?.isUnfixed !== true && isCheaper && other?.tables.includes(partitionedTable)
    ? ['Time partitions cost less, but miss a resend that has a new event time.']
    : [];
}

/** Any table has room for this much in a year. */
const negligibleMonthBytes = 1e8;

function describeUniqueKey(plan: Plan): readonly Text[] {
  if ((plan.figures.get('uniqueKey.bytes')?.value ?? 0) < negligibleMonthBytes) return [];
  const size = plan.profile.inputs.has('inbox.rowRetention')
    ? '{uniqueKey.bytes} to the rows of {inbox.rowRetention}'
    : '{uniqueKey.monthBytes} to your table every 30 days';
  return [templateText(`The key and its index add ${size}.`, plan)];
}

/**
 * The size of what to build: a table if there is something to compare, and otherwise a line for each table.
 * @param stated the plan before its fixes, or `plan` itself if it has none
 */
export function summarizeSizes(stated: Plan, plan: Plan, withAlternative: boolean): Part | undefined {
  const compared = compareDesigns(stated, plan, withAlternative);
  const sizedOutbox = measureOutboxes(stated, plan);
  const design = designOf(plan.recommendation);
  const own = [...(design.hasUniqueRow ? [] : measureTables(plan, design)), ...sizedOutbox];
  const explain = (footprints: readonly Footprint[]): readonly string[] =>
    explainRows(
      plan,
      footprints.flatMap(({ tables, isUnfixed }) => (isUnfixed ? [] : tables)),
    );
  const line = labelLine('size', 'Size', [
    ...(design.hasUniqueRow ? describeUniqueKey(plan) : []),
    ...own.flatMap((footprint) => describeFootprint(footprint, own.length > 1 || sizedOutbox.length > 0)),
    ...explain(own),
  ]);
  const growing = findGrowing(stated, [...designOf(stated.assessment).tables, outboxTable]);
  const hasLog = findOwner(plan.profile, 'outbox') !== undefined && sizedOutbox.length > 0;
  if (compared.length === 0 && growing === undefined && !hasLog) return line;
  const rows = compared.length === 0 ? own : [...compared, ...sizedOutbox];
  const comparesFix = rows.some(({ isUnfixed }) => isUnfixed);
  const before = explainRows(
    stated,
    rows.flatMap(({ tables, isUnfixed }) => (isUnfixed ? tables : [])),
  );
  const notes = [...explain(rows), ...defendPrice(plan, compared)].map((note, at) =>
    comparesFix && at === 0 && !before.includes(note) ? `With the fix: ${note}` : note,
  );
  return {
    ...tabulate(rows),
    comparesFix,
    notes: present([...notes, growing && describeKeysOnly(stated, plan, growing)]),
    // Only the table has the price and the growth.
    shorter: plan.cost === undefined && growing === undefined ? line : undefined,
  };
}
