import { Chalk } from 'chalk';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { type SweepAxis, sweepProfile, listSweepSteps } from '../../../src/model/explore/sweep.ts';
import { verdictMark } from '../../../src/report/explore/sweep/review.ts';
import { sweepFormats } from '../../../src/report/explore/sweep/index.ts';
import { ranged } from '../../model/explore/ranged-profile.ts';

const options = { width: 100, color: new Chalk({ level: 0 }), version: '1.2.3' };
const windows: SweepAxis = {
  path: 'inbox.window',
  label: 'window',
  unit: 's',
  scale: 'log',
  values: listSweepSteps(3600, 2_592_000, 12, 'log'),
};
const rates: SweepAxis = {
  path: 'workload.throughput',
  label: 'throughput',
  unit: 'msg/s',
  scale: 'linear',
  values: [1000, 2000, 3000],
};
const shown = ['inbox.bytes', 'window.coverage'];
const inbox = { design: 'inbox-table' };
const one = sweepProfile(ranged(inbox), [windows], shown);
const two = sweepProfile(ranged(inbox), [windows, rates], shown);
const endless = sweepProfile(
  ranged({ 'horizons.outage': '1 h' }),
  [{ ...rates, path: 'consumer.drainRate', values: [1000, 2500, 4000] }],
  ['outage.drainTime'],
);

describe('the table of a sweep', () => {
  it('has one row per step, and shows where the verdict changes', () => {
    const text = sweepFormats.text(one, options);
    expect(text).toMatchInlineSnapshot(`
      "ranged by window

      window, 12 steps (logarithmic)
             window  inbox.bytes  window.coverage  changes
                1 h       864 MB          0.00595
            1.819 h      1.57 GB           0.0108
            3.308 h      2.86 GB           0.0197
            6.016 h       5.2 GB           0.0358
            10.94 h      9.45 GB           0.0651
        19 h 54 min      17.2 GB            0.118
            1.508 d      31.3 GB            0.215
            2.742 d      56.9 GB            0.392
            4.987 d       103 GB            0.712
             9.07 d       188 GB              1.3  − window.not-covered
             16.5 d       342 GB             2.36
               30 d       622 GB             4.29

        At the first step: the reviewed design (inbox-table), although the recommended one is stored
        offsets + idempotent producer + dedup table; failure window.not-covered.

        → new recommendation, + new failure or warning, − resolved failure or warning.
      "
    `);
  });

  it('over two inputs is printed once per metric, with a letter for each verdict', () => {
    expect(sweepFormats.text({ ...two, figures: two.figures.slice(0, 1) }, options)).toMatchInlineSnapshot(`
      "ranged by window and throughput

      inbox.bytes (inbox size)
        window ↓ throughput →  1,000 msg/s     2,000 msg/s     3,000 msg/s
                          1 h       432 MB  a       864 MB  d       1.3 GB  d
                      1.819 h       786 MB  a      1.57 GB  d      2.36 GB  d
                      3.308 h      1.43 GB  a      2.86 GB  d      4.29 GB  d
                      6.016 h       2.6 GB  a       5.2 GB  d       7.8 GB  d
                      10.94 h      4.73 GB  a      9.45 GB  d      14.2 GB  d
                  19 h 54 min       8.6 GB  a      17.2 GB  d      25.8 GB  d
                      1.508 d      15.6 GB  a      31.3 GB  d      46.9 GB  d
                      2.742 d      28.4 GB  a      56.9 GB  d      85.3 GB  d
                      4.987 d      51.7 GB  a       103 GB  d       155 GB  d
                       9.07 d        94 GB  b       188 GB  c       282 GB  c
                       16.5 d       171 GB  c       342 GB  c       513 GB  c
                         30 d       311 GB  c       622 GB  c       933 GB  c

      Recommendation and findings
        The letter after each value identifies the result for those inputs.
        a inbox table; failure window.not-covered
        b inbox table; no failures or warnings
        c the reviewed design (inbox-table), although the recommended one is stored offsets + idempotent
          producer + dedup table; no failures or warnings
        d the reviewed design (inbox-table), although the recommended one is stored offsets + idempotent
          producer + dedup table; failure window.not-covered
      "
    `);
  });

  it('says "never" for an infinite duration', () => {
    expect(sweepFormats.text(endless, options)).toMatch(/1,000 msg\/s +never/);
  });

  it('is a table in Markdown', () => {
    const text = sweepFormats.markdown(one);
    expect(text.match(/^\| .* \|$/gm)).toHaveLength(12 + 2);
    expect(text).toContain('− window.not-covered');
  });
});

