import {
  type Design,
  designOf,
  findAlternative,
  hasShortWindow,
  haveSameTables,
  type Headline,
  listOwnTables,
  measureHeadline,
  metricOf,
  outboxTable,
  partitionedTable,
  type Plan,
  publishesOnly,
  type TableSpec,
  usesOutbox,
  usesWindow,
} from '../../model/index.ts';
import { findOwner, isDefault, quantity, sentenceCase } from '../../model/inputs.ts';
import { type Cell, joinedByCommas, plainText, type Text } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { differsBy } from '../sections/problem.ts';
import { present, templateText } from '../template.ts';
import { explainRows } from './added-rows.ts';
import { describeKeysOnly } from './key-only.ts';
import { type Comparison, labelLine, type Part } from './parts.ts';
import { listHeadlineColumns, measureDesign, printHeadline, toFigure } from '../headline.ts';

/** The state of a design or of one of its tables. */
interface Footprint extends Partial<Headline> {
  readonly label: Text;
  readonly tables: readonly TableSpec[];
  /** It describes the plan before its fixes. */
  readonly isUnfixed?: true;
  /** Without a cost, its price is unknown. */
  readonly isPriced?: boolean;
}

/** One footprint for each table of a design, or that of its state elsewhere. */
function measureTables(plan: Plan, design: Design): readonly Footprint[] {
  const tables = listOwnTables(design);
  const isElsewhere = tables.length === 0 && (design.hasUniqueRow === true || hasShortWindow(design));
  return (isElsewhere ? [[]] : tables.map((table) => [table])).map((own) => {
    const { cost: _cost, ...headline } = measureHeadline(plan, design, own);
    return { ...headline, label: nameFootprint(design, headline, own), tables: own };
  });
}

function nameFootprint(design: Design, headline: Headline, tables: readonly TableSpec[]): string {
  if (tables.length > 0 || design.hasUniqueRow) return headline.design;
  return hasShortWindow(design) ? 'state store' : 'no table';
}

/** @param role such as `yours` */
function measureWhole(plan: Plan, design: Design, role?: string): Footprint {
  const [headline, tables] = [measureDesign(plan, design), listOwnTables(design)];
  const label = present([role, nameFootprint(design, headline, tables)]).join(': ');
  return { ...headline, label, tables, isPriced: plan.cost !== undefined && !design.hasUniqueRow };
}

/** The window of an alternative is not in the recommendation, so its label has it. */
function measureAlternative(plan: Plan, design: Design, withWindow: boolean): Footprint {
  const footprint = measureWhole(plan, design);
  const window = withWindow || hasShortWindow(design) ? footprint.window : undefined;
  return window === undefined
    ? footprint
    : { ...footprint, label: [footprint.label, ', ', printHeadline(window)].flat() };
}

/** The label says when the size is reached, so the cells need not. */
const dateFootprint = ({ rows, size, ...footprint }: Footprint, label: string): Footprint => ({
  ...footprint,
  ...(rows && { rows: toFigure('rows', rows.value, rows.metrics) }),
  ...(size && { size: toFigure('size', size.value, size.metrics) }),
  label,
  isUnfixed: true,
});

const findGrowing = (plan: Plan, tables: readonly TableSpec[]): TableSpec | undefined =>
  tables.find((table) => plan.figures.get(metricOf(table, 'bytes'))?.grows);

/** An uncleaned table of dedup keys today, in a year and with cleanup. */
function compareGrowth(stated: Plan, plan: Plan): readonly Footprint[] {
  const { profile } = stated;
  const year = measureWhole(stated, designOf(stated.assessment));
  const rows = quantity(profile, 'inbox.measured.rows') ?? quantity(profile, 'inbox.rowsToday');
  const bytes = quantity(profile, 'inbox.measured.bytes') ?? stated.figures.get('inbox.bytesToday')?.value;
  const today: readonly Footprint[] =
    rows === undefined || bytes === undefined
      ? []
      : [
          {
            label: 'today',
            tables: [],
            rows: toFigure('rows', rows),
            size: toFigure('size', bytes),
            ...(year.writes && { writes: year.writes }),
          },
        ];
  const fixed = measureWhole(plan, designOf(plan.assessment));
  return [
    ...today,
    dateFootprint(year, 'in a year'),
    ...(findGrowing(plan, fixed.tables) ? [] : [{ ...fixed, label: 'with the fix' }]),
  ];
}

