// The planner decides once: protection, then the design, then batch, interval and shards.
import { parse } from 'csv-parse/sync';
import * as v from 'valibot';
import { assert, describe, expect, test } from 'vitest';
import {
  loadProfile,
  plan,
  type Plan,
  renderDdl,
  renderJson,
  renderMarkdown,
  solve,
  sweep,
} from '../../../src/index.ts';
import {
  compareDesigns,
  designOf,
  hasDedupTable,
  headlineIds,
  nameChoice,
  summarizeDesign,
  unprinted,
} from '../../../src/model/index.ts';
import { listProfileFiles } from '../../../src/report/plan/profile-files.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { combine, cover, rotateCases, sampleCases } from '../../sample-cases.ts';
import type { Given } from '../given.ts';
import { canRun, tablesOf } from '../inspect.ts';
import { routes } from './services.ts';

const day = 86_400;
const stable = { 'stable-event-time': 'true' };
const planOf = (values: Given) => plan(loadProfile({ values }), unprinted);

const stores: readonly Given[] = ['kafka', 'kinesis', 'sqs'].flatMap((source) => [
  ...['redis', 'dynamodb', 'mysql'].map((store) => ({ source, database: 'postgres', store })),
  ...['mysql', 'aurora-postgres', 'sqlserver'].map((database) => ({ source, database })),
]);
const services = [...routes, ...stores];

const loads: readonly Given[] = [
  { throughput: '40/s' },
  { throughput: '900/s', peak: '3x', ...stable },
  { throughput: '2000/s' },
  { throughput: '3000/s', window: '3d', ...stable },
  { throughput: '12000/s', ...stable },
  { throughput: '70000/s', window: '30d' },
];

/** Every service once, with the other values in turn. An ordinary run takes one case in `step`. */
const spread = <Case extends readonly Given[]>(all: readonly Case[], step: number) =>
  sampleCases(
    cover(all, (each) => each, 'values'),
    step,
  );

const cases = spread(combine(services, loads), 17).map(([service, load]) => ({ ...service, ...load }));

/** The design with its windows, batch and interval. */
function readDecision({ selected, decisions, profile }: Plan) {
  const read = (input: string) =>
    decisions.find((each) => each.input === input)?.value ?? profile.inputs.get(input)?.value;
  const isPartitioned = selected.parts.includes('drop-partitions');
  return {
    design: selected.key,
    window: read('inbox.window'),
    resendWindow: read('inbox.shortWindow.length'),
    batch: read('inbox.messagesPerTransaction'),
    interval: isPartitioned ? read('inbox.retention.partition') : undefined,
  };
}

const figure = v.nullable(v.number());
const planForm = v.object({
  summary: v.looseObject({
    design: v.nullable(v.string()),
    comparison: v.array(v.looseObject({ name: v.string(), window: figure, size: figure })),
  }),
});
const parseSummary = (json: string) => v.parse(planForm, JSON.parse(json)).summary;

const round = (value: unknown) => ((value ?? '') === '' ? null : Number(Number(value).toPrecision(7)));

/** The design and the headline figures of a summary, a CSV row or a cell. Sizes in JSON are whole bytes. */
const readFigures = (
  design: unknown,
  figures: Readonly<Record<string, unknown>>,
  ids: readonly string[] = headlineIds,
) => ({
  design,
  ...Object.fromEntries(
    ids.map((id) => {
      const value = Object.entries(figures).find(([key]) => key.split(' ')[0] === id)?.[1];
      const isWhole = ['rows', 'size', 'disk', 'ram'].includes(id) && round(value) !== null;
      return [id, round(isWhole ? Math.round(Number(value)) : value)];
    }),
  ),
});

function readSummary(planned: Plan) {
  const summary = summarizeDesign(planned);
  return readFigures(summary.design, { ...summary });
}

/** The statements of a script, or the code for another store. */
function printCode(planned: Plan): string {
  const script = canRun(planned) ? renderDdl(planned) : '';
  return /^(?:--|\/\/) /.test(script) ? script.replaceAll(/^(?:--|\/\/)(?: (?! {2}).*)?\n/gm, '') : '';
}

