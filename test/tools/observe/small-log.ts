import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { expect } from 'vitest';
import type { ObserveDocument } from '../../../src/tools/observe/document.ts';
import { folderWith } from '../../cli/folder.ts';
import { type Outcome, runInMemory } from '../../cli/program.ts';

interface SmallEvent {
  readonly id: string;
  readonly ms: number;
  readonly ts: string;
  readonly index: number;
}

/** 30 messages a minute apart, three of which are repeated after 20 seconds. */
export const events: readonly SmallEvent[] = Array.from({ length: 30 }, (_, minute) =>
  (minute % 10 === 4 ? [0, 20] : [0]).map((second) => ({
    id: `secret-${minute}`,
    ms: Date.UTC(2025, 6, 15, 9, minute, second),
  })),
)
  .flat()
  .map((event, index) => ({ ...event, index, ts: new Date(event.ms).toISOString() }));

export const expected = {
  events: 33,
  from: '2025-07-15T09:00:00.000Z',
  to: '2025-07-15T09:29:00.000Z',
  copies: [
    { copies: 1, keys: 27 },
    { copies: 2, keys: 3 },
  ],
};

export const toLines = (print: (event: SmallEvent) => string): string => `${events.map(print).join('\n')}\n`;
export const toNdjson = (shape: (event: SmallEvent) => unknown): string =>
  toLines((event) => JSON.stringify(shape(event)));
export const toCsv = (shape: (event: SmallEvent) => Record<string, unknown>): string =>
  stringify(events.map(shape), { header: true });

export const kibanaExport = toCsv(({ id, ts }) => ({
  '@timestamp': `Jul 15, 2025 @ ${ts.slice(11, 23)}`,
  'event.id': id,
}));
export const cloudWatchExport = toCsv(({ id, ts, index }) => ({
  '@timestamp': ts.replace('T', ' ').slice(0, -1),
  '@message': `${ts}\trequest-${index}\tINFO\t${JSON.stringify({ id, index })}\n`,
}));

/** The file has no extension, so its format must be detected from the content. */
export function runOnFile(content: string | Buffer, flags = '--key id --time ts'): Promise<Outcome> {
  const cwd = folderWith();
  writeFileSync(join(cwd, 'export'), content);
  return runInMemory(['observe', 'export', ...flags.split(' ').filter(Boolean), '--format', 'json'], { cwd });
}

export async function observeFile(content: string | Buffer, flags?: string): Promise<ObserveDocument> {
  const { code, stdout, stderr } = await runOnFile(content, flags);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).not.toContain('secret');
  return JSON.parse(stdout);
}
