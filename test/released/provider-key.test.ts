import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { locateRelease } from './releases.ts';
import { addMissingWords } from '../ddl/missing-words.ts';

const read = (name: string) => readFileSync(locateRelease(`58a444e/${name}`), 'utf8');

const listStatements = (sql: string) => sql.split('\n').filter((line) => !/^\s*(?:--|$)/.test(line));

describe("a provider's key that 0.4.0 saved as at-least-once", () => {
  const saved = read('provider-key/charges.yaml');
  const files = {
    'saved.yaml': saved,
    'bare.yaml': saved.replaceAll(/#.*/g, ''),
    'renamed.yaml': saved.replace('at-least-once', 'provider-key'),
    'none.yaml': saved.replace('at-least-once', 'none'),
  };
  const run = (line: string, cwd = folderWith(files)) => runInMemory(line.split(' '), { cwd });

  test.each(['saved', 'bare', 'renamed'])('prints the same SQL: %s', async (name) => {
    expect(listStatements((await run(`ddl ${name}.yaml`)).stdout)).toEqual(
      // Only unsafe behaviour is gone: the default of the cleanup's argument, and keys such as "undefined".
      listStatements(
        addMissingWords(read('provider-key/charges.sql')).replace(
          'moment timestamptz DEFAULT now()',
          'moment timestamptz',
        ),
      ),
    );
  });

  test('passes with a warning that gives the line to change', async () => {
    const { code, stdout } = await run('plan saved.yaml --fail-on failure');
    expect([code, stdout]).toEqual([0, expect.stringContaining('Change that line to "design: provider-key"')]);
  });

  test.each([
    ['saved.yaml --fail-on warning', 1],
    ['renamed.yaml --baseline saved.yaml --fail-on warning', 0],
    ['saved.yaml --baseline renamed.yaml', 1],
    ['none.yaml --baseline saved.yaml', 1],
    ['none.yaml --fail-on failure', 1],
  ])('check %s exits with %i', async (line, code) => {
    expect((await run(`check ${line}`)).code).toBe(code);
  });

  test.each([
    ['saved', 1],
    ['none', 0],
  ])('%s keeps its meaning in a saved plan', async (name, code) => {
    const cwd = folderWith(files);
    await run(`plan ${name}.yaml -o base.json`, cwd);
    // The service is unsafe either way, and `plan` fails only a regression.
    expect((await run('plan none.yaml --baseline base.json', cwd)).code).toBe(code);
  });

  test.each(['none', 'at-least-once'])('is not what --design %s saves today', async (name) => {
    const cwd = folderWith();
    await run(`plan --source sqs --database stripe --throughput 1/s --window 7d --design ${name} -o new.yaml`, cwd);
    expect(await run('plan new.yaml --fail-on failure', cwd)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('design.unsuitable'),
    });
  });
});
