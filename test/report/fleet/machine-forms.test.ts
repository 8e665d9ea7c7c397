import { Ajv2020 } from 'ajv/dist/2020.js';
import { Chalk } from 'chalk';
import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import { XMLParser } from 'fast-xml-parser';
import { describe, expect, it } from 'vitest';
import { summarizeFleet } from '../../../src/gate/index.ts';
import { renderFleetCsv, renderFleetJson } from '../../../src/report/fleet/csv-json.ts';
import { renderFleetGithub } from '../../../src/report/fleet/github.ts';
import { renderFleetJunit } from '../../../src/report/ci/junit.ts';
import { renderFleetSarif } from '../../../src/report/ci/sarif.ts';
import { checkSchema } from '../../../src/documents/check.ts';
import { jsonSchemaOf } from '../../../src/documents/json-schema.ts';
import { brokenBudget, fleet, row } from '../../gate/fleet-fixture.ts';
import { complaintsAbout } from './well-formed.ts';

const layout = { width: 80, color: new Chalk({ level: 0 }), version: '1.2.3' };
const anyText = fc.string({ unit: 'binary', maxLength: 40 });

/** A fleet in which a text stands wherever a stranger's text can. */
const fleetSaying = (text: string) =>
  summarizeFleet([
    row(text, {
      name: text,
      status: 'failure',
      passes: false,
      findings: [{ rule: 'window.not-covered', level: 'failure', message: text, refused: true, place: { file: text } }],
      budgets: [brokenBudget({ message: text, expression: text })],
      faults: [{ at: text, message: text, place: { file: text } }],
    }),
  ]);

describe('the JSON output of check', () => {
  it('fits its schema', () => {
    const validate = new Ajv2020({ strict: true, allErrors: true, strictTypes: false }).compile(
      jsonSchemaOf(checkSchema),
    );
    for (const each of [fleet(), summarizeFleet([])]) {
      const document: unknown = JSON.parse(renderFleetJson(each, layout));
      expect(validate(document), JSON.stringify(validate.errors)).toBe(true);
      expect(document).toMatchObject({ schema: 'dedup-planner/check/v2', version: '1.2.3' });
    }
  });

  it('has one profile per line, so that two results can be diffed', () => {
    const lines = renderFleetJson(fleet(), layout).split('\n');
    expect(lines.filter((line) => line.startsWith('    {"profile":'))).toHaveLength(4);
  });
});

describe('the CSV output of check', () => {
  const read = (text: string): Record<string, string>[] => parse(text, { columns: true });

  it('parses back with one profile per line, and numbers in the unit of their column', () => {
    const rows = read(renderFleetCsv(fleet()));
    expect(rows.map(({ profile, status, passes }) => [profile, status, passes])).toEqual([
      ['services/fine.yaml', 'ok', 'true'],
      ['services/warned.yaml', 'warning', 'true'],
      ['services/broken.yaml', 'failure', 'false'],
      ['services/wrong.yaml', 'error', 'false'],
    ]);
    expect(rows[2]).toMatchObject({
      'size [B]': '2880',
      'duplicates [msg/day]': '186400',
      recommended: 'stored-offsets',
      budgets: '2',
      'budgets.broken': '1',
      'ram [B]': '',
    });
    expect(rows[3]).toMatchObject({ 'size [B]': '', fault: expect.stringContaining('did you mean throughput') });
  });

  it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\tx', '\rx', '=HYPERLINK("http://x","y")'])(
    'keeps a spreadsheet from running %j',
    (text) => {
      const [found] = read(renderFleetCsv(fleetSaying(text)));
      expect([found?.['profile'], found?.['name']]).toEqual([`'${text}`, `'${text}`]);
    },
  );

  it('parses back for any text, and starts no cell with a formula character', () => {
    fc.assert(
      fc.property(anyText, (text) => {
        const rows = read(renderFleetCsv(fleetSaying(text)));
        expect(rows).toHaveLength(1);
        const shown = text.replaceAll(/(?![\t\n\r])\p{Control}/gu, '\uFFFD');
        expect([shown, `'${shown}`]).toContain(rows[0]?.['name']);
        for (const cell of Object.values(rows[0] ?? {})) expect(cell).not.toMatch(/^[=+\-@\t\r]/);
      }),
    );
  });
});

