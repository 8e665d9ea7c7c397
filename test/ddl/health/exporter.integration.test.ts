import * as v from 'valibot';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { startPrometheus, startSqlExporter } from '../../../scripts/integration/monitoring.mjs';
import { ServerGroup } from '../../../scripts/integration/server-group.mjs';
import { services } from '../../services.ts';
import { createSchema } from '../database.ts';
import { mariadb, postgres } from '../servers.ts';
import { writeFiles } from '../write-files.ts';
import { fillExporterSetup, parseRuleFile, readManualBlocks } from './files.ts';

const response = v.object({
  data: v.object({ alerts: v.array(v.object({ labels: v.object({ alertname: v.string() }), state: v.string() })) }),
});

function printMysqlAddress(url: string): string {
  const { username, password, host } = new URL(url);
  return `mysql://${username}:${password}@tcp(${host})/information_schema`;
}

test.each([
  { server: postgres, now: 'now()', address: `${services.postgres}?sslmode=disable` },
  { server: mariadb, now: 'utc_timestamp()', address: printMysqlAddress(services.mariadb) },
])("with the manual's setup, an alert on $server.name fires and clears", async ({ server, now, address }) => {
  const { schema, connect } = await createSchema(server);
  const connection = await connect();
  const { read } = await writeFiles(`--preset payments-ledger --for ${server.dialect} --schema ${schema}`);
  await connection.runScript(read('consumer.schema.sql'));
  await connection.query(
    `INSERT INTO consumer_position (consumer_group, topic, partition_number, log_id, applied_offset, consumed_until)
    VALUES ('ledger', 'payments', 0, 'log', 0, ${now} - INTERVAL '2' HOUR)`,
  );

  const group = new ServerGroup();
  onTestFinished(() => group.stop());
  const [, prometheusSetup = ''] = readManualBlocks('yaml');
  const exporter = await startSqlExporter(group, fillExporterSetup(address, read('consumer.queries.sql')));
  // The delays take minutes, and promtool tests them.
  const [{ name, rules }] = parseRuleFile(read('alerts.yaml')).groups;
  const prometheus = await startPrometheus(group, {
    'prometheus.yml': `global: { scrape_interval: 1s, evaluation_interval: 1s }\n${prometheusSetup.replace('localhost:9237', exporter)}`,
    'alerts.yaml': stringify({ groups: [{ name, rules: rules.map((rule) => ({ ...rule, for: '0s' })) }] }),
  });
  const listAlerts = async (): Promise<string[]> => {
    const { data } = v.parse(response, await (await fetch(`${prometheus}/api/v1/alerts`)).json());
    return data.alerts.map(({ labels, state }) => `${labels.alertname} ${state}`);
  };
  const patiently = { timeout: 50_000, interval: 250 };

  await expect.poll(listAlerts, patiently).toEqual(['DedupConsumerBehind firing']);
  await connection.query(`UPDATE consumer_position SET consumed_until = ${now}`);
  await expect.poll(listAlerts, patiently).toEqual([]);
  // This rule joins three series, which works only if the setup leaves them with equal labels.
  await connection.query(`INSERT INTO inbox (message_key, received_at) VALUES ('old', ${now} - INTERVAL '1' HOUR)`);
  const stalled = rules.find(({ alert }) => alert === 'DedupCleanupStalled')?.expr.split('\nand')[0] ?? '';
  const query = async () => (await fetch(`${prometheus}/api/v1/query?query=${encodeURIComponent(stalled)}`)).text();
  await expect.poll(query, patiently).toContain('"profile":"payments-ledger"');
});
