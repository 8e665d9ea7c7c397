// Executes docs/tutorial.md and docs/handler.md, which continues it. test/project/install.integration.test.ts does so
// for each way to install the package.
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { startPrometheus, startSqlExporter } from '../../scripts/integration/monitoring.mjs';
import { ServerGroup } from '../../scripts/integration/server-group.mjs';
import { fillExporterSetup, readManualBlocks, readPage } from '../ddl/health/files.ts';
import { postgres } from '../ddl/servers.ts';
import { programPath, services } from '../services.ts';

type Shell = (script: string) => string;

const pages = readPage('tutorial.md') + readPage('handler.md');
const [installation, ...steps] = [...pages.matchAll(/^```(\w*)\n(.*?)^```/gms)].map(([, language = '', text = '']) => ({
  language,
  text,
}));

function openShell(cwd: string, env: NodeJS.ProcessEnv): Shell {
  return (script) => {
    const { status, stdout, stderr } = spawnSync('bash', ['-c', script], { cwd, env, encoding: 'utf8' });
    expect(status, `${script}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  };
}

/** Each command must print exactly the lines below it. "…" stands for any number of lines. */
function expectTranscript(shell: Shell, transcript: string): void {
  expect(transcript).toMatch(/^\$ /);
  for (const entry of transcript.split(/^\$ /m).slice(1)) {
    const [command = '', ...lines] = entry.trimEnd().split('\n');
    const patterns = lines.map((line) =>
      line === '…' ? '(?:.*\n)*' : `${line.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')}\n`,
    );
    expect(shell(command), command).toMatch(new RegExp(`^${patterns.join('')}\n*$`));
  }
}

function saveFile(project: string, text: string): void {
  const name = /^(?:#|\/\/) (\S+)\n/.exec(text)?.[1];
  if (name === undefined) throw new Error(`This block of the tutorial does not start with a file name:\n${text}`);
  mkdirSync(dirname(join(project, name)), { recursive: true });
  writeFileSync(join(project, name), text);
}

export async function createDatabase(): Promise<string> {
  const name = `tutorial_${randomBytes(6).toString('hex')}`;
  const admin = await postgres.connect();
  await admin.query(`CREATE DATABASE ${name}`);
  onTestFinished(async () => {
    await admin.query(`DROP DATABASE ${name} WITH (FORCE)`);
    admin.crash();
  });
  return Object.assign(new URL(services.postgres), { pathname: name, search: 'sslmode=disable' }).href;
}

/** Follows the link to docs/monitoring.md on free ports, and waits for every series that the rules read. */
async function expectMetrics(project: string, database: string, read: (name: string) => string): Promise<void> {
  const group = new ServerGroup();
  onTestFinished(() => group.stop());
  const exporter = await startSqlExporter(group, fillExporterSetup(database, read('dedup/consumer.queries.sql')));
  const rules = 'dedup/alerts.yaml';
  const [, prometheusSetup = ''] = readManualBlocks('yaml');
  const setup = prometheusSetup
    .replace('localhost:9237', exporter)
    .replace('alerts.yaml', join(project, rules))
    .replace('payments-ledger', 'billing');
  const prometheus = await startPrometheus(group, { 'prometheus.yml': `global: { scrape_interval: 1s }\n${setup}` });
  const selectors = new Set(read(rules).match(/dedup_\w+\{.+?\}/g));
  expect(selectors.size).toBe(4);
  for (const selector of selectors) {
    const query = async () => (await fetch(`${prometheus}/api/v1/query?query=${encodeURIComponent(selector)}`)).text();
    await expect.poll(query, { timeout: 50_000, interval: 250 }).toContain('"value"');
  }
}

/** Runs the first block of the page in a new directory. `source` is a tarball or a git URL. */
export function installAsInTutorial(project: string, source: string, env: NodeJS.ProcessEnv): void {
  mkdirSync(project);
  openShell(project, { ...env, PLANNER: source })(`set -e\n${installation?.text ?? 'false'}`);
}

/** Runs or saves every other block in order, and then checks what the text says about the files. */
export async function expectWorkingTutorial(project: string, env: NodeJS.ProcessEnv): Promise<void> {
  const PATH = [dirname(programPath('psql')), env['PATH']].join(delimiter);
  const database = await createDatabase();
  // A reader has a git identity, and the machine of a test may have none.
  const GIT_CONFIG_GLOBAL = `${project}.gitconfig`;
  writeFileSync(GIT_CONFIG_GLOBAL, '[user]\nname = test\nemail = test@example.com\n');
  const shell = openShell(project, { ...env, PATH, COLUMNS: '80', DATABASE_URL: database, GIT_CONFIG_GLOBAL });
  for (const { language, text } of steps) {
    if (language === 'sh') shell(`set -e\n${text}`);
    else if (language === 'console') expectTranscript(shell, text);
    else saveFile(project, text);
  }

  const read = (name: string): string => readFileSync(join(project, name), 'utf8');
  const named = pages.match(/(?<=\bdedup\/)[\w.]+\w/g);
  expect(new Set(named)).toEqual(new Set(readdirSync(join(project, 'dedup'))));
  expect(read('design.md')).toMatch(/review checklist.+Comparison with the inbox table.+Arithmetic/s);
  expect(read('dedup/consumer.queries.sql')).toMatch(/Run every 1 min.+ApproximateAgeOfOldestMessage/s);
  // The cleanup has run, and must have kept the key.
  expect(shell('node handler.mjs')).toBe('duplicate\nduplicate\n');
  const workflow = '.github/workflows/dedup.yml';
  expect(read(workflow)).toContain('uses: OWNER/dedup-planner@COMMIT\n');
  shell(`'${programPath('actionlint')}' ${workflow}`);
  await expectMetrics(project, database, read);
}