const listTables = (planned: Plan) => [
  tablesOf(planned).map(({ label }) => label),
  printCode(planned).match(/^CREATE TABLE [^;]*?^\)/gm),
  readDecision(planned).interval,
];

describe('the command and the format change nothing', () => {
  test.each(cases)('%j', async (values) => {
    const planned = planOf(values);
    const expected = readSummary(planned);
    // JSON gives no number for a lower bound near 0.
    const ids = headlineIds.filter((id) => Reflect.get(expected, id) !== null);
    const known = readFigures(expected.design, expected, ids);
    const cwd = folderWith({ 'a.yaml': JSON.stringify(values) });
    const run = async (line: string) => (await runInMemory(line.split(' '), { cwd })).stdout;
    const readCsv = (text: string) => parse<Record<string, string>>(text, { columns: true })[0] ?? {};
    const vary = `--vary throughput=${values['throughput']},1M/s`;

    const summary = parseSummary(await run('plan a.yaml --format json'));
    expect(readFigures(summary.design, summary)).toEqual(expected);
    const checked = readCsv(await run('check a.yaml --format csv'));
    expect(readFigures(checked['design'] || null, checked)).toEqual(expected);
    const swept = readCsv(await run(`sweep a.yaml ${vary} --format csv`));
    expect(readFigures(swept['design'] || null, swept, ids)).toEqual(known);
    const range = `${values['throughput']}..1M/s`;
    const [cell] = sweep(loadProfile({ values }), { vary: [{ input: 'throughput', range, steps: 2 }] }).cells;
    expect(readFigures(cell?.design, cell?.figures ?? {}, ids)).toEqual(known);
    if (ids.includes('size')) {
      const { now } = await solve(loadProfile({ values }), 'throughput', 'size <= 1 PB');
      expect(readFigures(expected.design, { size: now.figure }, ['size'])).toEqual(
        readFigures(expected.design, expected, ['size']),
      );
    }
    // The summary, the note and the page print the rows of the comparison. Only a fix gives them a second set.
    const { toBuild } = compareDesigns(plan(loadProfile({ values })));
    if (planned.corrected === undefined && toBuild !== undefined) {
      expect(toBuild.plan.figures).toEqual(plan(loadProfile({ values })).figures);
      expect([toBuild.design.key, toBuild.interval]).toEqual([planned.selected.key, readDecision(planned).interval]);
    }
  });
});

describe('more load, larger rows or a smaller server', () => {
  const pressures: readonly Given[] = [
    { throughput: '800/s' },
    { throughput: '12000/s' },
    { throughput: '300000/s', ...stable },
    { throughput: '2000/s', 'row-size': '4kB' },
    { throughput: '5000/s', 'inbox.freeDisk': '10GB', 'inbox.memory': '1GB' },
    { throughput: '5000/s', 'provision.existing.vcpus': '2', 'provision.existing.iops': '500', ...stable },
  ];

  test.each(sampleCases(spread(combine(services, pressures), 3), 2))(
    'shorten no window: %j with %j',
    (service, pressure) => {
      const [calm, pressed] = [planOf({ ...service, throughput: '5/s' }), planOf({ ...service, ...pressure })];
      const read = ({ figures }: Plan, id: string) => figures.get(id)?.value ?? Infinity;
      expect(read(pressed, 'window.requested')).toBeGreaterThanOrEqual(read(calm, 'window.requested'));
      const resendWindow = hasDedupTable(designOf(pressed.selected)) ? read(pressed, 'narrowCheck.window') : Infinity;
      expect(resendWindow).toBeGreaterThanOrEqual(day);
    },
  );

  const statements: readonly Given[] = [
    ...['inbox-table', 'keyed-inbox', 'time-partitioned-inbox', 'stored-offsets', 'claim'].map((design) => ({
      design,
    })),
    { design: 'stored-offsets', 'inbox.shortWindow.retention': 'drop-partitions' },
    { design: 'keyed-inbox', 'inbox.retention.kind': 'drop-partitions' },
  ];

  test.each(sampleCases(spread(combine(services, pressures, statements), 4), 2))(
    'keep the tables of a stated design: %j with %j and %j',
    (service, pressure, statement) => {
      const [calm, pressed] = [{ throughput: '5/s' }, pressure].map((load) =>
        listTables(planOf({ ...service, ...load, ...statement })),
      );
      expect(pressed).toEqual(calm);
    },
  );

  test.each(sampleCases(spread(combine(services, pressures), 3), 2))(
    'bring no partitions unasked: %j with %j',
    (service, load) => {
      const { 'stable-event-time': _stable, ...pressure } = load;
      const { selected, profile } = planOf({ ...service, ...pressure });
      const isAllowed = profile.inputs.get('producer.stableEventTime')?.value === true;
      expect(selected.parts.includes('drop-partitions') && !isAllowed).toBe(false);
    },
  );
});

