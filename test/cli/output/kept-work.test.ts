import { lstatSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeSystemError } from '../../../src/files/system-error.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const profile =
  '# Billing\nsource: kafka-consumer\ndatabase: postgres\nthroughput: 50/s\ndesign: inbox-table\nwindow: 14d\n';
const consumer = 'group.id=orders\nmax.poll.records=1200\n';

function openFolder(files: Readonly<Record<string, string>>) {
  const cwd = folderWith(files);
  return {
    cwd,
    read: (name: string) => readFileSync(join(cwd, name), 'utf8'),
    run: (line: string) => runInMemory(line.split(' '), { cwd }),
    /** Saves a file while the command waits for standard input. */
    runAndSave: (line: string, input: string, name: string, text: string) =>
      runInMemory(line.split(' '), {
        cwd,
        stdin: () => {
          writeFileSync(join(cwd, name), text);
          return input;
        },
      }),
  };
}

test.each([
  ['plan - -o notes.md', profile, 'notes.md'],
  ['plan - -o saved.yaml', profile, 'saved.yaml'],
  ['ddl - -o dedup.sql', profile, 'dedup.sql'],
  ['check - -o notes.md', profile, 'notes.md'],
  ['settings - --write p.yaml', consumer, 'p.yaml'],
])('%s does not replace a file that was created while it ran', async (line, input, name) => {
  const { read, runAndSave } = openFolder({});
  const { code } = await runAndSave(line, input, name, 'My notes\n');
  expect([code, read(name)]).toEqual([2, 'My notes\n']);
});

test('a report that was edited while the command ran is not replaced', async () => {
  const { read, run, runAndSave } = openFolder({ 'p.yaml': profile });
  await run('plan p.yaml -o notes.md');
  const edited = `Reviewed.\n${read('notes.md')}`;
  const { stderr } = await runAndSave('plan - -o notes.md', profile, 'notes.md', edited);
  expect(stderr).toContain('was edited');
  expect(read('notes.md')).toBe(edited);
});

test.each([
  ['edited', { 'p.yaml': profile }],
  ['created', {}],
])('settings --write merges into a profile that was %s while it ran', async (_, files) => {
  const { read, runAndSave } = openFolder(files);
  await runAndSave('settings - --write p.yaml', consumer, 'p.yaml', `${profile}redrive: 4d\n`);
  for (const kept of ['# Billing', 'redrive: 4d', '1,200 msg']) expect(read('p.yaml')).toContain(kept);
});

test.each([profile, '# Billing\n'])('--force for a report lets settings update %j', async (text) => {
  const { read, run } = openFolder({ 'p.yaml': text, 'c.properties': consumer, 'report.md': 'old' });
  expect((await run('settings c.properties --write p.yaml -o report.md --force')).code).toBe(0);
  for (const kept of [...text.split('\n'), '1,200 msg']) expect(read('p.yaml')).toContain(kept);
});

test.each([
  'settings c.properties --write s/broken.yaml -o report.md',
  'settings c.properties --write s/a.yaml -o json=s/a.yaml',
  'settings c.properties --write s/b.yaml -o json=s/a.yaml',
  'observe log.csv --key id --time at --write s/a.yaml -o json=s/a.yaml',
  'measure --write s/a.yaml -o json=s/a.yaml',
  'check s -o json=s/a.yaml',
  'check s/a*.yaml s/b.yaml -o json=s/a.yaml',
  'check s -o json=s/broken.yaml',
  'diff s s -o json=s/a.yaml',
])('%s --force replaces no profile', async (line) => {
  const profiles = { 's/a.yaml': profile, 's/broken.yaml': `${profile}budgets: [\n` };
  const log = 'id,at\na,2026-01-01T00:00:00Z\nb,2026-01-01T01:00:00Z\n';
  const { read, run } = openFolder({
    ...profiles,
    's/b.yaml': 'extends: ./a.yaml\n',
    'c.properties': consumer,
    'log.csv': log,
  });
  const { code, stderr } = await run(`${line} --force`);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^--(?:output|write) s\//)]);
  for (const [name, text] of Object.entries(profiles)) expect(read(name)).toBe(text);
});

test('check replaces its own report among the profiles', async () => {
  const { run } = openFolder({ 's/a.yaml': profile });
  for (const flag of ['', '', ' --force'])
    expect((await run(`check s -o s/report.json${flag}`)).stdout).toContain('1 profile checked');
});

test.each(['notes.md', 'saved.yaml'])('-o %s creates the missing target of a link', async (name) => {
  const { cwd, read, run } = openFolder({ 'p.yaml': profile, 'docs/other': '' });
  symlinkSync('docs/target', join(cwd, 'between'));
  symlinkSync('between', join(cwd, name));
  expect((await run(`plan p.yaml -o ${name}`)).code).toBe(0);
  expect(lstatSync(join(cwd, name)).isSymbolicLink()).toBe(true);
  expect(read('docs/target')).toContain('inbox');
});

test.each(['Billing.YAML', 'billing.Yml'])('check does not pass over %s', async (name) => {
  const { run } = openFolder({ 's/p.yaml': profile, [`s/${name}`]: profile.replace('14d', '1h') });
  const { code, stdout } = await run('check s');
  expect([code, stdout]).toEqual([1, expect.stringContaining(name)]);
});

test.each([
  ['EFBIG', 'file too large'],
  ['EMFILE', 'too many open files'],
])('%s is described in words', (code, words) => {
  expect(describeSystemError(Object.assign(new Error(code), { code }))).toBe(words);
});
