// Renders the results of a drill. A "crash" is one injected fault of any kind. A "control" is a run of the same fault
// without dedup, whose duplicates are compared with the number that the plan predicts.
import type { DrillClaims, DrillControl, DrillCrash, DrillDocument, DrillServers } from './document.ts';
import type { SkipReason } from '../drill/ledger.ts';
import { printChoice } from '../../model/inputs.ts';
import type { Block, Table } from '../../report/content.ts';
import { type JunitCase, renderJunit } from '../../report/ci/junit.ts';
import { markdownSections } from '../../report/markdown/blocks.ts';
import { renderBlocks } from '../../report/text/blocks.ts';
import type { Layout } from '../../report/text/wrap.ts';
import { printJson } from '../../report/json.ts';

const columns = [
  ['redelivered', 'redelivered'],
  ['skipped', 'refused'],
  ['applied twice', 'appliedTwice'],
  ['lost', 'lost'],
  ['DLQ', 'deadLettered'],
  ['unfinished', 'unfinished'],
] as const;
const causeWidth = 14;

const skipReasons: Readonly<Record<string, string>> = {
  'marker stands': 'duplicate key',
  'position passed': 'offset already applied',
  'no partition': 'no inbox partition',
  'another owner': 'offset mismatch',
  'transaction ended': 'transaction aborted',
  failed: 'handler error',
} satisfies Record<SkipReason, string>;

const verdicts: Readonly<Record<DrillControl['verdict'], { readonly label: string; readonly note?: string }>> = {
  within: { label: 'agrees' },
  above: { label: 'above plan' },
  below: { label: 'below plan' },
  inconclusive: {
    label: 'inconclusive',
    note: 'the counts are too small or too scattered to rule out a factor of two. Increase --crashes or --rate',
  },
  'fell-behind': { label: 'not compared', note: 'the consumer could not keep up. Reduce --rate' },
  'not-planned': { label: 'not compared', note: 'the plan has no metric for this fault with this broker and load' },
};

/**
 * Whether the counts of one fault, or the totals of a drill, show a failure: a lost message, a repeated effect, or a
 * stalled worker that changed a claim after its takeover (`unfenced`). Claims allow interrupted effects to repeat.
 */
export const hasFailed = ({
  appliedTwice,
  lost,
  claims,
}: Pick<DrillCrash, 'appliedTwice' | 'lost' | 'claims'>): boolean =>
  appliedTwice > (claims?.interrupted ?? 0) || lost > 0 || (claims?.unfenced ?? 0) > 0;

const results = {
  passed: { mark: '✓', color: 'green', outcome: 'passed' },
  failed: { mark: '✗', color: 'red', outcome: 'failure' },
  unfinished: { mark: '?', color: 'yellow', outcome: 'skipped' },
  'not exercised': { mark: '–', color: 'yellow', outcome: 'skipped' },
} as const;

function judgeCrash(crash: DrillCrash): keyof typeof results {
  if (hasFailed(crash)) return 'failed';
  if (crash.unfinished > 0) return 'unfinished';
  return crash.exercised === false ? 'not exercised' : 'passed';
}

const paragraph = (text: string, strong?: true): Block => ({ kind: 'paragraph', text, ...(strong && { strong }) });

const list = (title: string, items: readonly string[]): readonly Block[] =>
  items.length === 0 ? [] : [paragraph(title), { kind: 'list', items: items.map((text) => ({ mark: '•', text })) }];

const round = (count: number): string => Number(Math.max(0, count).toPrecision(3)).toLocaleString('en');
const printInterval = ({ redelivered: { low, high } }: DrillControl): string => `${round(low)} to ${round(high)}`;

function printReasons(crashes: readonly DrillCrash[]): string {
  const totals = new Map<string, number>();
  for (const [reason, count] of crashes.flatMap(({ reasons }) => Object.entries(reasons))) {
    totals.set(reason, (totals.get(reason) ?? 0) + count);
  }
  return [...totals].map(([reason, count]) => `${skipReasons[reason] ?? reason} (${count})`).join(', ');
}

const describeServers = ({ broker, modelled, database }: DrillServers): readonly Block[] => [
  paragraph(`Broker: ${broker}. Database: ${database}.`),
  ...(modelled ? [paragraph('This tests the design and its SQL. Use --broker to test a real broker too.')] : []),
];

export function renderDrillHeader(servers: DrillServers, layout: Layout): string {
  const heads = `  ${'cause'.padEnd(causeWidth)}${columns.map(([head]) => `  ${head}`).join('')}`;
  return [...renderBlocks(describeServers(servers), layout), '', layout.color.dim(heads), ''].join('\n');
}

/** One row of the results table. Rows are printed while the drill runs, so the headings set the column widths. */
export function renderCrash(crash: DrillCrash, { color }: Layout): string {
  const result = results[judgeCrash(crash)];
  const counts = columns.map(([head, field]) => ` ${crash[field].toLocaleString('en').padStart(head.length + 1)}`);
  return `${color[result.color](result.mark)} ${crash.cause.padEnd(causeWidth)}${counts.join('')}\n`;
}

