import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { checkSchema } from '../../../src/documents/check.ts';
import { loadProfile, readSettings } from '../../../src/index.ts';
import * as collector from '../../../src/tools/settings/collect.ts';
import * as hcl from '../../../src/tools/settings/readers/hcl.ts';
import { changedQueue, editFile, manyServices } from '../../docs/many-services.ts';
import { below, type Files } from '../../gate/laws/pull-request.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const repository = (change: Files, base: Files = {}) =>
  folderWith({ ...below('.base', { ...manyServices, ...base }), ...manyServices, ...base, ...change });
const run = (command: string, cwd: string) => runInMemory(command.split(' '), { cwd, env: { COLUMNS: '300' } });
const check = async (args: string, cwd: string) =>
  v.parse(checkSchema, JSON.parse((await run(`check ${args} --format json`, cwd)).stdout));
const service = 'extends: ../shared/company.yaml\nthroughput: 100/s\n';

describe('the profile key "from"', () => {
  it('gives the same plan as --from', async () => {
    const cwd = repository({
      ...changedQueue,
      'services/a.yaml': service,
      'services/b.yaml': `${service}from: ../infra#shipping`,
    });
    const byKey = await run('plan services/b.yaml', cwd);
    expect(byKey.stdout).toContain('14 d');
    expect(byKey).toEqual(await run('plan services/a.yaml --from infra#shipping', cwd));
  });

  it.each([
    'check services --baseline .base',
    'check services --baseline .base/services',
    'check services --baseline .base --from infra',
    'check services/shipping.yaml --baseline .base/services/shipping.yaml',
    'plan services/shipping.yaml --baseline .base',
    'diff .base/services services',
    'diff .base/services/shipping.yaml services/shipping.yaml',
  ])('is read at each revision by %s', async (command) => {
    expect((await run(command, repository(changedQueue))).stdout).toContain('no longer covered');
  });

  it('is relative to the file that states it, and can be cleared', async () => {
    const child = 'extends: ../../services/shipping.yaml\nsource: sqs\n';
    const cwd = repository({ ...changedQueue, 'a/b/kept.yaml': child, 'a/b/none.yaml': `${child}from: []` });
    expect((await check('a', cwd)).profiles.map(({ status }) => status)).toEqual(['failure', 'ok']);
  });

  it('compares a profile that now selects its queue with that queue', async () => {
    const cwd = repository(manyServices, editFile('services/shipping.yaml', '#shipping', ''));
    expect(await check('services --baseline .base', cwd)).toMatchObject({ differs: false });
  });

  it('sees no change if an unread setting moves to another line', async () => {
    const base = editFile('infra/queues.tf', '432000', 'var.missing');
    const cwd = repository({ 'infra/queues.tf': `\n\n${base['infra/queues.tf']}` }, base);
    expect(await check('services --baseline .base', cwd)).toMatchObject({
      differs: false,
      totals: { statuses: { warning: 1 } },
    });
  });

  it('parses a folder once for each revision, and evaluates it once for each environment', async () => {
    const cwd = repository(
      {},
      {
        ...editFile('infra/queues.tf', '432000', 'var.keep'),
        'infra/prod.tfvars': `${manyServices['infra/prod.tfvars']}keep = 432000`,
        'infra/staging.tfvars': `${manyServices['infra/staging.tfvars']}keep = 1209600`,
        'services/x.yaml': `${service}from: ../infra#billing+staging`,
        'services/y.yaml': `${service}from: ../infra#shipping+staging`,
      },
    );
    const [readHcl, collect] = [vi.spyOn(hcl, 'readHcl'), vi.spyOn(collector, 'collect')];
    onTestFinished(() => void vi.restoreAllMocks());
    const { profiles } = await check('services --baseline .base', cwd);
    expect(profiles.map(({ status }) => status)).toEqual(['ok', 'ok', 'ok', 'ok', 'failure']);
    expect(readHcl.mock.calls.filter(([, file]) => file.endsWith('queues.tf'))).toHaveLength(2);
    expect(collect).toHaveBeenCalledTimes(4);
  });

  it.each([
    ['from: ../infra#shiping', 'did you mean shipping'],
    ['from: ../missing.tf', 'cannot be read'],
    ['from: ../infra#billing\nsource: kafka', 'does not belong to the source kafka'],
    [`from: ${'a'.repeat(300)}`, 'cannot be read'],
    ['from: {path: infra}', 'mapping'],
  ])('makes only its own profile invalid with %j', async (line, message) => {
    const { totals, profiles } = await check('services', repository({ 'services/a.yaml': service + line }));
    expect(totals.passing).toBe(3);
    expect(profiles[0]?.faults).toMatchObject([
      { at: 'services/a.yaml:3:7 from', message: expect.stringContaining(message) },
    ]);
  });

  it.each([
    'from: ../../outside',
    'from: ../../outside/queue.tf',
    'from: ../../*/queue.tf',
    'from: ../link',
    'from: ../link/*.tf',
    'from: ../link.tf',
    'from: ../.git/config',
    'from: ../.g*/config',
    'from: ROOT/outside',
    'from: postgres://user:secret@127.0.0.1:1/db',
    'from: ../postgres:/127.0.0.1:1/db',
    'from: "-"',
    'extends: ../../outside/app.yaml',
    'extends: ../link/app.yaml',
    'cost: aws-rds\nprices: ../../outside/app.yaml',
  ])('prints nothing from outside the repository with %j', async (line) => {
    const queue = 'resource "aws_sqs_queue" "secret" { message_retention_seconds = var.secret }';
    const root = folderWith({
      'outside/queue.tf': queue,
      'outside/app.yaml': 'database: secret\nsecret: 1',
      'repo/.git/config': queue,
      'repo/services/a.yaml': '',
    });
    writeFileSync(join(root, 'repo/services/a.yaml'), `throughput: 1/s\n${line.replace('ROOT', root)}`);
    symlinkSync('../outside', join(root, 'repo/link'));
    symlinkSync('../outside/queue.tf', join(root, 'repo/link.tf'));
    const { code, stdout, stderr } = await run('check repo/services --format json', root);
    expect(code).toBe(2);
    expect(stdout + stderr).not.toContain('secret');
  });

  it('shows the syntax error that hides its queue', async () => {
    const cwd = repository(editFile('infra/queues.tf', '432000', '= ='));
    expect((await run('check services', cwd)).stdout).toContain('infra/queues.tf:8');
  });

  it('does not advise hiding an edited setting with a value in the profile', async () => {
    const cwd = repository(changedQueue);
    const { stdout } = await run('check services --baseline .base --budget window<=7d', cwd);
    expect(stdout).toContain('Fix: undo the change to message_retention_seconds (infra/queues.tf:8).');
  });

  it('keeps a report from overwriting its files', async () => {
    const outcome = await run('check services --force --output text=infra/queues.tf', repository({}));
    expect(outcome).toMatchObject({ code: 2, stderr: expect.stringContaining('infra/queues.tf') });
  });

  it('must be read before the library loads the profile', async () => {
    const file = join(repository(changedQueue), 'services/shipping.yaml');
    expect(() => loadProfile({ file })).toThrow(/cannot be read here/);
    const settings = await readSettings([], { profile: file });
    expect(loadProfile({ file, settings }).inputs.get('source.deadLetterRetention')?.value).toBe(14 * 86_400);
  });

  it('is not followed by an HTML report or a saved profile, and both say so', async () => {
    const cwd = repository({});
    expect((await run('plan services/billing.yaml --format html', cwd)).stdout).toContain(
      'cannot read those files again',
    );
    expect((await run('plan services/billing.yaml -o copy.yaml', cwd)).stderr).toContain('were copied');
    expect(await run('plan services/billing.yaml --set from=infra', cwd)).toMatchObject({ code: 2 });
  });
});

