import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import { sources } from '../../action/sources.mjs';
import { folderWith } from '../cli/folder.ts';
import { action, gitlabJob, projectRoot, readProjectFile, templateInputs } from './definitions.ts';
import { gitCredentials, Host, jobToken, personalToken } from './host.ts';

type Strings = Readonly<Record<string, string>>;
/** Null deletes a file. */
type Files = Readonly<Record<string, string | null>>;

export const orders = 'extends: rabbitmq-to-postgres\nredrive: 3d\ncost: { service: aws-rds }\n';
/** Shorter than the delay of a redrive. */
export const shortWindow = `${orders}inbox: { window: 1d }\n`;
export const unsafe = { 'services/orders.yaml': shortWindow };
export const safe = { 'services/orders.yaml': `${orders}workload: { throughput: 420/s }\n` };

const services = {
  'services/orders.yaml': orders,
  'services/reports.yaml': 'extends: analytics-read-model\n',
  'services/mail.yaml': 'extends: sqs-to-postgres\nworkload: { throughput: 200/s }\n',
  'budgets.yaml': /```yaml\n( *- expression.*?) *```/s.exec(readProjectFile('docs/ci.md'))?.[1] ?? '',
};

/** Each pipeline has its own TMPDIR, in which Node.js would compile the same scripts again. */
const compileCache = join(projectRoot, 'node_modules/.cache/action-tests');

interface Exit {
  readonly code: number | null;
  readonly log: string;
}

interface Run extends Exit {
  readonly junit: string;
}

