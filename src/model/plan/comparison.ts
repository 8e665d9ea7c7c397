import { chooseShorterWindow } from '../capacity/covering-window.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, findKeyTable, hasTable, haveSameTables, listOwnTables, usesWindow } from '../designs/design.ts';
import { designOf, hasDedupTable } from '../designs/index.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { isOpen } from '../inputs/profile.ts';
import { listBaselines } from '../recommend/alternative.ts';
import { findPlainInbox } from '../recommend/overhead.ts';
import { batchInput } from '../recommend/scale.ts';
import type { Plan } from '../results/plan.ts';
import type { Miss } from '../results/summary.ts';
import { partitionedTable, partitionLength } from '../tables/inbox.ts';
import {
  type ComparedDesign,
  createSide,
  measureRow,
  measureWith,
  type Side,
  isPartitioned,
} from './compared-design.ts';
import { addCoveringInbox } from './covering-inbox.ts';
import { isClearlyCheaper, type LoadMeasure, needsFarLess } from './expense.ts';
import { measureFilter } from './headline.ts';
import { losesMessages } from './misses.ts';
import { planCorrected } from './plan.ts';

/** The comparison table, as every output format shows it. Each row is one design with its figures. */
export interface DesignComparison {
  readonly rows: readonly ComparedDesign[];
  /** The row of what to build: the user's design if it is correct, and otherwise the recommended one. */
  readonly toBuild: ComparedDesign | undefined;
  /** Correct alternatives that save too little for a row. */
  readonly unlisted: readonly ComparedDesign[];
  /** The column by which the designs are compared, besides their size. */
  readonly load: LoadMeasure;
}

/** Whether the fixes name a design, so that `fixed`, which they select, is not the user's. */
export const switchesDesign = ({ corrected, review, selected }: Plan, fixed: Plan['selected']): boolean =>
  corrected?.changes.some(({ input }) => input === 'design') === true && (!review || selected.key !== fixed.key);

/** Whether the user has a correct design, other than the recommended one. A design that a fix names is not theirs. */
export function keepsOwnDesign(stated: Plan): boolean {
  const { review, selected } = planCorrected(stated) ?? stated;
  const isReplaced = switchesDesign(stated, selected);
  return review?.verdict === 'acceptable' && !isReplaced;
}

/**
 * The design that a fix leads to, if the summary says to build it although another would be the first choice. The user
 * did not state it, so it is the planner's advice.
 */
export function findAdvisedDesign(stated: Plan): Plan['selected'] | undefined {
  const { selected } = planCorrected(stated) ?? stated;
  const isOwn = stated.review !== undefined && selected.key === stated.selected.key;
  return keepsOwnDesign(stated) && !isOwn ? selected : undefined;
}

/**
 * A row for the probabilistic filter that the service uses in place of exact keys, if it has one. Here and below, a
 * `Side` is one version of the plan: as stated, or with its fixes.
 */
function listFilterRows(side: Side, design: Design): readonly ComparedDesign[] {
  const figures = measureFilter(side.plan, design);
  if (figures === undefined) return [];
  const row = measureRow(side, findPlainInbox(side.plan.profile));
  const misses: readonly Miss[] = [losesMessages, ...row.misses.filter(({ kind }) => kind === 'late')];
  return [{ ...row, name: figures.design, figures, misses, isFilter: true }];
}

/** A smaller change of a size or a price is not worth a row. */
const differs = (one = 0, other = 0): boolean => Math.abs(one - other) > Math.max(0.01, 0.1 * Math.max(one, other));

/** Whether a fix leaves the figures of a design as they were. */
function isUnchanged(one: ComparedDesign, other: ComparedDesign): boolean {
  if (one.figures.window?.value !== other.figures.window?.value) return false;
  // If the consumers cannot keep up, the planner tries a batch size that the fix makes unnecessary. The resulting
  // change in price is ignored, because the user never stated that batch size.
  const findBatch = ({ plan }: ComparedDesign): unknown =>
    plan.decisions.find(({ input }) => input === batchInput)?.value;
  if (one.figures.rows?.value === other.figures.rows?.value && findBatch(one) !== findBatch(other)) return true;
  return (['size', 'cost'] as const).every((id) => !differs(one.figures[id]?.value, other.figures[id]?.value));
}

