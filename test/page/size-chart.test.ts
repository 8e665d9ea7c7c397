import { expect, it } from 'vitest';
import { plan } from '../../src/model/index.ts';
import { loadProfile, noSources } from '../../src/profile/index.ts';
import { answerOf } from '../../src/report/answer/index.ts';
import { renderSizeChart } from '../../src/report/html/size-chart.ts';

function drawChart(values: Readonly<Record<string, string>>): { readonly plot: string; readonly legend: string } {
  const planned = plan(loadProfile({ values: { throughput: '2000/s', partitions: '24', ...values } }, noSources));
  const [plot = '', legend = ''] = renderSizeChart(planned, answerOf(planned)).text.split('class="legend"');
  return { plot, legend };
}

it.each([
  { 'row-size': '120B', window: '7d' },
  { source: 'kafka', database: 'mysql' },
])('the few kB of stored offsets are in the legend, and do not stretch the axis: %j', (values) => {
  const { plot, legend } = drawChart(values);
  expect(plot).toContain(' GB<');
  expect(plot).not.toContain(' kB<');
  expect(legend).toMatch(/Stored offsets alone<.*? kB<.*too small to draw/);
});

it('bars tell apart the sizes whose lines overlap', () => {
  const { legend } = drawChart({ 'row-size': '120B', window: '7d' });
  const widths = [...legend.matchAll(/<rect width="([\d.]+)%"/g)].map(([, width]) => Math.round(Number(width)));
  // 145 GB, 166 GB, 2.88 kB and 22.8 GB.
  expect(widths).toEqual([88, 100, 0, 14]);
});
