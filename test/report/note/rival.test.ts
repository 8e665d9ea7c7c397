import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

const run = async (line: string, ...more: string[]) =>
  (await runInMemory(['plan', ...line.split(' '), ...more])).stdout;
const writeNote = async (line: string) => (await run(line, '--format', 'md')).replaceAll('\\', '');
const kafka = '--source kafka --database postgres --throughput 2000/s --partitions 24';

it('a note argues against the strongest rival, with the bills that --cost gives and the code of each', async () => {
  const [, section = ''] = /### Comparison with the partitioned inbox\n([^]*?)\n###/.exec(await writeNote(kafka)) ?? [];
  const table = await run(`${kafka} --cost aws`);
  const [own, other] = [/^→ .*\$(\d+)/m, /partitioned inbox .*\$(\d+)/].map((row) => Number(row.exec(table)?.[1]));
  expect(section).toContain(`| Monthly bill | $${own} | $${other} |`);
  expect(section).toMatch(/\| Code \| a conditional offset update;.* \| .*creates and drops partitions/);
  expect(section).toMatch(/^The partitioned inbox misses a resend with a new event time/m);
  expect(section).toMatch(new RegExp(`the design above .*costs \\$${Number(own) - Number(other)} a month more`));
});

it.each([
  ['--source sqs --database postgres --effect call', 'the inbox table', 'losses in a crash'],
  ['--source sqs --database stripe --store postgres', 'the claims design', 'repeats in a crash'],
  ['--source kafka --database snowflake', 'the inbox table', 'cannot commit together with this effect'],
  ['--source kinesis --database dynamodb', 'offsets + dedup table', 'a month more'],
])('a note for %s compares with %s', async (service, rival, objection) => {
  const [, section = ''] = (await writeNote(`${service} --throughput 3000/s`)).split(`### Comparison with ${rival}`);
  expect(section.split('In return')[0]).toContain(objection);
});

it.each([
  kafka,
  '--source sqs --database postgres --store redis --throughput 500/s --window 1h --partitions 3',
  '--source kafka --database snowflake --throughput 5000/s',
  ...readdirSync('presets')
    .slice(0, 6)
    .map((file) => `--preset ${file.replace('.yaml', '')}`),
])('a note for %s has flags and inapplicable designs only in its appendix', async (line) => {
  const [body = '', appendix = ''] = (await writeNote(line)).split('### Appendix');
  const flags = (await run(line)).split(/^Next/m)[0]?.match(/--[a-z][a-z-]+/g) ?? [];
  expect(body.match(/(?<![\w-])--[a-z][a-z-]+|These designs do not apply/g)).toBeNull();
  expect(flags.filter((flag) => flag !== '--full' && !appendix.includes(flag))).toEqual([]);
});

it('the diagram does not name the database of the claims as the external service', async () => {
  const note = await writeNote('--source sqs --database postgres --effect api --throughput 5/s');
  expect(note).toContain('<b>External service</b>")');
});

it('a note tells one story about a call that outlasts its key', async () => {
  const note = await writeNote('--source sqs --database stripe --throughput 5/s');
  expect(note).toContain('Before you repeat a call older than 1 d, look it up at the provider');
  expect(note).not.toContain('undone');
});
