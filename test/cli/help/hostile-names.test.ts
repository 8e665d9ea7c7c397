import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { folderWith } from '../folder.ts';
import { splitAsShell } from '../paste.ts';
import { runInMemory } from '../program.ts';

const names = ["a'`echo RAN`'", 'b  "$(echo RAN)" | {inbox.bytes} @c #1 ##[d] \\', "e';echo RAN;'\u00A0f: g"];
const service = 'workload: {throughput: 5/s}\nsource: {system: rabbitmq}\neffect: {system: postgres}\n';

/** The arguments that both shells read from the part of the output that the last group matches. */
async function readSuggestion(argv: readonly string[], cwd: string, pattern: RegExp): Promise<readonly string[]> {
  const { stdout, stderr } = await runInMemory(argv, { cwd, terminal: 60, env: { NO_COLOR: '1' } });
  const line = pattern.exec(stdout + stderr)?.at(-1);
  expect(line, stdout + stderr).toBeDefined();
  const words = splitAsShell(line ?? '', cwd);
  expect(splitAsShell(line ?? '', cwd, 'bash')).toEqual(words);
  return words;
}

describe.each(names)('the name %s survives shell quoting in a suggested command', (name) => {
  test.each([
    ['text', /(--set .*overrides.*['"]),/],
    ['markdown', /as in (`+)(.*?)\1, or read/],
  ])('as a column in %s', async (format, pattern) => {
    const columns = `event_id uuid primary key, "${name.replaceAll('"', '""')}" text not null, created_at timestamptz not null`;
    const cwd = folderWith({ 'a.yaml': service, 'a.sql': `create table processed_events (${columns});` });
    const argv = ['plan', 'a.yaml', '--from', 'a.sql', '--full', '--format', format];
    const words = await readSuggestion(argv, cwd, pattern);
    expect(words).toHaveLength(2);
    // The SQL reader names a column without its brackets.
    const column = name.replaceAll(/[(){}]/g, '_');
    expect(parse(words[1]?.replace('inbox.table.overrides=', '') ?? '')).toMatchObject([{ name: column }]);
    const { code, stdout } = await runInMemory([...argv, ...words], { cwd });
    expect(code).toBe(0);
    expect(stdout).not.toContain('assumed column widths');
  });

  test('as the profile of the next command', async () => {
    const file = `${name}.yaml`;
    const cwd = folderWith({ [file]: service });
    const next = /(dedup-planner ddl .*['"])(?:$| \(--full)/m;
    expect(await readSuggestion(['plan', file], cwd, next)).toEqual(['ddl', file]);
    expect(await readSuggestion([file], cwd, /did you mean (.*)\?/)).toEqual(['plan', file]);
  });

  test('as a configuration file that was taken for a profile', async () => {
    const file = `${name}.yaml`;
    const cwd = folderWith({ [file]: 'spring: {kafka: {consumer: {max-poll-records: 5}}}\n' });
    expect(await readSuggestion(['plan', file], cwd, /(--from .*), which/)).toEqual(['--from', file]);
  });

  test('as a baseline directory', async () => {
    const directory = `base/${name}`;
    const cwd = folderWith({ 'services/a.yaml': service, [`${directory}/a.yaml`]: service });
    const argv = ['check', 'services', '--baseline', 'base'];
    expect(await readSuggestion(argv, cwd, /for example: (.*)/)).toEqual(['--baseline', directory]);
  });

  test('as a field of an event log', async () => {
    const cwd = folderWith({ 'a.ndjson': `${JSON.stringify({ [name]: { id: 'a' }, t: 1_780_000_000 })}\n` });
    const argv = ['observe', 'a.ndjson', '--key', 'id', '--time', 't'];
    expect(await readSuggestion(argv, cwd, /did you mean (.*)\?/)).toEqual(['--key', `${name}.id`]);
  });
});