function isSameRow(one: ComparedDesign, other: ComparedDesign): boolean {
  const isTwin =
    listOwnTables(one.design).length > 0 && haveSameTables(one.design, other.design) && one.name === other.name;
  return (one.design === other.design || isTwin) && isUnchanged(one, other);
}

/** Whether the selected design has figures to show. One that cannot run has none, unless it uses a dedup window. */
const isSized = ({ review, selected }: Plan): boolean =>
  review?.verdict !== 'impossible' || usesWindow(designOf(selected));

/** Chooses the load column: the bill, or without prices the IOPS or writes. */
function chooseLoad({ cost }: Plan, rows: readonly ComparedDesign[]): LoadMeasure {
  if (cost !== undefined) return 'bill';
  return rows.some(({ figures }) => figures.iops !== undefined) ? 'iops' : 'writes';
}

/** Two further alternatives: the time-partitioned inbox, and stored offsets with a dedup table. */
const listContenders = (side: Side): readonly ComparedDesign[] =>
  side.plan.provisioning.designs
    .filter(({ weaker }) => !weaker)
    .map(designOf)
    .filter(
      (design) => design.tables.includes(partitionedTable) || (hasTable(design, 'offsets') && hasDedupTable(design)),
    )
    .map((design) => measureRow(side, design));

/**
 * If the recommended design is a small plain inbox or has no key table, an alternative gets a row only if it is far
 * smaller, needs far fewer IOPS or is clearly cheaper.
 */
const deservesRow = ({ plan, context }: Side, row: ComparedDesign, recommended: ComparedDesign): boolean =>
  (findKeyTable(recommended.design) !== undefined &&
    (recommended.design !== findPlainInbox(plan.profile) || exceededSmallLimit(context) !== undefined)) ||
  needsFarLess(row, recommended, 'size') ||
  needsFarLess(row, recommended, 'iops') ||
  isClearlyCheaper(row, recommended, chooseLoad(plan, [row, recommended]));

/**
 * An extra row for an inbox whose window is just long enough, if that makes it far smaller. For example, a log that
 * retains 1 d cannot be replayed for the default window of 7 d. Compared only with a 7 d inbox, stored offsets would
 * look better than they are.
 */
function listShortened(
  { plan: current, context, isFixed }: Side,
  rows: readonly ComparedDesign[],
): readonly ComparedDesign[] {
  const own = rows.filter((row) => row.isFixed === isFixed && row.misses.length === 0);
  const inbox =
    own.find(({ design }) => design.tables.includes(partitionedTable)) ??
    own.find(({ design }) => hasTable(design, 'keys'));
  const dedupTableWindow = own.find(({ design }) => hasDedupTable(design))?.figures.window?.value;
  const covering = isOpen(current.profile, 'inbox.window') ? chooseShorterWindow(context, true) : undefined;
  if (inbox === undefined || dedupTableWindow === undefined || covering === undefined) return [];
  const row = measureWith(inbox, { 'inbox.window': Math.max(covering, dedupTableWindow) });
  return row.misses.length === 0 && needsFarLess(row, inbox, 'size')
    ? [{ ...row, isOwn: false, isRecommended: false, isShortened: true }]
    : [];
}

/** Reports explain the size of a row from its plan, which must therefore have the row's partition interval. */
const planOwnInterval = (row: ComparedDesign): ComparedDesign =>
  row.interval === undefined || row.interval === partitionLength(row.plan.profile) ? row : measureWith(row, {});

/** The size of the user's server and the load that it has already. */
const serverInputs = /^(?:inbox\.memory$|provision\.existing\.)/;

