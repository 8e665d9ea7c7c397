import { expect, test } from 'vitest';
import { renderHtml, renderMarkdown, renderText } from '../../../src/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadExample } from '../../model/cost/priced.ts';
import type { Given } from '../../model/given.ts';

const planOf = (given: Given) => plan(loadExample(given));
const summaryOf = (given: Given): string => renderText(planOf(given)).replaceAll(/\s+/g, ' ');

test.each<[Given, RegExp]>([
  [{ 'inbox.store': 'postgres' }, /At peak, including your own writes: 1–3 vCPUs and 4\d0 IOPS\./],
  [{ 'inbox.store': 'postgres', 'provision.shards': '2' }, /about 1 vCPU and 3\d0 IOPS per shard\./],
  [{ 'inbox.store': 'postgres', 'provision.existing.vcpus': '4' }, /has 63% of its CPU to spare.* 5,400 msg\/s/],
  [{ 'inbox.store': 'postgres', 'workload.throughput': '200/s' }, /: under 1 vCPU and /],
  [{ 'inbox.store': 'mysql' }, /vCPUs and [\d,]+–[\d,]+ IOPS\./],
  [{ 'inbox.store': 'dynamodb' }, /At peak: 4,0\d\d write units\/s, 10% of the default table quota\./],
])('the summary for %j gives the load', (given, line) => {
  expect(summaryOf(given)).toMatch(line);
});

test.each<[Given, RegExp]>([
  [{ 'inbox.store': 'redis', design: 'inbox-table' }, /Peak load 2,000 commands\/s, 2% of a typical node's limit\./],
  [{ 'inbox.store': 'mongodb' }, /Peak load The write capacity of MongoDB was not checked\./],
  [{}, /Peak load The write capacity of the dedup store was not checked\./],
])('the full report for %j gives the load', (given, line) => {
  expect(renderText(planOf(given), { full: true }).replaceAll(/\s+/g, ' ')).toMatch(line);
});

test('Markdown and the page compare the designs on one machine', () => {
  const planned = planOf({ 'inbox.store': 'postgres', 'inbox.freeDisk': '1 TB' });
  const report = renderMarkdown(planned, undefined, { full: true });
  expect(report).toContain('| design | CPU | IOPS | bandwidth | memory | disk | runs out first |');
  expect(report).toMatch(/^\| stored offsets \+ .*dedup table \| 37% \| 7% \|.* \| CPU \|$/m);
  expect(report).toMatch(/^\| inbox table \| 38% \| 6\d% \|.* \| IOPS \|$/m);
  const page = renderHtml(planned);
  expect(page).toContain('Runs out first: CPU');
  expect(page).toContain('Runs out first: IOPS');
});
