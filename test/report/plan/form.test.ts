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
import { readHeadline, readPart, readSummary } from './summary-parts.ts';

const run = async (line: string): Promise<string> => (await runInMemory(['plan', ...line.split(' ')])).stdout;
const planOf = (values: Given) => plan(loadProfile({ values }), { details: false, trials: false });
const flatten = (text: string): string => text.replaceAll(/\s+/g, ' ');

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
  const { steps, rows, footnotes, lines } = readSummary(text);
  const answer = answerOf(planned);
  const size = answer.parts.find((part) => part.topic === 'size');
  const printed = [...lines.keys()];
  const setups = listSetup(answer.plan.profile, designOf(answer));
  // Delays share one sentence, consumers that fall behind lose nothing, and a step names the timeout.
  const conditions = listOpenLimits(answer.plan, answer.key)
    .filter(({ minor, seconds, id }) => !minor && seconds === undefined && id !== 'consumers-keep-up')
    .filter(({ id }) => id !== 'handler-meets-its-deadline' || !/ within \w+ \(/.test(steps.join(' ')))
    .map(({ id, limit = '' }) => setups.find((setup) => setup.id === id)?.condition ?? limit)
    .map((limit) => fillRounded(limit, answer.plan));
  const settings = answer.plan.designs.find(({ key }) => key === answer.key)?.conditions ?? [];
  const said = flatten(`${readHeadline(text)} ${readPart(text, 'Safe if')} ${steps.join(' ')}`).toLowerCase();
  const blocks = text.split('\n\n');
  return [
    !blocks.at(-2)?.startsWith('To build it\n') && 'steps that are not last',
    !blocks.at(-1)?.startsWith('Next: ') && 'no Next',
    size?.kind === 'table' && size.table.rows.length < answer.comparison.rows.length - 1 && 'a missing row',
    !lines.has('Why') && 'no Why',
    footnotes.filter((line) => line.startsWith('  *')).length > 1 && 'two footnotes',
    rows.some((row) => row.includes('*')) && !footnotes[0]?.startsWith('  * ') && 'a mark without its footnote',
    footnotes[0]?.startsWith('  * ') === true && !rows.some((row) => row.includes('*')) && 'a footnote without a mark',
    printed.join() !== labels.filter((label) => lines.has(label)).join() && `the parts ${printed.join()}`,
    /\b0 (?:per day|msg\/day)/.test(readPart(text, 'Duplicates')) && 'a count of 0',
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

it.each([
  '--database mysql --throughput 3000/s --cost aws --retry-rate 0.1% --rebalance-rate 9/day',
  '--database mysql --throughput 2000/s --effect update,publish',
  '--database postgres --throughput 20/s',
  '--database postgres --throughput 20/s --effect insert',
  '--database postgres --throughput 20/s --effect upsert',
  '--database redis --throughput 5000/s',
])('the comparison on a log has the inbox, stored offsets alone and the design to build: %s', async (flags) => {
  const { rows } = readSummary(await run(`--source kafka ${flags}`));
  for (const label of [/^. (?:inbox table|dedup keys)/, /^ {2}stored offsets alone/, /^→/])
    expect(rows).toContainEqual(expect.stringMatching(label));
});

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
    const [, advice = ''] = /A count needs (.*)/.exec(readPart(await run(service), 'Duplicates')) ?? [];
    const values: Given = { '--retry-rate': '0.1%', '--crash-rate': '10/day' };
    const flags = advice.match(/--[\w-]+/g)?.map((flag) => `${flag} ${values[flag]}`) ?? [];
    expect(flags).not.toEqual([]);
    expect(await run(`${service} ${flags.join(' ')}`)).toMatch(/^Duplicates(?: per day| +[\d,.]+ per day)/m);
  });
});

describe('a detail that the summary omits', () => {
  const flags = '--source kafka --database postgres --throughput 2000/s --partitions 24 --row-size 120B';

  it.each([
    /20% \(headroom\)|the size plus 20%/,
    /You can process 83\.3 msg\/s per partition/,
    /an inbox table needs 20\.7 GB/,
  ])('is in the note and the full report: %s', async (words) => {
    const texts = [await run(flags), await run(`${flags} --format md`), await run(`${flags} --full`)];
    expect(texts.map((text) => words.test(flatten(text)))).toEqual([false, true, true]);
  });

  it('includes the reason for a condition', async () => {
    const line = '--source rabbitmq --database postgres --throughput 20/s';
    expect(readSummary(await run(line)).steps[0]).toContain('with publisher confirms and the mandatory flag.');
    expect(flatten(await run(`${line} --full`))).toContain('mandatory flag; otherwise, a broker restart');
  });
});

it('the next command runs as printed', async () => {
  const text = await run('--source sqs --database postgres --throughput 500/s --fail-on failure');
  const [, command = ''] = /^Next: dedup-planner (ddl .*)$/m.exec(text) ?? [];
  expect((await runInMemory(command.split(' '))).stdout).toContain('CREATE TABLE inbox (');
});
