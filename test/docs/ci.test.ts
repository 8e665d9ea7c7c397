import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { exitCodes } from '../../src/cli/verdict.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const docs = fileURLToPath(new URL('../../docs', import.meta.url));
const read = (file: string): string => readFileSync(join(docs, file), 'utf8');
const page = read('ci.md');

const profile = `workload: {throughput: 10 msg/s}
producer: {retryRate: 0%, upstreamRetryRate: 0%}
source: {kind: queue}
consumer: {crashRate: 0/day, unacked: 0 msg, slowShare: 0%}
effect: {transactional: true}
inbox: {rowSize: 120 B, window: 7 d}
horizons: {replay: 7 d}
`;

/** The code of a language in the page, also where it stands in a list. */
const blocks = (language: string): string[] =>
  [...page.matchAll(new RegExp(`^( *)\`\`\`${language}\n(.*?)^ *\`\`\``, 'gms'))].map(([, indent = '', code = '']) =>
    code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
  );
const [pins = '', firstBudgets = '', everyBudget = ''] = blocks('yaml');

/** A repository as the recipes expect it, with the base branch checked out below it. */
const repository = (): string =>
  folderWith({
    'services/ledger.yaml': profile,
    '.base/services/ledger.yaml': profile,
    'budgets.yaml': firstBudgets,
  });

describe('docs/ci.md', () => {
  it('shows commands that run', async () => {
    const cwd = repository();
    const commands = blocks('sh').flatMap((block) => block.trim().split('\n'));
    expect(commands.length).toBeGreaterThan(3);
    for (const command of commands) {
      const [line = '', file] = command.split(' > ');
      const [program, ...argv] = line.split(' ');
      expect(program).toBe('dedup-planner');
      const { code, stdout } = await runInMemory(argv, { cwd });
      expect(code, command).toBe(exitCodes.fine);
      if (file !== undefined) writeFileSync(join(cwd, file), stdout);
    }
  });

  it('pins a design and a window that pass', async () => {
    const cwd = folderWith({ 'a.yaml': `extends: rabbitmq-to-postgres\n${pins}` });
    const { code, stdout } = await runInMemory(['check', 'a.yaml', '--fail-on', 'warning', '--format', 'json'], {
      cwd,
    });
    expect(code).toBe(0);
    expect(stdout).not.toContain('unpinned');
  });

  it('shows budgets that read', async () => {
    const cwd = folderWith({ 'services/ledger.yaml': profile, 'budgets.yaml': everyBudget });
    const { code, stdout } = await runInMemory(
      ['check', 'services', '--budgets', 'budgets.yaml', '--baseline', 'services/ledger.yaml', '--format', 'json'],
      { cwd },
    );
    expect(code).toBe(1);
    // Only the coverage of exactly 1 is below its limit.
    expect(JSON.parse(stdout)).toMatchObject({ totals: { budgets: { met: 4, broken: 1, unknown: 0 } } });
  });

  const flags = [
    [],
    ['--fail-on', 'warning'],
    ['--fail-on', 'failure'],
    ['--fail-on', 'budget'],
    ['--fail-on', 'never'],
  ];
  const texts: readonly string[] = [
    profile,
    `${profile}practices: {key: content-hash}\n`,
    profile.replace('replay: 7 d', 'replay: 30 d'),
    `${profile}budgets: [{expression: inbox.rows < 5, level: warning}]\n`,
    `${profile}budgets: [{expression: inbox.rows < 5}]\n`,
    `${profile}design: at-least-once\n`,
    'workload: {}\n',
  ];

  it('has the table of exit codes right', async () => {
    const rows = page.split('\n').filter((line) => /^\| [^|]+\| +\d/.test(line));
    const codes = rows.map((line) => line.split('|').slice(2, 7).map(Number));
    expect(codes.slice(0, texts.length)).toHaveLength(texts.length);
    for (const [index, text] of texts.entries()) {
      const cwd = folderWith({ 'service.yaml': text, 'base.yaml': profile });
      const baseline = rows[index]?.includes('--baseline') === true ? ['--baseline', 'base.yaml'] : [];
      const found = [];
      for (const more of flags)
        found.push((await runInMemory(['check', 'service.yaml', ...baseline, ...more], { cwd })).code);
      expect(found, rows[index]).toEqual(codes[index]);
    }
    expect(new Set(codes.at(-1))).toEqual(new Set([exitCodes.toolFailed]));
  });
});