it('contains no terminal escape from user text, as in the other machine-readable formats', () => {
  const said = fleetSaying('a\u001B[2Jb');
  const forms = [
    renderFleetCsv(said),
    renderFleetJunit(said),
    renderFleetGithub(said),
    renderFleetJson(said, layout),
    renderFleetSarif(said, layout),
  ];
  for (const form of forms) expect(form).not.toContain('\u001B');
});

describe('the JUnit output of check', () => {
  const parser = new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: '',
    isArray: (name) => name === 'testcase',
  });

  const read = (xml: string): unknown => parser.parse(xml);

  it('parses back with one suite per profile and correct counts', () => {
    const text = renderFleetJunit(fleet());
    expect(complaintsAbout(text)).toEqual([]);
    expect(read(text)).toMatchObject({
      testsuites: {
        tests: '7',
        failures: '1',
        errors: '1',
        testsuite: [
          { name: 'services/fine.yaml', tests: '1', failures: '0', errors: '0' },
          {
            name: 'services/warned.yaml',
            tests: '2',
            failures: '0',
            // What is accepted is a passed case that says what was found.
            testcase: [
              { name: 'profile' },
              { name: 'finding window.no-horizon', 'system-out': 'warning: No horizon.' },
            ],
          },
          {
            name: 'services/broken.yaml',
            tests: '3',
            failures: '1',
            testcase: [
              { name: 'profile' },
              {
                name: 'budget inbox.bytes <= 50 GB',
                failure: { message: expect.stringContaining('actual 145 GB, limit 50 GB. The disk has 60 GB.') },
              },
              { name: 'budget inbox.rows < 5' },
            ],
          },
          { name: 'services/wrong.yaml', errors: '1', testcase: [{ error: { type: 'input' } }] },
        ],
      },
    });
  });

  it('is well-formed XML for any text', () => {
    fc.assert(
      fc.property(anyText, (text) => {
        const xml = renderFleetJunit(fleetSaying(text));
        expect(complaintsAbout(xml)).toEqual([]);
        expect(read(xml)).toMatchObject({ testsuites: { tests: '3', failures: '2', errors: '1' } });
      }),
    );
  });
});

describe('the GitHub output of check', () => {
  it('has an annotation at the line of each problem, with errors first', () => {
    const lines = renderFleetGithub(fleet()).trimEnd().split('\n');
    expect(lines).toEqual([
      '::error file=services/broken.yaml,line=3,col=15,title=dedup-planner%3A budget::inbox.bytes <= 50 GB: actual 145 GB, limit 50 GB. The disk has 60 GB.',
      '::error file=services/wrong.yaml,line=4,col=15,title=dedup-planner%3A invalid input::services/wrong.yaml:4:15 workload.througput: "througput" is not a key of workload; did you mean throughput?',
      '::warning file=services/warned.yaml,title=dedup-planner%3A window.no-horizon::No horizon.',
      '4 profiles checked: 2 passed (1 with warnings), 1 failed, 1 invalid.',
    ]);
  });

  it('escapes text so that it cannot start a command or a property', () => {
    fc.assert(
      fc.property(
        fc.oneof(anyText, fc.constant('x\n::error::y'), fc.constant('a,line=9::b\r\n::set-env::')),
        (text) => {
          const lines = renderFleetGithub(fleetSaying(text))
            .trimEnd()
            .split(/[\r\n]+/);
          expect(lines).toHaveLength(4);
          for (const line of lines.slice(0, 3))
            expect(line).toMatch(/^::error file=[^,:]*(?:,(?:line|col)=\d+)*,title=[^,:]+::/);
        },
      ),
    );
  });
});