describe('--from and the broker of a profile', () => {
  const kafka = {
    'infra/application.properties': 'spring.kafka.consumer.max-poll-records=7\nspring.kafka.producer.acks=0',
  };

  it.each(['source: kafka', 'source: rabbitmq', 'source: kinesis', 'source: ibm-mq', 'extends: kafka-to-postgres'])(
    'leaves %j alone',
    async (line) => {
      const cwd = repository({
        ...changedQueue,
        'a.yaml': `${line}\nthroughput: 100/s\ndesign: inbox-table\nwindow: 7d`,
      });
      const [alone, configured] = [await check('a.yaml', cwd), await check('a.yaml --from infra', cwd)];
      expect(configured.profiles.map(({ summary }) => summary)).toEqual(alone.profiles.map(({ summary }) => summary));
      for (const command of ['plan', 'diff'])
        expect(await run(`${command} a.yaml --from infra`, cwd)).toMatchObject({
          code: 0,
          stdout: expect.stringMatching(/Ignored:? +SQS queue/),
        });
    },
  );

  it.each([
    ['kafka', ['application.properties']],
    ['event-hubs', ['application.properties']],
    ['sqs', ['queues.tf']],
    ['pubsub', []],
  ])('gives %s only its own settings, and the table', async (source, files) => {
    const cwd = folderWith({
      ...kafka,
      'infra/queues.tf': 'resource "aws_sqs_queue" "a" {}',
      'infra/inbox.sql': 'CREATE TABLE inbox (id uuid PRIMARY KEY);',
    });
    const { inputs } = loadProfile({
      values: { source, throughput: 1 },
      settings: await readSettings('.', { cwd: join(cwd, 'infra') }),
    });
    const used = [...inputs.values()].flatMap(({ origin }) => (origin.kind === 'setting' ? origin.file : []));
    expect(new Set(used)).toEqual(new Set([...files, 'inbox.sql']));
  });
});
