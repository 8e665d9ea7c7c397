import { describe, expect, it } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { readHeadline, readPart, readSummary } from './summary-parts.ts';

const run = (line: string, ...more: string[]) => runInMemory(['plan', ...line.split(' '), ...more]);
const print = async (line: string, ...more: string[]) => (await run(line, ...more)).stdout;
const read = (cell = '') => Number(cell.replaceAll(/[$,]/g, ''));
const kafka = '--source kafka --database postgres --throughput 2000/s --partitions 24';

describe('the bill', () => {
  const priced = `${kafka} --resend-delay 10min --cost aws`;

  it('is the same in the table, under "Provision" and in JSON, and the added cost is not printed', async () => {
    const [text, json] = [await print(priced), await print(priced, '--format', 'json')];
    const readFigure = (id: string) => Number(new RegExp(`"${id}": ?([\\d.]+)`).exec(json)?.[1]);
    expect(Math.round(readFigure('bill'))).toBe(469);
    expect(text).toMatch(/^→ .*\$469/m);
    expect(readPart(text, 'Provision')).toMatch(/The bill is \$469 a month .*, and \$333 without dedup/);
    expect(text).not.toContain(`$${Math.floor(readFigure('cost'))}`);
  });

  it.each([
    ['bill <= 200 USD', 1],
    ['bill <= 500 USD', 0],
    ['cost <= 200 USD', 0],
  ])('gives the budget %s the exit code %i', async (budget, code) => {
    expect((await run(priced, '--budget', budget)).code).toBe(code);
  });

  it.each(['cost <= 200 USD', 'cost <= 1 USD'])('is told from the added cost beside the budget %s', async (budget) => {
    expect(readPart(await print(priced, '--budget', budget), 'Budgets')).toMatch(
      /cost is the bill less the bill without dedup: \$[\d.]+ a month.* bill limits the whole \$469/,
    );
  });
});

describe('a comparison on DynamoDB', () => {
  it.each([
    '--source kinesis --throughput 3000/s --partitions 8 --window 2d',
    '--source kafka --throughput 700/s --partitions 12 --window 14d',
  ])('can be checked from what is printed: %s', async (service) => {
    const text = await print(`${service} --database dynamodb --cost aws`);
    const { rows, footnotes } = readSummary(text);
    const footnote = footnotes.join(' ').replaceAll(/\s+/g, ' ');
    const pick = (pattern: RegExp) => read(pattern.exec(footnote)?.[1]);
    const rate = read(/^[\d,]+/.exec(text)?.[0]);
    expect(rows.length).toBeGreaterThan(1);
    for (const row of rows) {
      const [, size, unit, units, bill] = /([\d.]+) (kB|GB|TB) +([\d,]+) +(\$[\d,]+)/.exec(row) ?? [];
      const perMessage =
        pick(/(\d+) for your write/) +
        (/inbox|dedup/.test(row) ? pick(/(\d+) for an id/) : 0) +
        (row.includes('offsets') ? pick(/(\d+) for an offset/) : 0);
      const bytes = read(size) * 1000 ** ['B', 'kB', 'MB', 'GB', 'TB'].indexOf(unit ?? '');
      const writes = (read(units) * pick(/has (\d+) h/) * 3600 * pick(/(\S+) per million/)) / 1e6;
      expect(read(units)).toBe(rate * perMessage);
      expect(read(bill) / (writes + (bytes / 2 ** 30) * pick(/(\S+) per GiB/))).toBeCloseTo(1, 3);
    }
    expect(readPart(text, 'Provision')).toMatch(/units\/s at peak, including your writes.* including your writes/);
  });

  it('says that the totals leave out writes that join no transaction', async () => {
    const text = await print('--source sqs --effect call --store dynamodb --throughput 300/s --cost aws');
    expect(readPart(text, 'Provision')).toMatch(/without your writes.* all of it for dedup/);
  });
});

describe('the question', () => {
  const busy = '--source sqs --database postgres --throughput 10000/s --window 7d';

  it.each([busy, `${busy} --cost aws`])('follows the headline if it saves most of a large bill: %s', async (line) => {
    const text = await print(line);
    expect(text.replaceAll(/\s+/g, ' ')).toMatch(
      /✓ Recommended.* Decide first .* \$704 a month instead of \$4,619.* Duplicates/,
    );
    expect(text).not.toMatch(/^Decide {2}/m);
  });

  it('comes after the design if it saves less', async () => {
    expect(await print(`${kafka} --cost aws`)).toMatch(/✓ Recommended[^]*^Decide {2}/m);
  });

  it('names what its answer raises', async () => {
    expect(readPart(await print(`${kafka} --resend-delay 7d --cost aws`), 'Decide')).toMatch(/, but takes 370 GB/);
  });

  it('names the design for a later resend, which the plan then recommends', async () => {
    const unpriced = '--source kafka --throughput 2000/s';
    expect(readPart(await print(unpriced), 'Decide')).toContain('If it can take 7 d, use an inbox table.');
    expect(readHeadline(await print(`${unpriced} --resend-delay 7d`))).toContain('Recommended: inbox table');
  });

  const call = '--source sqs --database postgres --throughput 5/s --effect';
  it.each([
    [`${call} call`, '--provider-window', ['none', 'no', '0', '14d', 'forever']],
    [`${call} insert,call`, '--provider-window', ['none', '24h']],
    [kafka, '--resend-delay', ['none', 'never', '0', '2h']],
    [busy, '--stable-event-time', ['yes', 'no']],
    [`${call} update`, '--redrive', ['none', 'never', '3d']],
  ])('of %s accepts each natural answer to %s, and does not ask again', async (line, flag, answers) => {
    const readQuestion = (text: string) => /^Decide.*(?:\n {12}.*)*/m.exec(text)?.[0] ?? '';
    expect(readQuestion(await print(line))).toContain(flag);
    for (const answer of answers) {
      const { code, stdout } = await run(line, flag, answer);
      expect([answer, code, /^Ignored/m.test(stdout), readQuestion(stdout).includes(flag)]).toEqual([
        answer,
        0,
        false,
        false,
      ]);
    }
  });

  it('with none, plans claims even for a provider that is known to take keys', async () => {
    const text = await print('--source sqs --database stripe --store postgres --throughput 5/s --provider-window none');
    expect(readHeadline(text)).toMatch(/claimed keys, .* A crash or a timeout can repeat the call/);
  });
});

describe('"Why"', () => {
  it.each([
    kafka,
    '--source kafka --database mysql --throughput 100/s',
    '--source sqs --database postgres --throughput 40/s --effect insert',
    '--source sqs --database postgres --throughput 9000/s --stable-event-time',
    '--source rabbitmq --database postgres --throughput 400/s --window 3d --stable-event-time',
  ])('gives the rate at which the answer changes for %s', async (line) => {
    const why = readPart(await print(line), 'Why');
    const [, side, rate, name = ''] =
      /(Above|Below) a mean of (?:about )?([\d,]+) msg\/s, use (?:an? )?(\w+)/.exec(why) ?? [];
    const recommendAt = async (factor: number) =>
      /Recommended: (?:time-)?(\w+)/i.exec(await print(line.replace(/\d+\/s/, `${read(rate) * factor}/s`)))?.[1];
    const [within, beyond] = side === 'Above' ? [0.93, 1.07] : [1.07, 0.93];
    expect(await recommendAt(beyond)).toBe(name);
    expect(await recommendAt(within)).not.toBe(name);
  });
});
