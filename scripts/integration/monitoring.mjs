// Each needs the configuration of one test, so the test starts them instead of with-servers.mjs.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {import('./server-group.mjs').ServerGroup} ServerGroup */

/**
 * @param {ServerGroup} group @param {string} configuration
 * @returns {Promise<string>} its host and port
 */
export async function startSqlExporter(group, configuration) {
  const file = join(group.createFolder('exporter'), 'exporter.yml');
  const address = `127.0.0.1:${await group.findPort()}`;
  writeFileSync(file, configuration);
  await group.start('prometheus-sql-exporter', ['-config.file', file, '-web.listen-address', address], /Listening/);
  return address;
}

/**
 * @param {ServerGroup} group @param {Record<string, string>} files prometheus.yml and the rule files that it names
 * @param {string} [history] samples to load first, in the OpenMetrics format
 * @returns {Promise<string>} its URL
 */
export async function startPrometheus(group, files, history) {
  const folder = group.createFolder('prometheus');
  const address = `127.0.0.1:${await group.findPort()}`;
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  if (history !== undefined) {
    const file = join(folder, 'history.txt');
    writeFileSync(file, history);
    const load = ['tsdb', 'create-blocks-from', 'openmetrics', '--max-block-duration=480h'];
    await group.run('promtool', [...load, file, join(folder, 'data')]);
  }
  await group.start(
    'prometheus',
    [
      `--config.file=${join(folder, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(folder, 'data')}`,
      '--storage.tsdb.retention.time=100y',
      `--web.listen-address=${address}`,
    ],
    /Server is ready to receive web requests/,
  );
  return `http://${address}`;
}
