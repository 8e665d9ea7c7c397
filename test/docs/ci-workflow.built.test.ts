import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { version } from '../../src/version.ts';
import { starter } from '../cli/built-program.ts';
import { folderWith } from '../cli/folder.ts';
import { byEffort } from '../effort.ts';

const readDoc = (file: string): string => readFileSync(new URL(`../../docs/${file}`, import.meta.url), 'utf8');

/** The budget file of the setup instructions. */
const budgets = /```yaml\n( *- expression.*?) *```/s.exec(readDoc('ci.md'))?.[1] ?? '';

const orders = 'extends: rabbitmq-to-postgres\ncost: { service: aws-rds }\n';

interface Repository {
  readonly root: string;
  /** The commit that the pull request branched from. */
  readonly forkPoint: string;
  readonly env: Readonly<Record<string, string>>;
  readonly git: (directory: string, ...argv: string[]) => string;
}

/**
 * A repository whose branch `change` edits one service, while `main` has since shrunk another. The branch `merge`
 * stands for the merge commit that GitHub creates.
 */
function createRepository(changedOrders: string): Repository {
  const root = folderWith({
    'origin/services/orders.yaml': orders,
    'origin/services/reports.yaml': 'extends: analytics-read-model\n',
    'origin/services/mail.yaml': 'extends: sqs-to-postgres\nworkload: { throughput: 200/s }\n',
    'origin/budgets.yaml': budgets,
    'origin/tools/README': '',
    // The package forwards to the built program, so that npx has nothing to download.
    'package/package.json': JSON.stringify({ name: 'dedup-planner', version, bin: { 'dedup-planner': 'run.mjs' } }),
    'package/run.mjs': `#!/usr/bin/env node\nawait import(${JSON.stringify(pathToFileURL(starter).href)});\n`,
    // These record the comment instead of sending it.
    'bin/gh': '#!/bin/sh\n[ "$1 $2 $3 $4" = "pr comment 7 --body-file" ] && cp "$5" "$HOME/posted.md"\n',
    'bin/curl': '#!/bin/sh\nfor word; do case $word in body@*) cp "${word#body@}" "$HOME/posted.md";; esac; done\n',
    '.gitconfig': '[user]\nname = Test\nemail = test@example.invalid\n',
  });
  for (const tool of ['gh', 'curl']) chmodSync(join(root, 'bin', tool), 0o755);
  const env = {
    HOME: root,
    PATH: `${join(root, 'bin')}:${process.env['PATH'] ?? ''}`,
    npm_config_offline: 'true',
    npm_config_update_notifier: 'false',
  };
  const git = (directory: string, ...argv: string[]): string =>
    execFileSync('git', argv, { cwd: join(root, directory), env, encoding: 'utf8', stdio: 'pipe' }).trim();
  const commit = (file: string, text: string): void => {
    writeFileSync(join(root, 'origin', file), text);
    git('origin', 'commit', '--all', '--message', file);
  };
  execFileSync('tar', ['-czf', `origin/tools/dedup-planner-${version}.tgz`, 'package'], { cwd: root });
  git('origin', 'init', '--initial-branch', 'main');
  git('origin', 'add', '.');
  git('origin', 'commit', '--message', 'Add the services');
  const forkPoint = git('origin', 'rev-parse', 'HEAD');
  git('origin', 'switch', '--create', 'change');
  commit('services/orders.yaml', changedOrders);
  git('origin', 'switch', 'main');
  commit('services/mail.yaml', 'extends: sqs-to-postgres\nworkload: { throughput: 100/s }\n');
  git('origin', 'switch', '--create', 'merge');
  git('origin', 'merge', '--no-ff', '--no-edit', 'change');
  return { root, forkPoint, env, git };
}

function clone({ root, git }: Repository, branch: string, depth: number): void {
  git('.', 'clone', '--branch', branch, `--depth=${depth}`, pathToFileURL(join(root, 'origin')).href, 'build');
}

interface Run {
  readonly code: number;
  readonly log: string;
  readonly artifacts: readonly string[];
}

