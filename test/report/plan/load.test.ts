import { expect, test } from 'vitest';
import { renderHtml, renderMarkdown, renderText } from '../../../src/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadExample } from '../../model/cost/priced.ts';
import type { Given } from '../../model/given.ts';

const planOf = (given: Given) => plan(loadExample(given));
const summaryOf = (given: Given): string => renderText(planOf(given)).replaceAll(/\s+/g, ' ');

test.each<[Given, RegExp]>([
  [{ 'inbox.store': 'postgres' }, /B (4\d0) all .* \1 IOPS and 1–3 vCPUs at peak, including your writes\./],
  [{ 'inbox.store': 'postgres', 'provision.shards': '2' }, /Per shard, .*3\d0 IOPS and about 1 vCPU at peak/],
  [{ 'inbox.store': 'postgres', 'provision.existing.vcpus': '4' }, /has 63% of its CPU to spare.* 5,400 msg\/s/],
  [{ 'inbox.store': 'postgres', 'workload.throughput': '200/s' }, / IOPS and under 1 vCPU /],
  [{ 'inbox.store': 'mysql' }, /[\d,]+–[\d,]+ IOPS and \S+ vCPUs/],
  [
    { 'inbox.store': 'dynamodb' },
    /8,0\d\d write units\/s at peak, including your writes\. The added writes take 10% of the default table quota\./,
  ],
])('the summary for %j gives the load', (given, line) => {
  expect(summaryOf(given)).toMatch(line);
});

test.each<[Given, RegExp]>([
  [{ 'inbox.store': 'redis', design: 'inbox-table' }, /At peak: 2,000 commands\/s, 2% of a typical node's limit\./],
  [{ 'inbox.store': 'mongodb' }, /• The write capacity of MongoDB was not checked\./],
  [{}, /• The write capacity of the dedup store was not checked\./],
])('the full report for %j gives the load', (given, line) => {
  expect(renderText(planOf(given), { full: true }).replaceAll(/\s+/g, ' ')).toMatch(line);
});

test('Markdown and the page compare the designs on one machine', () => {
  const planned = planOf({ 'inbox.store': 'postgres', 'inbox.freeDisk': '1 TB' });
  const report = renderMarkdown(planned, undefined, { full: true });
  expect(report).toMatch(/^\| offsets \+ dedup table \|.* \| 1\.5 \| 4\d0 \|$/m);
  expect(report).toMatch(/^\| inbox table \|.* \| 1\.5 \| 4,000 \|$/m);
  expect(report).toContain('CPU 37%, IOPS 7%');
  const page = renderHtml(planned);
  expect(page).toContain('Runs out first: CPU');
  expect(page).toContain('Runs out first: IOPS');
});
