import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadProfile, plan, renderMarkdown, renderText } from '../../../src/index.ts';
import { designOf, listOpenLimits, listSetup } from '../../../src/model/index.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { fillRounded } from '../../../src/report/template.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../../model/given.ts';
import { Dice, drawService } from '../../model/soundness/services.ts';
import { printFlags } from '../../model/soundness/suite.ts';
import { countLines } from './length.ts';
import { readPart, readSummary } from './summary-parts.ts';

const run = async (line: string): Promise<string> => (await runInMemory(['plan', ...line.split(' ')])).stdout;
const planOf = (values: Given) => plan(loadProfile({ values }), { details: false, trials: false });
const flatten = (text: string): string => text.replaceAll(/\s+/g, ' ');

describe('the length', () => {
  it("of the README's example is at most 38 lines", async () => {
    const [, flags = ''] = /dedup-planner plan (--throughput .*)/.exec(readFileSync('README.md', 'utf8')) ?? [];
    const text = await run(flags);
    expect(text).toContain('186,400');
    expect(countLines(text)).toBeLessThanOrEqual(38);
  });

  it('of every preset is at most 42 lines', async () => {
    const presets = readdirSync('presets').map((file) => file.replace('.yaml', ''));
    const long: string[] = [];
    for (const name of presets) if (countLines(await run(`--preset ${name}`)) > 42) long.push(name);
    expect(presets.length).toBeGreaterThan(20);
    expect(long).toEqual([]);
  });
});

const order = ['Duplicates', 'Size', 'Why', 'Decide', 'Provision', 'MERGE', 'Outbox', 'Growth', 'Saving', 'Library'];
const labels = [
  'Decide first',
  ...order,
  'Safe if',
  'Assumed',
  'Harmless',
  'Note',
  'Ignored',
  'Observed',
  'Your table',
  'Measured',
];
const mostLines = { Why: 3, Decide: 3, 'Decide first': 3, Provision: 3 };

const variants: readonly Given[] = [
  {},
  {},
  { design: 'inbox-table' },
  { design: 'time-partitioned-inbox' },
  { design: 'stored-offsets' },
  { library: 'wolverine' },
  { 'effect.kind': 'append' },
];

/** Bare services and described ones, some with a design or a library. */
function drawVariant(seed: number): Given {
  const { bare, given } = drawService(seed);
  return { ...new Dice(seed + 2 ** 40).pick(variants), ...(seed % 3 === 0 ? bare : given) };
}

