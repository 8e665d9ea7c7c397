import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { starter } from '../../cli/built-program.ts';
import { folderWith } from '../../cli/folder.ts';
import { createDecoys } from '../connections/decoys.ts';
import { programPath, services } from '../../services.ts';
import { cloudWatchExport, events, kibanaExport, toNdjson } from './small-log.ts';

const guide = readFileSync(join(import.meta.dirname, '../../../docs/observe.md'), 'utf8');

/** Runs the first bash block under a heading of the guide, and checks that it leads from the small log to a plan. */
function expectPlanFromRecipe(
  heading: string,
  files: Record<string, string>,
  variables: Record<string, string> = {},
): void {
  const recipe = new RegExp(`^#+ ${heading}\n.*?^\`\`\`bash\n(.*?)^\`\`\``, 'ms').exec(guide)?.[1];
  const programs = `dedup-planner() { '${process.execPath}' '${starter}' "$@"; }; kcat() { command '${programPath('kcat')}' "$@"; }`;
  const cwd = folderWith(files);
  const env = { PATH: process.env['PATH'], ...variables };
  const output = execFileSync('bash', ['-euo', 'pipefail', '-c', `${programs}\n${recipe}`], {
    cwd,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
  });
  expect(output).toContain('3 keys occur more than once');
  // Only the plan cites the log in this form.
  expect(output).toMatch(/observe,\s+33\s+events/);
}

test('Kafka recipe', () => {
  const variables = { BROKERS: new URL(services.kafka).host, TOPIC: `observe-${randomUUID()}` };
  const input = toNdjson(({ id, index }) => ({ id, index }));
  execFileSync(
    programPath('kcat'),
    ['-P', '-b', variables.BROKERS, '-t', variables.TOPIC, '-X', 'enable.idempotence=true'],
    { input },
  );
  expectPlanFromRecipe('Kafka', {}, variables);
});

test('CloudWatch recipe', () => expectPlanFromRecipe('CloudWatch', { 'logs-insights-results.csv': cloudWatchExport }));

test('Kibana recipe', () => expectPlanFromRecipe('Kibana', { 'discover.csv': kibanaExport }));

test('psql recipe', async () => {
  const rows = events.map(({ id, ts }) => `('shop', '${id}', '${ts}')`);
  const database = await createDecoys(
    'postgres',
    { delivery_log: 'source text, event_id text, received_at timestamptz' },
    [`INSERT INTO delivery_log VALUES ${rows.join()}`],
  );
  onTestFinished(database.remove);
  expectPlanFromRecipe('psql', {}, { DATABASE_URL: database.url });
});