function runShell(
  { root, env }: Repository,
  script: string,
  variables: Record<string, string>,
): Omit<Run, 'artifacts'> {
  const options = { cwd: join(root, 'build'), env: { ...env, ...variables }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync('bash', ['-e', '-c', script], options);
  return { code: status ?? -1, log: stdout + stderr };
}

const step = v.object({
  uses: v.optional(v.string(), ''),
  with: v.optional(v.object({ 'fetch-depth': v.optional(v.number()), path: v.optional(v.string()) }), {}),
  if: v.optional(v.string(), ''),
  env: v.optional(v.record(v.string(), v.string()), {}),
  run: v.optional(v.string()),
});

const expressions: Readonly<Record<string, string>> = {
  '${{ github.token }}': 'unused',
  '${{ github.event.pull_request.number }}': '7',
};

function runGithub(repository: Repository): Run {
  const workflow = v.object({ jobs: v.object({ check: v.object({ steps: v.array(step) }) }) });
  const summary = join(repository.root, 'summary.md');
  let run: Run = { code: 0, log: '', artifacts: [] };
  for (const each of v.parse(workflow, parse(readDoc('ci/github-actions.yml'))).jobs.check.steps) {
    // After a failure, GitHub runs only the steps with a status function.
    if (run.code !== 0 && !each.if.includes('!cancelled()')) continue;
    if (each.uses.startsWith('actions/checkout@')) clone(repository, 'merge', each.with['fetch-depth'] ?? 1);
    if (each.uses.startsWith('actions/upload-artifact@'))
      run = { ...run, artifacts: each.with.path?.trim().split('\n') ?? [] };
    if (each.run === undefined) continue;
    const variables = Object.entries(each.env).map(([name, value]): [string, string] => [
      name,
      expressions[value] ?? value,
    ]);
    const { code, log } = runShell(repository, each.run, {
      ...Object.fromEntries(variables),
      GITHUB_STEP_SUMMARY: summary,
    });
    run = { ...run, code: run.code || code, log: run.log + log };
  }
  expect(readFileSync(summary, 'utf8'), run.log).toContain('## Deduplication check');
  return run;
}

function runGitlab(repository: Repository): Run {
  const lines = v.array(v.string());
  const artifacts = v.object({ paths: lines });
  const file = v.object({
    deduplication: v.object({ before_script: lines, script: lines, after_script: lines, artifacts }),
  });
  const job = v.parse(file, parse(readDoc('ci/gitlab-ci.yml'))).deduplication;
  const variables = { CI_MERGE_REQUEST_DIFF_BASE_SHA: repository.forkPoint, DEDUP_PLANNER_TOKEN: 'unused' };
  clone(repository, 'change', 1);
  const result = runShell(repository, [...job.before_script, ...job.script].join('\n'), variables);
  expect(runShell(repository, job.after_script.join('\n'), variables).code).toBe(0);
  return { ...result, artifacts: job.artifacts.paths };
}

const github = ['GitHub', runGithub] as const;
const gitlab = ['GitLab', runGitlab] as const;

describe.each(byEffort<readonly (typeof github | typeof gitlab)[]>([github], [github, gitlab]))(
  'the %s template',
  (_name, runPipeline) => {
    function openPullRequest(change: string): Run & { readonly comment: string; readonly junit: string } {
      const repository = createRepository(orders + change);
      const run = runPipeline(repository);
      const build = join(repository.root, 'build');
      expect(
        run.artifacts.filter((file) => existsSync(join(build, file))),
        run.log,
      ).toEqual(['comment.md', 'report.xml', 'check.json']);
      const comment = readFileSync(join(repository.root, 'posted.md'), 'utf8');
      return { ...run, comment, junit: readFileSync(join(build, 'report.xml'), 'utf8') };
    }

    it('fails a window that is shorter than the dead-letter delay of 3 d, and says what to do', () => {
      const { code, log, comment, junit } = openPullRequest('inbox: { window: 1d }\n');
      expect(code, log).toBe(1);
      for (const report of [log, comment]) expect(report).toContain('2 passed, 1 failed');
      expect(junit).toMatch(/<testsuites [^>]*failures="2" errors="0"/);
      const [open = ''] = comment.split('<details>');
      expect(open).toMatch(
        /✗ services\/orders.yaml\s+\*\*A delay is no longer covered.*window.not-covered.*<br>→ .*`inbox.window` \| 7 d \| 1 d.*guarantee.*size.*cost/s,
      );
      expect(open).not.toMatch(/mail|reports/);
    });

    it('fails keys that move out of the transaction', () => {
      const { code, log, comment } = openPullRequest('effect: { transactional: false }\n');
      expect(code, log).toBe(1);
      expect(comment).toContain('### ✗ services/orders.yaml\n\n**The guarantee is weaker');
    });

    it('passes 5% more traffic, next to a stateless service and a later change on main', () => {
      const { code, log, comment } = openPullRequest('workload: { throughput: 420/s }\n');
      expect(code, log).toBe(0);
      expect(comment).toContain('## Deduplication check: 3 passed\n');
      expect(comment).toContain('`workload.throughput` | 400 msg/s | 420 msg/s');
    });
  },
);
