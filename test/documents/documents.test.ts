import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { documentSchemas } from '../../src/cli/output/documents.ts';
import { jsonSchemaOf } from '../../src/documents/json-schema.ts';
import { formats } from '../../src/cli/output/formats.ts';
import { runInMemory } from '../cli/program.ts';

const preset = ['--preset', 'payments-ledger'];

test.each([
  ['plan', preset],
  ['check', ['preset:payments-ledger']],
  ['diff', ['preset:payments-ledger', 'preset:payments-ledger-queue']],
  ['explain', ['inbox.bytes', ...preset]],
  ['explain', ['inbox.window', ...preset]],
  ['explain', preset],
  ['explain', ['backlog']],
  ['solve', ['inbox.window', ...preset, '--such-that', 'inbox.bytes <= 50 GB']],
  ['sweep', [...preset, '--vary', 'inbox.window=1h..30d', '--steps', '4']],
  ['sensitivity', [...preset, '--retry-rate', '0.02%..0.2%', '--samples', '200']],
  ['systems', []],
  ['systems', ['show', 'kafka']],
  ['systems', ['show', 'jetstream']],
  ['presets', []],
  ['presets', ['presets']],
  ['presets', ['show', 'telemetry']],
  ['rules', []],
  ['rules', ['show', 'window.not-covered']],
  ['verify', []],
] as const)('what %s prints as JSON for %j fits its schema', async (name, argv) => {
  const { stdout, stderr } = await runInMemory([name, ...argv, '--format', 'json']);
  expect(stderr).toBe('');
  const validate = new Ajv2020({ strict: true, allErrors: true, strictTypes: false }).compile(
    jsonSchemaOf(await documentSchemas[name]()),
  );
  expect(validate(JSON.parse(stdout)), JSON.stringify(validate.errors)).toBe(true);
});

test('every machine-readable format has a schema', () => {
  // Search results are an explain document, validated above.
  expect([...Object.keys(documentSchemas), 'search'].toSorted()).toEqual(
    Object.keys(formats['json']?.renderers ?? {}).toSorted(),
  );
});

test('schema prints the schema of each document', async () => {
  for (const name of Object.keys(documentSchemas)) {
    const { code, stdout } = await runInMemory(['schema', name]);
    expect([code, stdout], name).toEqual([0, expect.stringContaining('draft/2020-12')]);
  }
});
