import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { MeasureDocument } from '../../../src/tools/measure/document.ts';
import { runInMemory } from '../../cli/program.ts';
import { printProfile } from './tables.ts';

/** Runs `measure` with space-separated flags and expects it to succeed. */
export async function measureJson(url: string, flags: string): Promise<MeasureDocument> {
  const { code, stdout, stderr } = await runInMemory([
    'measure',
    '--store',
    url,
    '--format',
    'json',
    ...flags.split(' '),
  ]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout);
}

/** Writes a profile that is removed after the test, and returns its path. */
export function saveProfile(values: object): string {
  const folder = mkdtempSync(join(tmpdir(), 'dedup-planner-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'service.json');
  writeFileSync(file, printProfile(values));
  return file;
}