function describeControls(controls: readonly DrillControl[]): readonly Block[] {
  const table: Table = {
    kind: 'table',
    columns: [
      { head: 'cause', align: 'left' },
      ...['mean', '95% interval', 'max', 'plan'].map((head) => ({ head, align: 'right' }) as const),
      { head: 'result', align: 'left' },
    ],
    rows: controls.map((control) => [
      control.cause,
      round(control.redelivered.mean),
      printInterval(control),
      round(control.worst),
      control.planned === undefined ? '' : round(control.planned),
      verdicts[control.verdict].label,
    ]),
  };
  const annotate = (note: string | undefined, applies: (control: DrillControl) => boolean): readonly Block[] => {
    const names = controls.filter(applies).map(({ cause }) => cause);
    return note === undefined || names.length === 0 ? [] : [paragraph(`${names.join(', ')}: ${note}.`)];
  };
  return [
    paragraph('Duplicates per fault without dedup, compared with the plan:'),
    table,
    ...annotate(
      'redeliveries are counted, whether or not they were applied twice',
      ({ counted }) => counted === 'redelivered',
    ),
    ...Object.entries(verdicts).flatMap(([name, { note }]) => annotate(note, ({ verdict }) => verdict === name)),
  ];
}

const describeClaims = ({ waited, takenOver, planned, interrupted, fenced, unfenced }: DrillClaims): readonly Block[] =>
  list('Claims:', [
    `Interrupted effects that were repeated, which this design allows: ${interrupted} (plan: at most ${round(planned)})`,
    `Deliveries that waited for a claim: ${waited}`,
    `Expired claims taken over: ${takenOver}`,
    `Stalled workers that changed a claim after its takeover: ${unfenced} of ${fenced + unfenced}`,
  ]);

function summarize({ design, crashes, control, practices = [], scaled, seed }: DrillDocument): readonly Block[] {
  const { id, name = id, appliedTwice, lost, deadLettered, unfinished = 0, claims } = design;
  const idle = crashes.filter(({ exercised }) => exercised === false).map(({ cause }) => cause);
  const untested = `${idle.length} of ${crashes.length} faults caused no redelivery (${[...new Set(idle)].join(', ')})`;
  const totals = [
    `${appliedTwice} applied twice${claims === undefined || appliedTwice === 0 ? '' : ` (${claims.interrupted} after an interruption)`}`,
    `${lost} lost`,
    ...(deadLettered > 0 ? [`${deadLettered} dead-lettered`] : []),
    ...(unfinished > 0 ? [`${unfinished} still queued when the drill timed out`] : []),
  ];
  const listPractices = (isDrilled: boolean): readonly string[] =>
    practices
      .filter(({ drilled }) => drilled === isDrilled)
      .map(({ path, value }) => `${path}=${printChoice(path, value)}`);
  return [
    paragraph(`Design: ${name}.`),
    paragraph(`Result: ${totals.join(', ')}.`, true),
    ...(idle.length > 0 ? [paragraph(`Not exercised: ${untested}. Increase --rate.`)] : []),
    ...(design.refused > 0 ? [paragraph(`Skipped deliveries: ${printReasons(crashes)}.`)] : []),
    ...(claims === undefined ? [] : describeClaims(claims)),
    ...list('Practices that the consumers followed:', listPractices(true)),
    ...list('Practices that this drill does not test:', listPractices(false)),
    ...describeControls(control.causes),
    ...list(
      'Inputs scaled for the drill (per queue):',
      scaled.map(({ path, profile = 'not set', drilled }) => `${path}: ${drilled} (profile: ${profile})`),
    ),
    paragraph(`Seed: ${seed}`),
  ];
}

export const renderDrillSummary = (document: DrillDocument, layout: Layout): string =>
  `\n${renderBlocks(summarize(document), layout).join('\n')}\n`;

function renderMarkdown(document: DrillDocument): string {
  const table: Table = {
    kind: 'table',
    columns: [
      { head: 'cause', align: 'left' },
      ...columns.map(([head]) => ({ head, align: 'right' }) as const),
      { head: 'reasons for skipping', align: 'left' },
      { head: 'result', align: 'left' },
    ],
    rows: document.crashes.map((crash) => [
      crash.cause,
      ...columns.map(([, field]) => crash[field].toLocaleString('en')),
      printReasons([crash]),
      judgeCrash(crash),
    ]),
  };
  return markdownSections('Drill', [
    { title: 'Injected faults', blocks: [...describeServers(document), table] },
    { title: 'Summary', blocks: summarize(document) },
  ]);
}

/** Renders JUnit XML. As with the exit code, only `hasFailed` counts: a control that disagrees with the plan passes. */
function renderTestReport({ crashes, control, design }: DrillDocument): string {
  const faults = crashes.map((crash, index): JunitCase => ({
    name: `${index + 1}: ${crash.cause}`,
    outcome: results[judgeCrash(crash)].outcome,
    type: crash.cause,
    text: `${judgeCrash(crash)}: ${columns.map(([head, field]) => `${head} ${crash[field]}`).join(', ')}`,
  }));
  const comparisons = control.causes.map((cause): JunitCase => {
    const planned = cause.planned === undefined ? '' : `, plan ${round(cause.planned)}`;
    const text = `mean ${round(cause.redelivered.mean)} (${printInterval(cause)})${planned}: ${verdicts[cause.verdict].label}`;
    return { name: `plan: ${cause.cause}`, outcome: 'passed', type: cause.verdict, text };
  });
  return renderJunit('dedup-planner drill', [{ name: design.id, cases: [...faults, ...comparisons] }]);
}

export const drillFormats = {
  text: (document, layout) =>
    [
      renderDrillHeader(document, layout),
      ...document.crashes.map((crash) => renderCrash(crash, layout)),
      renderDrillSummary(document, layout),
    ].join(''),
  markdown: renderMarkdown,
  junit: renderTestReport,
  json: printJson,
} as const satisfies Record<string, (document: DrillDocument, layout: Layout) => string>;
