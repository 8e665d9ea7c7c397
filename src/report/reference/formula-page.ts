import {
  allDesigns,
  allTables,
  commonFigures,
  comparisonFigures,
  type Declarations,
  declareBill,
  declareDemand,
  declareStoreLoad,
  declareThroughput,
  designMetrics,
  type FigureDeclaration,
  listMetricIds,
  listTableFormulas,
  media,
  metricOf,
  modelledStores,
  offsetsTable,
  outboxCache,
  plainTable,
  statedSizeFigures,
  tableFigures,
  type TableSpec,
  unnamedStore,
} from '../../model/index.ts';
import { billingModels, constants } from '../../model/inputs.ts';
import { printQuantity } from '../../units/index.ts';
import { codeSpan, markdownText } from '../markdown/blocks.ts';

const introduction = `# Formulas

Every number in a plan is a metric defined on this page. A name in an expression refers to another metric, a profile input
or a constant. \`dedup-planner explain METRIC\` shows a formula with its values and the origin of each input.

An intermediate formula leads to other metrics. Its id can change in any release, so a budget cannot name it. A row in
italics is such a formula that only names a part of the next ones; JSON leaves it out.

A metric is absent if a value that it uses is absent, unless one of these functions handles it.

| function | result |
| --- | --- |
| \`total\`, \`longest\`, \`shortest\` | sum, maximum or minimum of the arguments that are present |
| \`atMost\` | the first argument, limited to the second if that is present |
| \`either\` | first argument that is present |
| \`finite\` | the argument, or absent if it has no bound |

A flag is 1, 0 or absent, and a comparison is 1 or 0. \`a ? b : c\` is c if a is 0 or absent. The following conditions
are absent if any of their arguments is.

| condition | result |
| --- | --- |
| \`when(flag, x)\` | x if the flag is 1, otherwise 0 |
| \`unless(flag, x)\` | x if the flag is 0, otherwise 0 |
| \`ifGiven(a, b, x)\` | x |

\`positive\` raises a negative value to 0, and \`capped\` limits a value to 1. \`firstTouches(x)\` is (1 − e^−x) ÷ x, and
\`lambertW\` is the inverse of w × e^w.`;

const tablesIntroduction = `These formulas serve every table. In one table, \`table.NAME\` is the metric \`PREFIX.NAME\`, or the input of that name
under \`inbox\` or \`outbox\`. [Metrics by table](#metrics-by-table) lists the ids.`;

type Entry = readonly [string, FigureDeclaration];

/** The formula reference in Markdown, from the declarations that are evaluated. */
export function renderFormulaPage(): string {
  const shown = new Set<string>();
  // A formula that several stores or services share is given where it first appears.
  const section = (heading: string, ...sets: readonly Declarations[]): readonly string[] => {
    const entries = sets
      .flatMap((figures) => Object.entries(figures))
      .filter(([id, { expression }]) => !shown.has(id + expression) && shown.add(id + expression));
    return entries.length === 0 ? [] : [heading, table(entries)];
  };
  const groups = new Set(Object.keys(commonFigures).map((id) => id.split('.')[0]));
  const groupOf = (name: string | undefined): Declarations =>
    Object.fromEntries(Object.entries(commonFigures).filter(([id]) => id.startsWith(`${name}.`)));
  const anyTable = { ...plainTable, key: 'table', bindings: {} };
  const onMachine = listMetricIds()
    .filter((id) => id.startsWith('provision.table.'))
    .map(codeSpan);
  const parts = [
    introduction,
    ...[...groups].flatMap((name) => section(`## ${name}`, groupOf(name))),
    '## Tables',
    tablesIntroduction,
    ...section('### Any store', tableFigures, declareThroughput(false), declareThroughput(true)),
    ...section('### Stated row size', statedSizeFigures),
    ...section('### Declared columns without a store model', listTableFormulas(anyTable, unnamedStore, 'columns')),
    ...section('### Measured row size', listTableFormulas(anyTable, unnamedStore, 'measured stated')),
    'The lean size is that of the store model where one applies.',
    ...section('### A table that the profile rules out', comparisonFigures),
    ...allTables.flatMap(({ label, figures = {} }) => section(`### Formulas of the ${label}`, figures)),
    ...section('### An outbox in a B-tree', outboxCache),
    '## Stores',
    'The size model of a store replaces table formulas of the same name. A formula that several stores share is given once.',
    ...modelledStores.flatMap(({ name, model }) => [
      ...section(`### ${markdownText(name)}`, model?.figures ?? {}),
      ...Object.entries(model?.roles ?? {}).flatMap(([role, figures]) =>
        section(`### ${markdownText(name)}: ${role}`, figures),
      ),
    ]),
    '## Metrics by table',
    ...allTables.map(listMetrics),
    '## Designs',
    'A design has the metrics `design.KEY.NAME`. Sizes and writes are sums over its tables. `explain` shows each expression.',
    ...designTables(),
    '## Metrics by design',
    ...allDesigns.flatMap(listDesignMetrics),
    '## Provisioning',
    'These metrics describe the selected design. `table.NAME` is summed over its tables in the dedup store.',
    ...media.flatMap((medium) => section(`### Stores provisioned by ${medium}`, declareDemand([anyTable], medium))),
    '## Load',
    `The table formulas that depend on the cache are evaluated again for the chosen machine, as ${onMachine.join(', ')}.`,
    ...modelledStores.flatMap((store) => {
      const all = Object.entries(declareStoreLoad([anyTable, offsetsTable], store));
      const own = Object.fromEntries(all.filter(([id]) => !id.startsWith('provision.table.')));
      return section(`### Load on ${markdownText(store.name)}`, own);
    }),
    '## Cost',
    '`price.*` and `billing.*` come from the price files. A formula that several billing models share is given once.',
    ...billingModels.flatMap((model) => section(`### Billing model ${model}`, declareBill(model))),
    '## Constants',
    constantTable(),
  ];
  return `${parts.join('\n\n')}\n`;
}

