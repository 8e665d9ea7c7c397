// Runs the commands of docs/helm.md with Helm itself.
import { readFileSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { programPath } from '../../../../scripts/integration/tools.mjs';
import { projectRoot, readProjectFile } from '../../../action/definitions.ts';
import { Pipeline, runShell } from '../../../action/pipeline.ts';
import { folderWith } from '../../../cli/folder.ts';
import { clone, createRepository } from '../../../cli/git-repository.ts';
import { edit, type Files } from '../../../gate/laws/pull-request.ts';

const page = readProjectFile('docs/helm.md');
const listBlocks = (language: string): readonly string[] =>
  [...page.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map(([, code = '']) => code);
const [profile = '', githubSteps = '', gitlabJob = ''] = listBlocks('yaml');
const [script = '', commands = ''] = listBlocks('sh');

const writeDeployment = (environment: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "common.name" . }}
spec:
  template:
    spec:
      containers:
        - name: app
          image: example/app:1
          env:
            {{- ${environment} | nindent 12 }}
`;

const values = 'chart/values-prod.yaml';
const reset = '  - name: SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET\n';
const port = 'extraEnv:\n  - name: PORT\n    value: "8080"\n';

const listed: Files = {
  '.gitignore': 'rendered.yaml\n.base\n',
  'render.sh': script,
  'services/orders.yaml': profile,
  'kafka/server.properties': 'log.retention.hours=120\ndefault.replication.factor=3\nmin.insync.replicas=2\n',
  'common/Chart.yaml': 'apiVersion: v2\nname: common\nversion: 1.0.0\ntype: library\n',
  'common/templates/_name.tpl': '{{- define "common.name" }}{{ .Release.Name }}{{ end }}\n',
  'chart/Chart.yaml':
    'apiVersion: v2\nname: orders\nversion: 1.0.0\ndependencies:\n  - { name: common, version: 1.0.0, repository: "file://../common" }\n',
  'chart/values.yaml': 'extraEnv: []\n',
  [values]: `extraEnv:\n${reset}    value: earliest\n`,
  'chart/templates/deployment.yaml': writeDeployment('toYaml .Values.extraEnv'),
};

const withPort = { ...listed, [values]: port };
const interval = '  - name: SPRING_KAFKA_CONSUMER_PROPERTIES_MAX_POLL_INTERVAL_MS\n    value: "900000"\n';

const templated: Files = {
  ...listed,
  'chart/values.yaml': 'extraEnv: ""\n',
  [values]: `startAt: earliest\nextraEnv: |\n${reset}    value: {{ index .Values "startAt" | quote }}\n`,
  'chart/templates/deployment.yaml': writeDeployment('tpl .Values.extraEnv .'),
};

const withSecret: Files = {
  ...listed,
  'chart/templates/secret.yaml': `apiVersion: v1
kind: Secret
metadata:
  name: orders
data:
  SPRING_KAFKA_SSL_KEY_PASSWORD: {{ randAlphaNum 32 | b64enc }}
stringData:
  SPRING_KAFKA_SSL_KEY_STORE_PASSWORD: {{ randAlphaNum 32 | quote }}
`,
};

const skipsBacklog = 'an offset reset skips the backlog';

const startLatest = (files: Files): Files => edit(files, values, 'earliest', 'latest');

const addHelm = (path = ''): string => dirname(programPath('helm')) + delimiter + path;

/** Runs commands in a clone whose branch changes `base` to `head`. */
async function run(
  base: Files,
  head: Files,
  lines: string,
): Promise<{ code: number | null; log: string; cwd: string }> {
  const [cwd, home] = [clone(createRepository(base, head), 'clone'), folderWith()];
  symlinkSync(join(projectRoot, 'bin/dedup-planner.js'), join(home, 'dedup-planner'));
  const env = { HOME: home, PATH: home + delimiter + addHelm(process.env['PATH']) };
  const { code, log } = await runShell(lines, cwd, env);
  return { code, log: log.replaceAll(/\s+/g, ' '), cwd };
}

test.each([
  ['a variable that is changed to latest', listed],
  ['a value that tpl changes to latest', templated],
])('%s fails', async (_title, base) => {
  const { code, log } = await run(base, startLatest(base), commands);
  expect(log).toContain(skipsBacklog);
  expect(log).not.toMatch(/not.read/i);
  expect(code).toBe(1);
});

test('a new variable for a longer poll interval passes, and the commands can run again', async () => {
  const { code, log } = await run(withPort, { ...withPort, [values]: port + interval }, commands + commands);
  expect(log).not.toMatch(/not.read/i);
  expect(log.match(/1 profile checked: 1 passed/g)).toHaveLength(2);
  expect(code, log).toBe(0);
});

test('the random values of a Secret change no plan, and no report has them', async () => {
  const outputs = '--output json=check.json --output markdown=comment.md --output junit=report.xml';
  const { code, log, cwd } = await run(withSecret, withSecret, `${commands.trimEnd()} ${outputs}`);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const secrets = (read('rendered.yaml') + read('.base/rendered.yaml')).match(/(?<=PASSWORD: "?)[\w+/=]{32,}/g) ?? [];
  expect(new Set(secrets).size).toBe(4);
  const reports = [log, ...['check.json', 'comment.md', 'report.xml'].map(read)].join('\n');
  const decoded = secrets.map((secret) => Buffer.from(secret, 'base64').toString());
  expect([...secrets, ...decoded].filter((secret) => reports.includes(secret))).toEqual([]);
  expect(JSON.parse(read('check.json'))).toMatchObject({ differs: false });
  expect(code, log).toBe(0);
});

describe.each([
  ['the harmful edit', startLatest(listed), 1],
  ['no edit', { README: 'Orders' }, 0],
])('with %s', (_title, head, expected) => {
  const strings = v.record(v.string(), v.string());

  async function open(): Promise<Pipeline> {
    const pipeline = await Pipeline.open(head, listed);
    pipeline.env['PATH'] = addHelm(pipeline.env['PATH']);
    return pipeline;
  }

  test(`the Action exits with ${expected}`, async () => {
    const steps = v.tuple([v.unknown(), v.object({ run: v.string() }), v.object({ with: strings })]);
    const [, render, action] = v.parse(steps, parse(githubSteps));
    const pipeline = await open();
    pipeline.checkOut('merge', '--no-single-branch');
    expect(await runShell(render.run, pipeline.workspace, pipeline.env)).toMatchObject({ code: 0 });
    const { code, log, summary } = await pipeline.github(action.with);
    expect(summary.includes(skipsBacklog)).toBe(expected === 1);
    expect(code, log).toBe(expected);
  });

  test(`the GitLab job exits with ${expected}`, async () => {
    const job = v.parse(v.object({ variables: strings, before_script: v.array(v.string()) }), parse(gitlabJob));
    const { code, log } = await (await open()).gitlab(job.variables, 'change', job.before_script);
    expect(log.includes(skipsBacklog)).toBe(expected === 1);
    expect(code, log).toBe(expected);
  });
});
