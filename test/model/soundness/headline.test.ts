import { expect, test } from 'vitest';
import { type HeadlineId, planCorrected, readHeadline } from '../../../src/model/index.ts';
import { plainText } from '../../../src/report/content.ts';
import { printBesideLabel } from '../../../src/report/headline.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../given.ts';
import { findAbsurdValues } from './absurd-values.ts';
import { nest } from './outputs.ts';
import { planFully } from './properties.ts';
import { Dice, drawService, listServices } from './services.ts';
import { firstSeed, printFlags } from './suite.ts';

const write = (given: Given): string => JSON.stringify(nest(Object.entries(given)));

/** The summary gives a unique key's growth in a sentence, and a table as "36 GB in a year". */
const shortenYear = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replace(/ to the [\d,]+ rows of a year/, ' in a year');

/** The cells below a head in the first Markdown table that has it, or beside a label in the first row that has it. */
function readCells(markdown: string, label: string): readonly string[] {
  const rows = markdown
    .replaceAll('\\', '')
    .split('\n')
    .map((line) =>
      line
        .split('|')
        .map((cell) => cell.trim())
        .slice(1, -1),
    );
  const at = rows.findIndex((row) => row.includes(label));
  const column = rows[at]?.indexOf(label) ?? -1;
  return column === 0 ? (rows[at] ?? []).slice(1) : rows.slice(at + 2).map((row) => row[column] ?? '');
}

test.each(Array.from({ length: byEffort(4, 150) }, (_, index) => firstSeed + index))(
  'every command gives the same metrics for the service of seed %i',
  async (seed) => {
    const drawn = drawService(seed).given;
    const services = seed % 2 === 0 ? listServices(drawn) : undefined;
    const given: Given = { ...drawn, ...(services && { 'cost.service': new Dice(seed).pick(services) }) };
    const rate = Number.parseFloat(given['workload.throughput'] ?? '');
    const cwd = folderWith({
      'a.yaml': write(given),
      'b.yaml': write({ ...given, 'workload.throughput': `${rate / 3}/s` }),
    });
    const run = async (line: string): Promise<string> =>
      (await runInMemory(line.split(' '), { cwd })).stdout.replaceAll(/&lt;(?=\\?\$)/g, '<');
    const planned = planFully(given);
    const slower = readHeadline(planFully({ ...given, 'workload.throughput': `${rate / 3}/s` }));
    const outputs = {
      summary: await run('plan a.yaml --width 200'),
      full: await run('plan a.yaml --full'),
      note: await run('plan a.yaml --format md'),
      page: (await run('plan a.yaml --format html')).replace(/<script[^]*/, '').replaceAll(/<[^>]*>/g, ''),
      sweep: await run(`sweep a.yaml --vary workload.throughput=${rate / 3}/s..${rate}/s --steps 2 --format md`),
      sensitivity: await run(
        `sensitivity a.yaml --throughput ${rate / 2}/s..${rate}/s..${rate * 2}/s --samples 100 --format md`,
      ),
      diff: await run('diff b.yaml a.yaml --format md'),
      check: await run('check a.yaml --format md'),
    };
    const faults: string[] = [...findAbsurdValues(outputs.sensitivity)];
    const compare = (place: string, printed: string | undefined, expected: string): void => {
      if (printed?.replaceAll('\\', '').replaceAll(/\s+/g, ' ').includes(expected) !== true)
        faults.push(`${place} lacks ${expected}`);
    };
    const print = (id: HeadlineId, of = planned): string => plainText(printBesideLabel(readHeadline(of)[id]));
    for (const [id, label] of [
      ['size', 'size'],
      ['bill', 'monthly bill'],
    ] as const) {
      if (print(id) === '–') continue;
      compare('explain', (await run(`explain ${id} a.yaml`)).split('\n')[0], print(id));
      compare('sweep', readCells(outputs.sweep, label)[1], print(id));
      compare('check', readCells(outputs.check, label)[0], print(id));
      compare('sensitivity', outputs.sensitivity.replaceAll(/[*:(]/g, ''), `${label} ${print(id)}`);
      // A figure that barely changes has no row.
      const ratio = (slower[id]?.value ?? 0) / (readHeadline(planned)[id]?.value ?? 0);
      if (Math.abs(ratio - 1) > 0.01)
        compare('diff', readCells(outputs.diff, label)[1] || readCells(outputs.sweep, label)[0], print(id));
    }
    const built = planCorrected(planned) ?? planned;
    const { size } = readHeadline(built);
    // The summary can have a row for each table, and gives no size for a small unique key or for offsets per partition.
    if (size?.metrics.length === 1 && size.basis === undefined && built.review?.verdict !== 'impossible')
      for (const place of ['summary', 'full', 'note', 'page'] as const)
        compare(place, shortenYear(outputs[place]), print('size', built));
    if ((await run('diff b.yaml a.yaml')).trimEnd().split('\n').length > 40) faults.push('a long diff');

    expect(faults, printFlags(given)).toEqual([]);
  },
);