function listMetrics(spec: TableSpec): string {
  const formulas = modelledStores.flatMap((store) => Object.keys(listTableFormulas(spec, store, 'measured model')));
  const names = new Set([...Object.keys(spec.bindings), ...formulas.map((name) => name.slice('table.'.length))]);
  const ids = [...names].flatMap((name) => {
    const id = metricOf(spec, name);
    if (!listMetricIds().includes(id) && !(name in spec.bindings)) return [];
    return `.${id}`.endsWith(`.${name}`) ? codeSpan(id) : `${codeSpan(id)} (${codeSpan(name)})`;
  });
  return `**${markdownText(spec.label)}**: ${ids.join(', ')}`;
}

function listDesignMetrics({ key, name }: (typeof allDesigns)[number]): readonly string[] {
  const ids = listMetricIds().filter((id) => id.startsWith(`design.${key}.`));
  return ids.length === 0 ? [] : [`**${markdownText(name)}**: ${ids.map(codeSpan).join(', ')}`];
}

function designTables(): readonly string[] {
  const metrics = Object.entries(designMetrics).map(
    ([name, { unit, note }]) => `| ${codeSpan(name)} | ${unit} | ${markdownText(note)} |`,
  );
  const rows = allDesigns.map(
    ({ key, name, tables }) =>
      `| ${codeSpan(key)} | ${markdownText(name)} | ${tables.map(({ label }) => label).join(', ') || 'none'} |`,
  );
  return [
    ['| name | unit | meaning |', '| --- | --- | --- |', ...metrics].join('\n'),
    ['| key | design | tables |', '| --- | --- | --- |', ...rows].join('\n'),
  ];
}

function table(figures: readonly Entry[]): string {
  const rows = figures.map(([id, { unit, expression, note, source, isIntermediate, isStep }]) =>
    isStep
      ? `| _${codeSpan(id)}_ | ${unit} | ${codeSpan(expression)} | |`
      : `| ${codeSpan(id)}${isIntermediate === true ? ' (intermediate)' : ''} | ${unit} | ${codeSpan(expression)} | ${markdownText(note)} (${markdownText(source)}) |`,
  );
  return ['| metric | unit | expression | meaning and source |', '| --- | --- | --- | --- |', ...rows].join('\n');
}

function constantTable(): string {
  const rows = Object.entries(constants).map(
    ([name, { value, unit, note }]) =>
      `| ${codeSpan(name)} | ${Number.isNaN(value) ? '' : printQuantity(value, unit)} | ${markdownText(note)} |`,
  );
  return ['| constant | value | meaning |', '| --- | --- | --- |', ...rows].join('\n');
}