describe('--cost aws changes no decision', () => {
  const isPriced = ({ database = '', store = database }: Given) =>
    ['postgres', 'mysql', 'aurora-postgres', 'dynamodb', 'redis'].includes(store);

  test.each(
    sampleCases(rotateCases(combine(services.filter(isPriced), [...loads, { throughput: '400000/s', ...stable }])), 2),
  )('%j with %j', (service, load) => {
    const values = { ...service, ...load };
    expect(readDecision(planOf({ ...values, cost: 'aws' }))).toEqual(readDecision(planOf(values)));
  });
});

describe('a saved recommendation has the same figures and SQL', () => {
  test.each(cases)('%j', async (values) => {
    const planned = plan(loadProfile({ values }));
    const cwd = folderWith({ 'a.yaml': JSON.stringify(values) });
    await runInMemory(['plan', 'a.yaml', '-o', 'saved.yaml'], { cwd });
    const inNote = /```yaml\n([^]*?)```/.exec(renderMarkdown(planned))?.[1] ?? '';
    const copies = [
      loadProfile({ file: `${cwd}/saved.yaml` }),
      ...[inNote, listProfileFiles(planned.profile)[0]?.text ?? ''].map((text) => loadProfile({ text })),
    ];
    for (const profile of copies) {
      const again = plan(profile, unprinted);
      expect(readSummary(again)).toEqual(readSummary(planned));
      expect(readDecision(again)).toEqual(readDecision(planned));
      expect(printCode(again)).toBe(printCode(planned));
      // A design with a warning is not pinned, because stating it can turn the warning into a failure.
      const isStored = tablesOf(planned).length > 0 && planned.corrected === undefined;
      const chosen = again.decisions.filter(({ kind, input }) => kind === 'chosen' && /window|partition/i.test(input));
      expect(isStored && { design: profile.inputs.has('design'), chosen }).toEqual(
        isStored && { design: true, chosen: [] },
      );
    }
  });
});

describe('a row of the comparison has the figures of its own plan', () => {
  test.each(cases)('%j', (values) => {
    const planned = plan(loadProfile({ values }));
    const { comparison } = parseSummary(renderJson(planned));
    const { rows } = compareDesigns(planned);
    expect(comparison).toHaveLength(rows.length);
    for (const [at, { design, interval, misses, isFixed }] of rows.entries()) {
      const json = comparison[at];
      assert(json);
      if (isFixed || json.size === null || misses.some(({ id }) => id === 'impossible')) continue;
      const isAlone = design.key === 'storedPosition';
      const own = planOf({
        ...values,
        design: isAlone ? 'stored-offsets-only' : (nameChoice(design) ?? ''),
        ...(json.window !== null && { [hasDedupTable(design) ? 'resend-window' : 'window']: `${json.window}s` }),
        ...(interval !== undefined && { 'partition-interval': `${interval}s` }),
      });
      const ids = ['window', 'rows', 'size', 'writes', 'iops'].filter((id) => json[id] !== null);
      expect(readFigures(json.name, { ...summarizeDesign(own) }, ids)).toEqual(readFigures(json.name, json, ids));
    }
  });
});