/** The outbox after the fixes, and in a year if it is never cleaned. */
function measureOutboxes(stated: Plan, plan: Plan): readonly Footprint[] {
  const measure = (each: Plan, label: string): Footprint => {
    const { cost, ...headline } = measureHeadline(each, designOf(each.assessment), [outboxTable]);
    const price =
      each.cost && publishesOnly(each.profile) ? (cost?.value ?? null) : each.provisioning.outbox?.usageMonthly;
    const priced = typeof price === 'number' && { cost: toFigure('cost', price) };
    return { ...headline, ...priced, label, tables: [outboxTable], isPriced: price !== undefined };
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
  const [before, after] = [measureWhole(stated, design, 'as stated'), measureWhole(plan, fixed, 'with the fix')];
  if (!haveSameTables(design, fixed)) return [{ ...before, isUnfixed: true }, after];
  // A batch that the planner tried against the problem was never stated.
  const findBatch = ({ decisions }: Plan): unknown =>
    decisions.find(({ input }) => input === 'inbox.messagesPerTransaction')?.value;
  if (before.rows?.value === after.rows?.value && findBatch(stated) !== findBatch(plan)) return [];
  const isRepriced = differsBy(notable, before.cost?.value, after.cost?.value) && (before.cost?.value ?? 0) >= 0.01;
  if (!isRepriced && !differsBy(notable, before.size?.value, after.size?.value)) return [];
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
    const own = fixed.length > 0 ? fixed : [measureWhole(plan, yours, 'yours')];
    return [...own, measureWhole(plan, recommended, 'recommended')];
  }
  if (fixed.length > 0 || !withAlternative || listOwnTables(recommended).length === 0) return fixed;
  const alternative = findAlternative(plan, recommended);
  if (alternative === undefined) return [];
  // Unless the designs are compared for their own sake, a row for an unknown number of offsets says nothing.
  const isWhole = plan.cost !== undefined || (plan.systems.length > 0 && isDefault(plan.profile, 'source.partitions'));
  const own = isWhole ? [measureWhole(plan, recommended)] : measureTables(plan, recommended);
  return [...own.map(mark), measureAlternative(plan, alternative, !usesWindow(recommended))];
}

function tabulate(footprints: readonly Footprint[]): Comparison {
  const ids = ['rows', 'size', footprints.some(({ isPriced }) => isPriced) ? 'cost' : 'writes'] as const;
  const columns = listHeadlineColumns(ids, footprints);
  const rows = footprints.map((footprint): Cell[] => [
    footprint.label,
    ...columns.map(({ print }, at) =>
      ids[at] === 'cost' && footprint.isPriced && !footprint.cost ? 'unknown' : print(footprint),
    ),
  ]);
  return {
    kind: 'table',
    topic: 'size',
    table: { kind: 'table', columns: [{ head: '', align: 'left' }, ...columns], rows },
  };
}

function describeFootprint({ label, rows, size }: Footprint, withLabel: boolean): readonly Text[] {
  const amounts = present(rows?.basis === undefined ? [rows, size] : [rows]).map((figure) => printHeadline(figure));
  return amounts.length === 0
    ? []
    : [[withLabel ? [sentenceCase(plainText(label)), ': '] : [], joinedByCommas(amounts), '.'].flat()];
}

/** A price table that seems to speak against the recommendation needs the reason. */
function defendPrice({ review }: Plan, [own, other]: readonly Footprint[]): readonly string[] {
  const isCheaper = (other?.cost?.value ?? Infinity) < (own?.cost?.value ?? 0);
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
