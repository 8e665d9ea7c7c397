import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import type { DrillCrash, DrillDocument } from '../../../src/tools/drill/document.ts';
import { drillFormats } from '../../../src/tools/drill/report.ts';

const counts = { appliedTwice: 0, refused: 0, deadLettered: 0, lost: 0, unfinished: 0 };
const crash: DrillCrash = { ...counts, cause: 'kill', exercised: true, redelivered: 1, reasons: {} };
const document: DrillDocument = {
  schema: 'dedup-planner/drill/v2',
  version: '0.8.0',
  seed: 1,
  broker: 'RabbitMQ',
  modelled: false,
  database: 'PostgreSQL',
  crashes: [
    crash,
    { ...crash, cause: 'cut', exercised: false, redelivered: 0 },
    { ...crash, cause: 'lease', unfinished: 1 },
    { ...crash, cause: 'zombie', lost: 1 },
  ],
  control: { redelivered: { mean: 0, low: 0, high: 0 }, worst: 0, causes: [] },
  design: { ...counts, id: 'inbox-table' },
  verdict: 'not-planned',
  practices: [{ path: 'effect.then', value: 'external-call', drilled: false }],
  scaled: [],
  repeat: '',
};
const layout = { width: 120, color: new Chalk({ level: 0 }) };

test('the text ticks only a fault that was exercised and passed', () => {
  const text = drillFormats.text(document, layout);
  expect(text.match(/^\S \w+/gm)).toEqual(['✓ kill', '– cut', '? lease', '✗ zombie']);
  expect(text).toContain('Not exercised: 1 of 4 faults caused no redelivery (cut).');
  expect(text).toContain('effect.then=call');
});

test('Markdown gives the result of each fault', () => {
  const rows = drillFormats.markdown(document).matchAll(/^\| (?:kill|cut|lease|zombie) .*\| ([a-z ]+?) +\|$/gm);
  expect([...rows].map(([, result]) => result)).toEqual(['passed', 'not exercised', 'unfinished', 'failed']);
});

test('JUnit skips a fault that shows nothing', () => {
  const xml = drillFormats.junit(document);
  expect(xml).toContain('tests="4" failures="1" errors="0" skipped="2"');
  expect(xml).toContain('<skipped type="cut" message="not exercised: redelivered 0,');
});