/** A fix can enlarge the server for the design to build. A rival that runs on the stated one is priced on that. */
function undoEnlargement({ profile, corrected }: Plan, row: ComparedDesign): ComparedDesign {
  const stated = (corrected?.changes ?? []).flatMap(({ input }) => {
    const value = profile.inputs.get<string>(input)?.value;
    return serverInputs.test(input) && typeof value === 'number' ? [[input, value] as const] : [];
  });
  if (stated.length === 0 || !row.isFixed || row.isRecommended || row.design.tables.length === 0) return row;
  const own = measureWith(row, Object.fromEntries(stated));
  return own.plan.corrected === undefined ? own : row;
}

/**
 * Builds the comparison. Its rows have the plan's fixes applied. If a fix changes the figures of a design, that design
 * also has a row without the fix.
 */
export function compareDesigns(stated: Plan): DesignComparison {
  if (publishesOnly(stated.profile))
    return { rows: [], toBuild: undefined, unlisted: [], load: chooseLoad(stated, []) };
  const fixed = planCorrected(stated) ?? stated;
  const before = createSide(stated, false);
  const after = fixed === stated ? before : createSide(fixed, true);
  const [own, selected] = [designOf(stated.selected), designOf(fixed.selected)];
  const recommended = { ...measureRow(after, designOf(fixed.recommendation)), isRecommended: true };
  const [asked, used] = [stated, fixed].map(({ profile }) => profile.inputs.get('inbox.window'));
  const isWindowFixed = asked?.origin.kind !== 'default' && asked?.value !== used?.value;
  const baselines = listBaselines(after.context, [selected, recommended.design]).flatMap((design) => [
    ...(isWindowFixed && usesWindow(design) ? [measureRow(before, design)] : []),
    measureRow(after, design),
  ]);
  const isOwn = stated.review !== undefined;
  // If the planner itself selected an inbox variant or claims, they need no row without the fix: the row of the
  // baseline already shows the stated window.
  const isCoveredByBaseline =
    !isOwn && (hasTable(own, 'keys') || hasTable(own, 'claims')) && baselines.some(({ isFixed }) => !isFixed);
  const filters = listFilterRows(before, own);
  const all = [
    ...baselines,
    ...(after.isFixed && !isCoveredByBaseline && isSized(stated) ? [{ ...measureRow(before, own), isOwn }] : []),
    ...(isSized(fixed) ? [{ ...measureRow(after, selected), isOwn: isOwn && selected === own }] : []),
    recommended,
    // Before the fix, a service with a probabilistic filter stores no exact keys, so the filter's row replaces the rows
    // without the fix.
  ].filter(({ isFixed }) => filters.length === 0 || isFixed === after.isFixed);
  // Equal rows are merged into one, which has the position of the first and the figures of the last.
  const distinct = all.flatMap((row) => {
    const equal = all.filter((other) => isSameRow(row, other));
    return equal[0] === row ? { ...(equal.at(-1) ?? row), isOwn: equal.some((each) => each.isOwn) } : [];
  });
  const contenders = listContenders(after).filter((row) => !distinct.some((other) => isSameRow(row, other)));
  // Any inbox is far smaller than a key that grows for a year, which the plain one shows already.
  const listed = contenders
    .filter((row) => !(recommended.design.hasUniqueRow && isPartitioned(row)))
    .filter((row) => baselines.length > 0 && deservesRow(after, row, recommended));
  const withContenders = [...distinct, ...listed];
  const kept = keepsOwnDesign(stated)
    ? distinct.find((row) => row.design === selected && row.plan === fixed)
    : undefined;
  const toBuild = kept ?? distinct.find(({ isRecommended }) => isRecommended);
  const rows = addCoveringInbox(after, [...withContenders, ...listShortened(after, withContenders)], toBuild).map(
    (row) => (row === toBuild ? row : planOwnInterval(undoEnlargement(stated, row))),
  );
  const unlisted = contenders.filter((row) => !listed.includes(row));
  return { rows: [...filters, ...rows], toBuild, unlisted, load: chooseLoad(fixed, rows) };
}