/** Asynchronous, because the mock answers in this process. */
export async function runShell(script: string, cwd: string, env: NodeJS.ProcessEnv): Promise<Exit> {
  const child = spawn('bash', ['-eo', 'pipefail', '-c', script], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  const log = stdout + stderr;
  for (const secret of [jobToken, personalToken, gitCredentials]) expect(log).not.toContain(secret);
  return { code: child.exitCode, log };
}

function copyCache(from: string, to: string): boolean {
  if (!existsSync(from)) return false;
  cpSync(from, to, { recursive: true });
  return true;
}

/**
 * A pull request from the branch `change`, and a runner for it. `main` has shrunk another service since the tag `fork`,
 * so a wrong baseline shows. The branch `merge` is the merge commit that GitHub creates.
 */
export class Pipeline {
  readonly root = folderWith({
    '.gitconfig': '[user]\nname = Test\nemail = test@example.invalid\n',
    'origin/README': '',
  });
  readonly workspace = join(this.root, 'workspace');
  readonly host = new Host(join(this.root, 'origin'));
  readonly actionPath = join(this.root, 'the planner');
  env: NodeJS.ProcessEnv = {
    HOME: this.root,
    TMPDIR: this.root,
    PATH: process.env['PATH'],
    NODE_COMPILE_CACHE: compileCache,
  };
  event: { readonly name: string; readonly payload?: object } = { name: 'pull_request' };

  /** Each push starts a run. */
  run = 0;

  static async open(change: Files, base: Files = {}): Promise<Pipeline> {
    const pipeline = new Pipeline();
    await pipeline.host.start();
    pipeline.#createPlanner();
    pipeline.#createOrigin(base);
    pipeline.push(change);
    return pipeline;
  }

  get comment(): string {
    expect(this.host.comments).toHaveLength(1);
    return this.host.comments[0]?.body ?? '';
  }

  git(directory: string, ...args: string[]): string {
    const cwd = join(this.root, directory);
    return execFileSync('git', args, { cwd, env: this.env, encoding: 'utf8', stdio: 'pipe' }).trim();
  }

  sha(revision: string): string {
    return this.git('origin', 'rev-parse', revision);
  }

  push(files: Files): void {
    this.run++;
    this.git('origin', 'switch', 'change');
    this.#commit(files);
    this.git('origin', 'switch', '--force-create', 'merge', 'main');
    this.git('origin', 'merge', '--no-ff', '--no-edit', 'change');
    this.checkOut('merge');
  }

  /** As actions/checkout does by default: one commit, and the token in the configuration. */
  checkOut(branch: string, extent = '--depth=1'): void {
    rmSync(this.workspace, { recursive: true, force: true });
    this.git('.', 'clone', '--branch', branch, extent, pathToFileURL(join(this.root, 'origin')).href, 'workspace');
    this.git('workspace', 'remote', 'set-url', 'origin', `${this.host.url}/shop/services`);
    this.git('workspace', 'config', `http.${this.host.url}/.extraheader`, `Authorization: Basic ${gitCredentials}`);
  }

  /** Runs the steps of action.yml. These inputs override those of the template. */
  async github(inputs: Strings = {}): Promise<Run & { summary: string; outputs: Strings; used: string[] }> {
    const pullRequest = { number: 7, base: { sha: this.sha('fork') }, head: { sha: this.sha('change') } };
    const payload = this.event.payload ?? { pull_request: pullRequest };
    const temp = folderWith({ event: JSON.stringify(payload), summary: '' });
    const env = {
      ...this.env,
      GITHUB_ACTION_PATH: this.actionPath,
      GITHUB_SERVER_URL: this.host.url,
      GITHUB_API_URL: `${this.host.url}/api/v3`,
      GITHUB_GRAPHQL_URL: `${this.host.url}/api/graphql`,
      GITHUB_REPOSITORY: 'shop/services',
      GITHUB_SHA: this.sha(this.event.name === 'pull_request_target' ? 'main' : 'merge'),
      GITHUB_EVENT_NAME: this.event.name,
      GITHUB_EVENT_PATH: join(temp, 'event'),
      GITHUB_STEP_SUMMARY: join(temp, 'summary'),
      GITHUB_OUTPUT: join(temp, 'output'),
      GITHUB_RUN_ID: String(this.run),
      RUNNER_TEMP: temp,
    };
    const context = new Map([
      ['github.token', jobToken],
      ['runner.temp', temp],
    ]);
    const expand = (value: string): string =>
      value.replaceAll(/\$\{\{ (\S+) }}/g, (_, name: string) => context.get(name) ?? '');
    for (const [name, input] of Object.entries(action.inputs))
      context.set(`inputs.${name}`, inputs[name] ?? templateInputs[name] ?? expand(input.default));
    const used: string[] = [];
    let exit: Exit = { code: 0, log: '' };
    for (const step of action.runs.steps) {
      const [, operand, literal] = /^(\S+) != '(.*)'$/.exec(step.if ?? '') ?? [];
      if (exit.code !== 0 || (operand !== undefined && context.get(operand) === literal)) continue;
      if (step.uses?.startsWith('actions/cache/') === true) {
        const path = expand(String(step.with?.['path']));
        const saved = join(this.root, 'caches', expand(String(step.with?.['key'])));
        if (step.uses.includes('/save@')) copyCache(path, saved);
        else context.set(`steps.${step.id}.outputs.cache-hit`, String(copyCache(saved, path)));
      } else if (step.uses !== undefined) used.push(step.uses.replace(/@.*/, ''));
      if (step.run === undefined) continue;
      writeFileSync(env.GITHUB_OUTPUT, '');
      const own = Object.fromEntries(Object.entries(step.env ?? {}).map(([name, value]) => [name, expand(value)]));
      const { code, log } = await runShell(expand(step.run), this.workspace, { ...env, ...own });
      exit = { code, log: exit.log + log };
      for (const [, name, value = ''] of readFileSync(env.GITHUB_OUTPUT, 'utf8').matchAll(/^(.+?)=(.*)$/gm))
        context.set(`steps.${step.id}.outputs.${name}`, value);
    }
    const outputs = Object.fromEntries(
      Object.entries(action.outputs).map(([name, { value }]) => [name, expand(value)]),
    );
    const summary = readFileSync(env.GITHUB_STEP_SUMMARY, 'utf8');
    return { ...exit, summary, outputs, used, junit: join(outputs['reports'] ?? '', 'report.xml') };
  }

  /** Runs the job of docs/ci/gitlab-ci.yml. */
  async gitlab(variables: Strings = {}, branch = 'change', beforeScript: readonly string[] = []): Promise<Run> {
    this.checkOut(branch, variables['GIT_DEPTH'] === '0' ? '--single-branch' : undefined);
    const cache = join(this.workspace, gitlabJob.cache.paths[0]);
    const saved = join(this.root, 'caches/gitlab');
    copyCache(saved, cache);
    const exit = await runShell([...beforeScript, ...gitlabJob.script].join('\n'), this.workspace, {
      ...this.env,
      ...gitlabJob.variables,
      DEDUP_PLANNER_URL: pathToFileURL(this.actionPath).href,
      DEDUP_PLANNER_COMMIT: this.git('the planner', 'rev-parse', 'HEAD'),
      DEDUP_PLANNER_TOKEN: jobToken,
      CI_PIPELINE_ID: String(this.run),
      CI_COMMIT_SHA: this.sha(branch),
      CI_API_V4_URL: `${this.host.url}/api/v4`,
      CI_MERGE_REQUEST_PROJECT_ID: '3',
      CI_MERGE_REQUEST_IID: '7',
      CI_MERGE_REQUEST_DIFF_BASE_SHA: this.sha('fork'),
      ...variables,
    });
    copyCache(cache, saved);
    return { ...exit, junit: join(this.workspace, gitlabJob.artifacts.reports.junit) };
  }

  /** Commits the files in `actionPath`, from where the GitLab job fetches them. */
  commitPlanner(): void {
    for (const args of [['init'], ['add', '.'], ['commit', '--message', 'Release']]) this.git('the planner', ...args);
  }

  /** A release that is already built. test/project/action.integration.test.ts starts from the sources. */
  #createPlanner(): void {
    cpSync(join(projectRoot, 'action'), join(this.actionPath, 'action'), { recursive: true });
    for (const name of [...sources.filter((source) => source !== 'action'), 'dist', 'node_modules'])
      symlinkSync(join(projectRoot, name), join(this.actionPath, name));
    this.commitPlanner();
  }

  #createOrigin(base: Files): void {
    const files: Files = { ...services, ...base };
    this.git('origin', 'init', '--initial-branch', 'main');
    this.#commit(files);
    this.git('origin', 'tag', 'fork');
    this.git('origin', 'branch', 'change');
    this.#commit({ 'services/mail.yaml': files['services/mail.yaml']?.replace('200/s', '100/s') ?? null });
  }

  #commit(files: Files): void {
    for (const [name, content] of Object.entries(files)) {
      const path = join(this.root, 'origin', name);
      mkdirSync(dirname(path), { recursive: true });
      if (content === null) rmSync(path, { force: true });
      else writeFileSync(path, content);
    }
    this.git('origin', 'add', '--all');
    this.git('origin', 'commit', '--allow-empty', '--message', 'Edit the services');
  }
}
