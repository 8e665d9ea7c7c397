import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as v from 'valibot';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { drivers } from '../../src/tools/connections/load-driver.ts';
import { version } from '../../src/version.ts';
import { createDatabase, expectWorkingTutorial, installAsInTutorial } from '../docs/tutorial.ts';
import { byEffort, isExhaustive } from '../effort.ts';
import { copySources, env, root } from './fresh-copy.ts';

const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'dedup-planner-install-')));
const repository = join(scratch, 'repository');
const tarball = join(scratch, `dedup-planner-${version}.tgz`);
const timeout = 600_000;

function spawn(cwd: string, [program = '', ...args]: readonly string[]): SpawnSyncReturns<string> {
  return spawnSync(program, args, { cwd, env, encoding: 'utf8', timeout });
}

function run(cwd: string, ...command: string[]): string {
  const { status, stdout, stderr } = spawn(cwd, command);
  expect(status, `${command.join(' ')}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

function expectWorkedExample(cwd: string, ...cli: string[]): void {
  expect(JSON.parse(run(cwd, ...cli, 'plan', '--preset', 'payments-ledger', '--format', 'json'))).toMatchObject({
    figures: {
      'duplicates.total': { value: 186_400 },
      'inbox.bytes': { value: 145_152_000_000 },
      'position.rows': { value: 24 },
    },
  });
}

/** Runs the install command that the error prints, then repeats the command that failed. */
function expectWorkingDriverAdvice(cwd: string, ...cli: string[]): void {
  const measure = [...cli, 'measure', '--store', 'sqlite:measure.db', '--rows', '1000'];
  const { status, stderr } = spawn(cwd, measure);
  expect(status, stderr).toBe(3);
  const advice = /npm install .+/.exec(stderr)?.[0] ?? '';
  expect(advice).toContain('node-sqlite3-wasm');
  run(cwd, 'sh', '-c', advice);
  expect(run(cwd, ...measure)).toContain('SQLite');
}

// A copy includes uncommitted changes, and packing it does not rebuild the dist/ that other tests run.
beforeAll(() => {
  copySources(repository);
  run(repository, 'git', 'init', '--quiet');
  run(repository, 'git', 'add', '--all');
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  run(repository, 'git', ...identity, 'commit', '--quiet', '--no-gpg-sign', '--message', 'Snapshot');
  symlinkSync(join(root, 'node_modules'), join(repository, 'node_modules'));
  // With these, the build skips what is up to date. An exhaustive run packs the bare sources, as a release does.
  for (const built of byEffort(['dist', 'src/generated'], []))
    cpSync(join(root, built), join(repository, built), { recursive: true });
  run(repository, 'npm', 'pack', '--pack-destination', scratch);
}, timeout);

afterAll(() => rmSync(scratch, { recursive: true }));

describe('the tarball, installed in a project', { timeout }, () => {
  const project = join(scratch, 'local');
  const cli = join(project, 'node_modules/.bin/dedup-planner');

  beforeAll(() => {
    installAsInTutorial(project, tarball, env);
  }, timeout);

  it('runs the tutorial', () => expectWorkingTutorial(project, env));

  it('plans the worked example', () => expectWorkedExample(project, cli));

  it('includes the page, the HCL grammar and the reference cases', () => {
    run(project, cli, 'plan', '--preset', 'payments-ledger', '--output', 'plan.html');
    expect(readFileSync(join(project, 'plan.html'), 'utf8')).toContain('<script');
    writeFileSync(join(project, 'main.tf'), 'resource "aws_sqs_queue" "q" {\n  visibility_timeout_seconds = 90\n}\n');
    expect(run(project, cli, 'settings', 'main.tf', '--format', 'json')).toContain('"value": 90');
    expect(run(project, cli, 'verify', '--format', 'json')).toContain('"schema": "dedup-planner/');
  });

  it.each(['payments-ledger', 'spring-kafka'])('includes every file of the example %s', (name) => {
    const folder = `examples/${name}`;
    const shipped = run(join(project, 'node_modules/dedup-planner', folder), 'find', '.', '-type', 'f')
      .trim()
      .split('\n');
    // npm never packs a .gitignore.
    const tracked = run(join(repository, folder), 'git', 'ls-files', ':!.gitignore').trim().split('\n');
    expect(shipped).toContain('./README.md');
    expect(shipped.toSorted()).toEqual(tracked.map((file) => `./${file}`).toSorted());
  });

  it('works as a typed library', () => {
    const program = `import { check, type FigureId, loadProfile, plan } from 'dedup-planner';
// @ts-expect-error
const typo: FigureId = 'inbox.byte';
const result = await check(plan(loadProfile({ preset: 'payments-ledger' })), { budgets: ['inbox.bytes < 50 GB'] });
console.log(result.budgets[0]?.outcome);`;
    writeFileSync(join(project, 'main.mts'), program);
    run(project, join(root, 'node_modules/.bin/tsc'), '--strict', '--module', 'nodenext', 'main.mts');
    expect(run(project, process.execPath, 'main.mjs')).toBe('broken\n');
  });

  it('compiles and runs a program that reads inputs by path and metrics by id', () => {
    const program = `import { loadProfile, plan } from 'dedup-planner';
const { figures, profile } = plan(loadProfile({ preset: 'payments-ledger' }));
const read = <Id extends string>(id: Id) => figures.get(id)?.value;
console.log(profile.inputs.get('consumer.commitInterval')?.value, read('position.rows'));
for (const name of ['atLeastOnce', 'keyedInbox'] as const) console.log(figures.get(\`design.\${name}.bytes\`)?.value);`;
    writeFileSync(join(project, 'released.mts'), program);
    run(project, join(root, 'node_modules/.bin/tsc'), '--strict', '--module', 'nodenext', 'released.mts');
    expect(run(project, process.execPath, 'released.mjs')).toBe('5 24\nundefined\n145152000000\n');
  });

  it('explains how to install a missing driver', () => expectWorkingDriverAdvice(project, cli));
});