function listFaults(given: Given): readonly string[] {
  const planned = planOf(given);
  const text = renderText(planned, { width: 80 });
  const { steps, rows, footnotes, lines, next } = readSummary(text);
  const answer = answerOf(planned);
  const findPart = (topic: string) => answer.parts.find((part) => part.topic === topic);
  const [safeIf, size, assumed] = [findPart('safe-if'), findPart('size'), findPart('assumed')];
  const printed = [...lines.keys()];
  const setups = listSetup(answer.plan.profile, designOf(answer));
  // Delays share one sentence, consumers that fall behind lose nothing, and a step names the timeout.
  const conditions = listOpenLimits(answer.plan, answer.key)
    .filter(({ minor, seconds, id }) => !minor && seconds === undefined && id !== 'consumers-keep-up')
    .filter(({ id }) => id !== 'handler-meets-its-deadline' || !/ within \w+ \(/.test(steps.join(' ')))
    .map(({ id, limit = '' }) => setups.find((setup) => setup.id === id)?.condition ?? limit)
    .map((limit) => fillRounded(limit, answer.plan));
  const settings = answer.plan.designs.find(({ key }) => key === answer.key)?.conditions ?? [];
  const said = flatten(
    `${text.split(/^(?:Duplicates|Size|Why)|^.*\bDesign\b/m)[0]} ${readPart(text, 'Safe if')}`,
  ).toLowerCase();
  const values = assumed?.kind === 'line' ? flatten(readPart(text, 'Assumed')).match(/\(--[\w-]+\)\./g) : [];
  return [
    steps.length > 4 && `${steps.length} steps`,
    rows.length > 4 && `${rows.length} rows`,
    // A long summary drops rows, but only whole ones.
    size?.kind === 'table' &&
      [...rows, ...footnotes].some(
        (line) => /^ {3}/.test(line) || (rows.includes(line) && line.trim().split(/ {2,}/).length < 4),
      ) &&
      'a wrapped cell',
    !lines.has('Why') && 'no Why',
    footnotes.filter((line) => line.startsWith('  *')).length > 1 && 'two footnotes',
    rows.some((row) => row.includes('*')) && !footnotes[0]?.startsWith('  * ') && 'a mark without its footnote',
    footnotes[0]?.startsWith('  * ') === true && !rows.some((row) => row.includes('*')) && 'a footnote without a mark',
    next.length > 2 && `${next.length} lines of Next`,
    printed.join() !== labels.filter((label) => lines.has(label)).join() && `the parts ${printed.join()}`,
    safeIf?.kind === 'line' && safeIf.sentences.length > 3 && 'too many conditions',
    (values?.length ?? 0) > 2 && 'too many assumptions',
    /\b0 (?:per day|msg\/day)/.test(readPart(text, 'Duplicates')) && 'a count of 0',
    ...Object.entries(mostLines).map(([label, most]) => (lines.get(label)?.length ?? 0) > most && `a long ${label}`),
    ...[...conditions, ...settings.flatMap(({ setting, holds }) => (holds ? [] : (setting ?? [])))].map(
      (condition) => !said.includes(condition.toLowerCase()) && `no "${condition}"`,
    ),
  ].flatMap((fault) => (fault === false ? [] : `${fault}: ${printFlags(given)}`));
}

it.each(Array.from({ length: byEffort(1, 30) }, (_, group) => 50 * group))(
  'the summaries of 50 random services from seed %i follow the layout rules and list every condition',
  (first) => {
    expect(Array.from({ length: 50 }, (_, at) => listFaults(drawVariant(first + at))).flat()).toEqual([]);
  },
  120_000,
);

describe('an unknown count', () => {
  const call = { source: 'sqs', database: 'postgres', effect: 'call', throughput: '15/s' };

  it.each([call, { ...call, source: 'kafka' }, { ...call, source: 'rabbitmq' }])(
    'of repeated calls is shown as unknown, not 0, for %j',
    (values) => {
      expect(renderMarkdown(planOf(values))).toMatch(/Missed duplicates.{1,12}unknown/);
    },
  );

  it.each(['sqs', 'rabbitmq', 'pubsub', 'stripe'])('on %s names flags that give a count', async (source) => {
    const service = `--source ${source} --database postgres --throughput 50/s`;
    const [, advice = ''] = /Add (.*) to count duplicates/.exec(readSummary(await run(service)).next.join(' ')) ?? [];
    const values: Given = { '--retry-rate': '0.1%', '--crash-rate': '10/day' };
    const flags = advice.match(/--[\w-]+/g)?.map((flag) => `${flag} ${values[flag]}`) ?? [];
    expect(flags).not.toEqual([]);
    expect(await run(`${service} ${flags.join(' ')}`)).toMatch(/^Duplicates(?: per day| +[\d,.]+ per day)/m);
  });
});

describe('a detail that the summary omits', () => {
  const flags = '--source kafka --database postgres --throughput 2000/s --partitions 24 --row-size 120B';

  it.each([
    /expired rows/,
    /20% \(headroom\)|the size plus 20%/,
    /You can process 83\.3 msg\/s per partition/,
    /an inbox needs 21\.6 GB/,
  ])('is in the note and the full report: %s', async (words) => {
    const texts = [await run(flags), await run(`${flags} --format md`), await run(`${flags} --full`)];
    expect(texts.map((text) => words.test(flatten(text)))).toEqual([false, true, true]);
  });

  it('includes the reason for a condition', async () => {
    const line = '--source rabbitmq --database postgres --throughput 20/s';
    expect(readSummary(await run(line)).steps.at(-1)).toContain('a durable queue, with publisher confirms.');
    expect(flatten(await run(`${line} --full`))).toContain('publisher confirms; otherwise, a broker restart');
  });
});

it('the next command runs as printed', async () => {
  const text = await run('--source sqs --database postgres --throughput 500/s --fail-on failure');
  const [, command = ''] = /^Next: dedup-planner (ddl .*)$/m.exec(text) ?? [];
  expect((await runInMemory(command.split(' '))).stdout).toContain('CREATE TABLE inbox (');
});
