import {
  type Design,
  designOf,
  hasShortWindow,
  type HeadlineFigures,
  ignoresDuplicates,
  listOwnTables,
  measureDesign,
  measureHeadline,
  outboxTable,
  type Plan,
  publishesOnly,
  toFigure,
  usesOutbox,
} from '../../model/index.ts';
import { findOwner, sentenceCase } from '../../model/inputs.ts';
import { joinedByCommas, type Text } from '../content.ts';
import { printHeadline } from '../headline.ts';
import { present, templateText } from '../template.ts';
import { explainRows } from './added-rows.ts';

/** The figures of a design or of an outbox. */
export interface Footprint {
  readonly name: string;
  readonly figures: HeadlineFigures;
}

/** The producer's outbox or a library's table of messages, which no design of the consumer replaces. */
export function measureOutbox(plan: Plan): Footprint | undefined {
  const { profile } = plan;
  if (!usesOutbox(profile) || !plan.figures.has('outbox.bytes')) return undefined;
  const { cost, window: _window, ...figures } = measureHeadline(plan, designOf(plan.assessment), [outboxTable]);
  const price = publishesOnly(profile) ? cost?.value : plan.provisioning.outbox?.usageMonthly;
  const library = findOwner(profile, 'outbox');
  return {
    name: library === undefined ? "producer's outbox" : `${library.name}'s table`,
    figures: { ...figures, ...(typeof price === 'number' && { cost: toFigure('cost', price) }) },
  };
}

function describeFootprint({ name, figures: { rows, size } }: Footprint, withName: boolean): readonly Text[] {
  const amounts = present([rows, size]).map((figure) => printHeadline(figure));
  return amounts.length === 0 ? [] : [[withName ? `${sentenceCase(name)}: ` : [], joinedByCommas(amounts), '.'].flat()];
}

function describeUniqueKey(plan: Plan): readonly Text[] {
  if (!plan.figures.has('uniqueKey.bytes'))
    return ['No table is added. The size of the key in your own rows is not estimated.'];
  const size = plan.profile.inputs.has('inbox.rowRetention')
    ? '{uniqueKey.bytes} to the rows of {inbox.rowRetention}'
    : '{uniqueKey.monthBytes} to your table every 30 days';
  return [templateText(`The key and its index add ${size}.`, plan)];
}

function describeWithoutTable(plan: Plan, design: Design): readonly Text[] {
  if (hasShortWindow(design) || ignoresDuplicates(design)) return [];
  const isRewritten = design.parts.includes('upsert-by-key') && plan.figures.has('traffic.perDay');
  return [templateText(`No dedup table is added.${isRewritten ? ' You write {traffic.perDay} by key.' : ''}`, plan)];
}

/** The size of what to build, for a summary with nothing to compare. */
export function describeSizes(plan: Plan, isFull: boolean): readonly Text[] {
  const [design, outbox] = [designOf(plan.recommendation), measureOutbox(plan)];
  const figures = measureDesign(plan, design);
  const own = design.hasUniqueRow
    ? describeUniqueKey(plan)
    : listOwnTables(design).length === 0 && figures.size === undefined
      ? describeWithoutTable(plan, design)
      : describeFootprint({ name: figures.design, figures }, outbox !== undefined);
  return [
    ...(publishesOnly(plan.profile) ? [] : own),
    ...(outbox ? describeFootprint(outbox, true) : []),
    ...explainRows(plan, [...listOwnTables(design), ...(outbox ? [outboxTable] : [])], isFull),
  ];
}