describe('the tarball, installed in a service with old drivers', { timeout }, () => {
  const project = join(scratch, 'service');
  const cli = join(project, 'node_modules/.bin/dedup-planner');
  const old = { pg: '8.11.0', redis: '4.7.1', amqplib: '0.10.9', mysql2: '2.3.3' };
  const lockFile = v.object({ packages: v.record(v.string(), v.object({ version: v.optional(v.string()) })) });
  const readLocked = () =>
    v.parse(lockFile, JSON.parse(readFileSync(join(project, 'package-lock.json'), 'utf8'))).packages;
  let before: ReturnType<typeof readLocked> = {};

  beforeAll(() => {
    mkdirSync(project);
    run(project, 'npm', 'init', '--yes');
    // npm saves these as ranges, within which it is free to upgrade them.
    run(project, 'npm', 'install', ...Object.entries(old).map((driver) => driver.join('@')));
    before = readLocked();
    run(project, 'npm', 'install', '--save-dev', tarball);
  }, timeout);

  it("changes none of the service's packages, and adds no driver", () => {
    const after = readLocked();
    expect(Object.keys(before).filter((path) => after[path]?.version !== before[path]?.version)).toEqual([]);
    const installed = Object.keys(drivers).flatMap((name) => after[`node_modules/${name}`]?.version ?? []);
    expect(installed.toSorted()).toEqual(Object.values(old).toSorted());
    expectWorkedExample(project, cli);
  });

  it("measures with the service's own driver", async () => {
    expect(run(project, cli, 'measure', '--store', await createDatabase(), '--rows', '1000')).toContain('PostgreSQL');
  });

  it('says what to install if a command needs a newer one', () => {
    const { status, stderr } = spawn(project, [cli, 'measure', '--store', 'redis://127.0.0.1:1']);
    expect(status, stderr).toBe(3);
    expect(stderr.replaceAll(/\s+/g, ' ')).toMatch(/version 4\.7\.1, .+ 5\.0 or later.+ npm install redis@6\.3\.1/);
  });
});

// Each of these installs every dependency again.
if (isExhaustive) {
  it('works when installed globally', { timeout }, () => {
    const prefix = join(scratch, 'global');
    run(scratch, 'npm', 'install', '--global', '--prefix', prefix, tarball);
    expectWorkedExample(scratch, join(prefix, 'bin/dedup-planner'));
    expectWorkingDriverAdvice(scratch, join(prefix, 'bin/dedup-planner'));
  });

  it('works through npx', { timeout }, () => {
    const cli = ['npx', '--yes', '--cache', join(scratch, 'cache'), '--package', tarball, 'dedup-planner'];
    expectWorkedExample(scratch, ...cli);
    expectWorkingDriverAdvice(scratch, ...cli);
  });

  it('works when installed from a git URL', { timeout }, async () => {
    const project = join(scratch, 'git');
    installAsInTutorial(project, `git+${pathToFileURL(repository).href}`, env);
    await expectWorkingTutorial(project, env);
    expectWorkedExample(project, join(project, 'node_modules/.bin/dedup-planner'));
  });
}
