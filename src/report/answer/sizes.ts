import {
  type Design,
  designOf,
  findKeyPlace,
  hasShortWindow,
  type HeadlineFigures,
  ignoresDuplicates,
  inputNumber,
  lacksRowRetention,
  listOwnTables,
  measureDesign,
  measureTables,
  outboxTable,
  type Plan,
  publishesOnly,
  readResults,
  toFigure,
  usesOutbox,
} from '../../model/index.ts';
import { findOwner, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { joinedByCommas, joinSentences, type Text } from '../content.ts';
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
  const {
    cost,
    window: _window,
    iops: _iops,
    ...figures
  } = measureTables(plan, designOf(plan.assessment), [outboxTable]);
  const price = publishesOnly(profile) ? cost?.value : plan.provisioning.outbox?.usageMonthly;
  const iops = plan.provisioning.outbox?.iops;
  const library = findOwner(profile, 'outbox');
  return {
    name: library === undefined ? "producer's outbox" : `${library.name}'s table`,
    figures: {
      ...figures,
      ...(iops && { iops: toFigure('iops', iops) }),
      ...(typeof price === 'number' && { cost: toFigure('cost', price) }),
    },
  };
}

function describeFootprint({ name, figures: { rows, size } }: Footprint, withName: boolean): readonly Text[] {
  const amounts = present([rows, size]).map((figure) => printHeadline(figure));
  return amounts.length === 0 ? [] : [[withName ? `${sentenceCase(name)}: ` : [], joinedByCommas(amounts), '.'].flat()];
}

/** The keys alone, in rows whose layout is unknown. Only the selected design has this metric. */
function describeBareKeys(plan: Plan, design: Design): readonly Text[] {
  const { size } = readResults(plan);
  if (design.key !== plan.assessment.key || size === undefined) return [];
  const data = plan.profile.systems?.effect?.rowId === undefined ? 'table' : 'data';
  const place = size.basis === undefined ? 'the rows of {inbox.rowRetention}' : `your ${data} every 30 days`;
  const length = printEstimate(inputNumber(plan.profile, 'uniqueKey.length'), 'B');
  const added = printEstimate(size.value, 'B');
  return [templateText(`Before compression, a key of ${length} adds ${added} to ${place}.`, plan)];
}

/** Whether the design writes with a MERGE that one window bounds. */
export const boundsMerge = ({ profile, figures }: Plan, design: Design): boolean =>
  figures.has('warehouse.mergeBytes') && findKeyPlace(profile, design) === 'written-row';

export function describeMerge(plan: Plan, design: Design): readonly Text[] {
  const unbounded = lacksRowRetention(plan.profile, design)
    ? ' Without the bound, it reads every key: {warehouse.monthBytes} after 30 days, and more each day.'
    : '';
  return boundsMerge(plan, design)
    ? [templateText(`Each one reads {warehouse.mergeBytes} of keys (--window).${unbounded}`, plan)]
    : [];
}

function describeUniqueKey(plan: Plan): Text {
  const size = plan.profile.inputs.has('inbox.rowRetention')
    ? '{uniqueKey.bytes} to the rows of {inbox.rowRetention}'
    : '{uniqueKey.monthBytes} to your table every 30 days';
  return templateText(`The key and its index add ${size}.`, plan);
}

/** @param withName whether another size follows */
function describeDesignSize(plan: Plan, design: Design, withName: boolean): readonly Text[] {
  if (design.hasUniqueRow && plan.figures.has('uniqueKey.bytes')) return [describeUniqueKey(plan)];
  const figures = measureDesign(plan, design);
  if (listOwnTables(design).length > 0 || hasShortWindow(design) || figures.size !== undefined)
    return describeFootprint({ name: figures.design, figures }, withName);
  if (ignoresDuplicates(design)) return [];
  const keys = findKeyPlace(plan.profile, design) ? describeBareKeys(plan, design) : [];
  return [joinSentences(['No dedup table is added.', ...keys])];
}

/** The size of what to build, for a summary with nothing to compare. */
export function describeSizes(plan: Plan, isFull: boolean): readonly Text[] {
  const [design, outbox] = [designOf(plan.recommendation), measureOutbox(plan)];
  return [
    ...(publishesOnly(plan.profile) ? [] : describeDesignSize(plan, design, outbox !== undefined)),
    ...(outbox ? describeFootprint(outbox, true) : []),
    ...explainRows(
      plan,
      [...listOwnTables(design), ...(outbox ? [outboxTable] : [])].map((table) => ({ table, plan })),
      isFull,
    ),
  ];
}