describe('the CSV of a sweep', () => {
  it('parses back with exact numbers, empty cells for inapplicable metrics, and no spreadsheet formulas', () => {
    const rows: string[][] = parse(sweepFormats.csv(one));
    expect(rows[0]).toEqual([
      'inbox.window [s]',
      'inbox.bytes [B]',
      'window.coverage',
      'recommended',
      'findings',
      'changes',
      'recommended.design',
      'design',
    ]);
    expect(rows.slice(1).map(([window]) => Number(window))).toEqual(windows.values);
    expect(rows.slice(1).map((row) => Number(row[1]))).toEqual(one.cells.map(({ numbers }) => numbers[0]));
    expect(rows.flat().filter((cell) => /^[=+@-]/.test(cell))).toEqual([]);
    expect(rows.map((row) => row[5]).filter(Boolean)).toEqual(['changes', 'window.not-covered disappears']);
    expect(new Set(rows.slice(1).map((row) => row.slice(-2).join()))).toEqual(new Set(['stored-offsets,inbox-table']));
  });

  it('has a column for each input', () => {
    const rows: string[][] = parse(sweepFormats.csv(two));
    expect(rows).toHaveLength(1 + 36);
    expect(rows[0]?.slice(0, 2)).toEqual(['inbox.window [s]', 'workload.throughput [msg/s]']);
  });
});

describe('the JSON of a sweep', () => {
  it('has every cell in base units, and omits infinite values', () => {
    const document: unknown = JSON.parse(sweepFormats.json(endless, options));
    expect(document).toMatchObject({
      schema: 'dedup-planner/sweep/v2',
      version: '1.2.3',
      vary: [{ path: 'consumer.drainRate', unit: 'msg/s', values: [1000, 2500, 4000] }],
      figures: { 'outage.drainTime': { unit: 's' } },
      cells: [
        { inputs: { 'consumer.drainRate': 1000 }, figures: {}, verdict: 0, changes: [] },
        { inputs: { 'consumer.drainRate': 2500 }, figures: { 'outage.drainTime': 14_400 } },
        { inputs: { 'consumer.drainRate': 4000 }, figures: { 'outage.drainTime': 3600 } },
      ],
    });
  });
});

describe('the chart of a sweep', () => {
  const text = sweepFormats.chart(one, options);

  it('fills the terminal width without exceeding it, and labels both ends of the horizontal axis', () => {
    const lines = text.split('\n');
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(options.width);
    expect(text).toMatch(/^ +1 h +30 d$/m);
    expect(lines.some((line) => line.length > options.width - 5)).toBe(true);
  });

  it('spreads the curve over every row if both scales are logarithmic', () => {
    const curve = text.split('\n').slice(3, 14);
    for (const line of curve) expect(line).toMatch(/[┤┼].*[─╭╯╰╮]/);
  });

  it('draws values a hundred times apart on a logarithmic axis, and nearer ones on a linear one', () => {
    const upwards = (low: number, high: number): string | undefined => {
      const axis = { ...rates, path: 'workload.throughput', values: [low, high] };
      const chart = sweepFormats.chart(sweepProfile(ranged({}), [axis], ['inbox.bytes']), options);
      return /upwards: (\w+)/.exec(chart)?.[1];
    };
    expect(upwards(10, 1000)).toBe('logarithmic');
    expect(upwards(10, 990)).toBe('linear');
  });

  it('marks where a verdict changes', () => {
    expect(text.match(/▲/g)).toHaveLength(3);
    expect(text).toMatch(/▲ [\d.]+ d[^\n]*: − window\.not-covered/);
  });

  it('draws infinite values at the top, with a note', () => {
    expect(sweepFormats.chart(endless, options)).toContain(
      '1 of 3 steps have no finite value and are drawn at the top',
    );
  });

  it('draws one chart for each value of the second input, and a flat line for a constant metric', () => {
    const charts = sweepFormats.chart(two, options);
    expect(charts.match(/^inbox\.bytes .* at throughput/gm)).toHaveLength(3);
    const level = sweepFormats.chart(sweepProfile(ranged({}), [rates], ['position.rows']), options);
    expect(level).toMatch(/24 rows ┼─+/);
  });

  it('fits a narrow terminal', () => {
    for (const line of sweepFormats.chart(one, { ...options, width: 40 }).split('\n'))
      expect(line.length).toBeLessThanOrEqual(40);
  });
});

describe('the letters of verdicts', () => {
  it('continue after z', () => {
    expect([0, 25, 26, 27, 51, 52].map(verdictMark)).toEqual(['a', 'z', 'aa', 'ab', 'az', 'ba']);
  });
});
