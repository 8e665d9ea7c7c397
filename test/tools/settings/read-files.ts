import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { SettingsFile, SettingsReading } from '../../../src/tools/settings/index.ts';

const root = fileURLToPath(new URL('cases', import.meta.url));

export const caseNames = readdirSync(root);

/** Every file of a case but the expected reading. */
export function filesOfCase(name: string): SettingsFile[] {
  const folder = join(root, name);
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== 'expected.json')
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => ({ name: relative(folder, path).split(sep).join('/'), bytes: readFileSync(path) }));
}

interface SourcePosition {
  readonly file: string;
  readonly line: number;
}

/** What a reader must find in the files of a case. */
export interface ExpectedReading {
  readonly values: readonly (SourcePosition & {
    input: string;
    value: unknown;
    setting: string;
    from?: SourcePosition;
    default?: true;
  })[];
  readonly questions: readonly (SourcePosition & { setting: string; input?: string })[];
  readonly dead: readonly (SourcePosition & { setting: string; because: string })[];
  readonly conflicts: readonly { input: string; places: readonly SourcePosition[] }[];
  readonly findings: readonly (SourcePosition & { rule: string; with?: SourcePosition })[];
  readonly secrets: readonly string[];
}

export const expectedOfCase = (name: string): ExpectedReading =>
  JSON.parse(readFileSync(join(root, name, 'expected.json'), 'utf8'));

/** Everything of a reading that anybody could print. */
export const printable = ({ layer, variants, ...rest }: SettingsReading): string =>
  JSON.stringify([rest, [...layer], variants.map((variant) => [variant.names, [...variant.layer]])]);
