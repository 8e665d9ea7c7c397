import { globSync } from 'tinyglobby';
import type { TestProject } from 'vitest/node';
import { installTools } from '../scripts/integration/tools.mjs';
import { byEffort } from './effort.ts';

const monitoring = ['prometheus', 'promtool', 'prometheus-sql-exporter'];

/** What integration files run besides the servers of scripts/with-servers.mjs. */
const toolsByFiles: Readonly<Record<string, readonly string[]>> = {
  'ddl/{backup,hourly}': ['pg_dump'],
  'ddl/health/*': monitoring,
  'ddl/stores/redis-offsets': ['redis-server'],
  'ddl/tools/*': ['flyway', 'psql', 'mysql', 'mariadb'],
  'ddl/upgrade-atomic': ['psql'],
  'docs/adoption/procedures': ['flyway', 'kafkaTools', 'pg_dump', 'psql'],
  'examples/*': ['psql', 'kcat', 'javac', 'mvn'],
  'page/*': ['chromium-headless-shell'],
  'page/{calculator,pending,state}': byEffort([], ['firefox']),
  'project/install': [...monitoring, 'psql', 'actionlint'],
  'project/workflows': ['actionlint', 'shellcheck'],
  'systems/kafka-streams': ['kafkaStreams', 'kcat'],
  '{systems,tools/observe}/clickhouse': ['chdb'],
  'tools/connections/tls': ['pgbouncer', 'mysqld', 'redis-server'],
  'tools/drill/clients': ['nats-server'],
  'tools/drill/deadlines/*': ['rabbitmq-server'],
  'tools/measure/redis-servers': ['redis-server'],
  'tools/observe/recipes': ['kcat', 'psql'],
  'tools/observe/spark': ['spark'],
  'tools/observe/trino': ['trino'],
  'tools/settings/real-programs/helm*': ['helm'],
  'tools/settings/real-programs/spring': ['springBoot'],
  'tools/settings/real-programs/terraform': ['tofu'],
};

/** Installs the tools of the files that are about to run, so that no download counts against the timeout of a test. */
export function setup({ vitest, config }: TestProject): void {
  const running = new Set(vitest.state.getPaths());
  const isRunning = (name: string): boolean =>
    globSync(`test/${name}.integration.test.ts`, { cwd: config.root, absolute: true }).some((file) =>
      running.has(file),
    );
  installTools(Object.entries(toolsByFiles).flatMap(([name, tools]) => (isRunning(name) ? tools : [])));
}
