import { isNegligible } from '../../units/index.ts';
import { nameChoice, nameRival, nameSelected } from '../designs/choices.ts';
import type { Design } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { findKeyPlace, keepsKeysInOwnRows } from '../designs/key-place.ts';
import { isStated, quantity } from '../inputs/profile.ts';
import type { Finding, Level } from '../results/finding.ts';
import {
  type HeadlineFigure,
  type HeadlineFigures,
  type HeadlineId,
  headlineIds,
  type Qualifier,
} from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import type { ComparedSummary, ComparisonRow, PlanSummary, SummaryFigures } from '../results/summary.ts';
import { compareDesigns, findAdvisedDesign } from './comparison.ts';
import { headlineDeclarations, measureHeadline, type Source } from './headline.ts';
import { planCorrected } from './plan.ts';

/** The headline figures that are 0 for a design that stores nothing. */
const stateFigureIds: readonly HeadlineId[] = ['rows', 'size', 'disk', 'ram', 'writes', 'vcpus', 'iops'];

const ownKeyMetrics = [
  ['rows', 'uniqueKey.rows'],
  ['size', 'provision.dataBytes'],
] as const;

const growing = { bound: 'at-least', grows: true } as const;

/**
 * Returns the headline figures, and adds numbers for two cases that a report describes in words: zeros for a design
 * that stores nothing, and the rows, size and cost of keys that are stored in the user's own rows.
 * @param ids the figures that are needed. No metric is read for another, so it may be missing or wrong.
 */
export function measureResults(
  source: Source,
  design: Design,
  ids: readonly HeadlineId[] = headlineIds,
): HeadlineFigures {
  const { design: _name, ...results } = measureHeadline(source, design, ids);
  const add = (id: HeadlineId, figure: Omit<HeadlineFigure, 'label' | 'unit'>): void => {
    const { label, unit } = headlineDeclarations[id];
    results[id] = { label, unit, ...figure };
  };
  if (design.tables.length === 0 && findKeyPlace(source.profile, design) === undefined)
    for (const id of stateFigureIds) add(id, { value: 0, metrics: [] });
  const lacks = (id: HeadlineId): boolean => ids.includes(id) && results[id] === undefined;
  if (keepsKeysInOwnRows(source.profile, design))
    for (const [id, metric] of ownKeyMetrics) {
      const figure = lacks(id) && source.figures.get(metric);
      if (figure) add(id, { value: figure.value, metrics: [metric], ...(figure.grows && growing) });
    }
  const cost = design.hasUniqueRow && lacks('cost') && source.figures.get('cost.monthly');
  if (cost) {
    // The price of the writes is missing, unless the store charges nothing more for them.
    add('cost', {
      value: cost.value,
      metrics: ['cost.monthly'],
      ...(cost.bound && { bound: cost.bound }),
      ...(source.figures.get('provision.dataBytes')?.grows && growing),
    });
  }
  return results;
}

/** The results of a plan by headline id, such as `size` or `cost`. */
export const readResults = (plan: Plan): HeadlineFigures => measureResults(plan, designOf(plan.selected));

/** The JSON value of a figure. It is null for an unlimited window, and for a lower bound near 0, which says nothing. */
function toNumber(figure: HeadlineFigure | undefined): number | null {
  if (figure === undefined || qualify(figure) === 'unlimited') return null;
  if (figure.bound === 'at-least' && isNegligible(figure)) return null;
  // Round bytes and rows, because shell scripts can compare only integers.
  return figure.unit === 'B' || figure.unit === 'row' ? Math.round(figure.value) : figure.value;
}

function qualify({ unit, bound, grows, basis }: HeadlineFigure): Qualifier | undefined {
  if (grows) return unit === 's' ? 'unlimited' : 'after one year';
  return basis ?? (bound && (bound === 'at-least' ? 'at least' : 'at most'));
}

function listQualifiers(results: HeadlineFigures, ids: readonly HeadlineId[]): PlanSummary['qualifiers'] {
  const qualifiers: Partial<Record<HeadlineId, Qualifier>> = {};
  for (const id of ids) {
    const qualifier = results[id] && qualify(results[id]);
    if (qualifier === 'unlimited' || (qualifier && toNumber(results[id]) !== null)) qualifiers[id] = qualifier;
  }
  return qualifiers;
}

export function summarizeFigures(results: HeadlineFigures = {}): SummaryFigures {
  return {
    duplicates: toNumber(results.duplicates),
    window: toNumber(results.window),
    rows: toNumber(results.rows),
    size: toNumber(results.size),
    disk: toNumber(results.disk),
    ram: toNumber(results.ram),
    writes: toNumber(results.writes),
    vcpus: toNumber(results.vcpus),
    iops: toNumber(results.iops),
    cost: toNumber(results.cost),
    bill: toNumber(results.bill),
    qualifiers: listQualifiers(results, headlineIds),
  };
}

/** A summary without a design, which is all that a profile has if it cannot be planned. */
export function summarizeFindings(findings: readonly Pick<Finding, 'level'>[], results?: HeadlineFigures): PlanSummary {
  const count = (wanted: Level): number => findings.filter(({ level }) => level === wanted).length;
  return {
    design: null,
    recommended: null,
    safe: null,
    findings: { failure: count('failure'), warning: count('warning'), info: count('info') },
    ...summarizeFigures(results),
  };
}

/**
 * The summary without its comparison. Only `recommended` describes the service after its fixes.
 * @param namesRecommended false leaves it null, and saves planning with the fixes
 */
export const summarizeDesign = (plan: Plan, namesRecommended = true): PlanSummary => ({
  ...summarizeFindings(plan.findings, readResults(plan)),
  design: plan.selected.design,
  recommended: namesRecommended
    ? (findAdvisedDesign(plan) ?? (planCorrected(plan) ?? plan).recommendation).design
    : null,
  safe: plan.verdict.safe,
});

function summarizeComparison(stated: Plan): readonly ComparisonRow[] {
  const { rows, toBuild } = compareDesigns(stated);
  const isAdvised = findAdvisedDesign(stated) !== undefined;
  return rows.map((row) => {
    const { design, plan, name, figures, shards, interval, misses, expiry, isOwn, isFixed } = row;
    const isRecommended = isAdvised ? row === toBuild : row.isRecommended;
    const asked = isStated(stated.profile, 'inbox.window') ? quantity(stated.profile, 'inbox.window') : undefined;
    const isShorter = (figures.window?.value ?? Infinity) < (asked ?? 0);
    const results = design.tables.length === 0 && design.key === plan.selected.key ? readResults(plan) : figures;
    return {
      design: (isOwn ? nameSelected(plan.profile, design) : (isRecommended ? nameChoice : nameRival)(design)) ?? null,
      name,
      stated: isOwn,
      recommended: isRecommended,
      fixed: isFixed,
      window: toNumber(results.window),
      rows: toNumber(results.rows),
      size: toNumber(results.size),
      writes: toNumber(results.writes),
      iops: toNumber(results.iops),
      shards,
      partitionInterval: interval ?? null,
      cost: toNumber(results.cost),
      bill: toNumber(results.bill),
      qualifiers: listQualifiers(results, ['window', 'rows', 'size', 'writes', 'iops', 'cost', 'bill']),
      misses: expiry && isShorter ? [...misses, expiry] : misses,
    };
  });
}

/** The `summary` of a plan in JSON: the figures of its design before any fix, and the designs that it is compared with. */
export const summarize = (plan: Plan): ComparedSummary => ({
  ...summarizeDesign(plan),
  comparison: summarizeComparison(plan),
});
