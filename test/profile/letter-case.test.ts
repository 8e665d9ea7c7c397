import { expect, test } from 'vitest';
import { check, explain, loadProfile, plan, renderDdl, renderDdlFiles, sweep } from '../../src/index.ts';
import { inputAt, inputPaths, type Profile } from '../../src/model/inputs.ts';
import { FaultList } from '../../src/profile/fault-list.ts';
import { programProvenance } from '../../src/profile/provenance.ts';
import { shortNames } from '../../src/profile/short-names.ts';
import { readStatements } from '../../src/profile/statements.ts';
import { scalar } from '../../src/profile/tree.ts';
import { listKnownValues } from '../../src/profile/value.ts';
import { complete, load } from './sources.ts';

/** Files, flags and library values all become statements. */
function read(key: string, text: string): unknown {
  const faults = new FaultList();
  const { byPath } = readStatements(scalar(text), key, programProvenance, faults);
  return {
    faults: faults.inOrder(),
    values: [...byPath.values()].map(({ path, value, alias }) => [path, value, alias]),
  };
}

function listWords(key: string, path: string): readonly string[] {
  const input = inputAt(path);
  const synonyms = key !== path && input?.kind === 'choice' ? Object.keys(input.synonyms ?? {}) : [];
  return [...listKnownValues(path), ...synonyms];
}

const keys = [
  ...inputPaths.map((path) => [path, path] as const),
  ...shortNames.map(({ name, path }) => [name, path] as const),
];

// A library keeps the spelling of its maker, such as MassTransit, and is looked up in any case.
test.each(keys.filter(([key, path]) => listWords(key, path).length > 0 && path !== 'library'))(
  '%s takes each of its values in capitals',
  (key, path) => {
    for (const word of listWords(key, path)) {
      expect(read(key, word), word).toHaveProperty('faults', []);
      expect(read(key, word.toUpperCase()), word).toEqual(read(key, word));
    }
  },
);

const listValues = ({ inputs }: Profile): unknown => [...inputs.values()].map(({ path, value }) => [path, value]);

const columns = 'inbox.table.columns: [{name: id, type: uuid, values: <random>, default: <generated>}]';

/** What stands in angle brackets is written in both cases. */
const [asIs, inCapitals] = [
  (text: string): string => text.replaceAll(/[<>]/g, ''),
  (text: string): string => text.replaceAll(/<(.*?)>/g, (_all, word: string) => word.toUpperCase()),
];

test.each([
  'extends: <telemetry>',
  'practices.relayClaim: <single-relay>',
  'accept: [{rule: <window.far-too-long>, reason: Audits}]',
  `${columns}\ninbox.table.indexes: [{columns: id, kind: <primary>}]`,
  'database: postgres\ncost: <aws>',
  'database: postgres\ncost: <aws-rds>\ncost.existing.instance: <db.r6g.large>',
  'database: postgres\ncost: <aws-rds>\ncost.existing.instance: <r6g.large>',
])('%j means the same in capitals', (lines) => {
  const sources = { presets: { telemetry: 'window: 1h' } };
  const [lower, upper] = [asIs, inCapitals].map((spell) => listValues(load(complete + spell(lines), {}, sources)));
  expect(upper).toEqual(lower);
});

test('every library is found in capitals', () => {
  for (const id of listKnownValues('library')) {
    const [lower, upper] = [id, id.toUpperCase()].map((name) => load(`${complete}library: ${name}`).library);
    expect(lower, id).toBeDefined();
    expect(upper, id).toEqual(lower);
  }
});

test('a price file takes its fixed values in capitals', () => {
  const prices = `
currency: <eur>
exchangeRate: 1.1
services:
  Ours:
    extends: <aws-rds>
    billing: <instance>
    stores: [<postgres>]
    baseInstance: <db.r6g.large>
    prices: {storage: <unknown>}
    instances: {db.r6g.large: {hourly: <unknown>}}
    note: Unknown`;
  const [lower, upper] = [asIs, inCapitals].map(
    (spell) => load(`${complete}cost: ours\nprices: p.yaml`, {}, { files: { 'p.yaml': spell(prices) } }).pricing,
  );
  expect(upper).toEqual(lower);
  expect(upper?.service).toMatchObject({ id: 'Ours', extends: 'aws-rds', stores: ['postgres'], note: 'Unknown' });
});

test('names that the user chose stay as typed', () => {
  const files = { 'p.yaml': 'services: {Ours: {extends: aws-rds}, ours: {extends: aws-rds}}' };
  for (const id of ['Ours', 'ours'])
    expect(load(`${complete}cost: ${id}\nprices: p.yaml`, {}, { files }).pricing?.service.id).toBe(id);
  const { inputs } = load(`${complete}store: OurStore\ninbox.table.columns: [{name: Random, type: uuid}]`);
  expect(inputs.get('inbox.store')?.value).toBe('OurStore');
  expect(inputs.get('inbox.table.columns')?.value).toEqual([{ name: 'Random', type: 'uuid' }]);
});

test('the library takes capitals from a caller without types', async () => {
  const profile = loadProfile({ preset: 'SMALL-WEBHOOKS' });
  const planned = plan(profile);
  const calls = (spell: (text: string) => string): Promise<unknown[]> => {
    const call = (action: (...args: never[]) => unknown, subject: unknown, json: string): unknown =>
      Reflect.apply(action, undefined, [subject, JSON.parse(spell(json))]);
    const budgets = '[{"expression": "size == 1 B", "level": "<warning>"}]';
    return Promise.all([
      call(renderDdl, planned, '"<mysql>"'),
      call(renderDdlFiles, planned, '"<mysql>"'),
      call(explain, planned, '"<size>"'),
      call(check, planned, `{"failOn": "<warning>", "budgets": ${budgets}}`),
      call(sweep, profile, '{"vary": [{"input": "window", "range": "1d..9d", "scale": "<log>"}], "show": ["<size>"]}'),
    ]);
  };
  expect(await calls(inCapitals)).toEqual(await calls(asIs));
});
