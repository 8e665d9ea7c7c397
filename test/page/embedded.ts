import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import { type EmbeddedData, parseEmbeddedData } from '../../src/page/embedded.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

/** The data from which the page for these arguments replans. */
export async function readEmbeddedData(args: readonly string[]): Promise<EmbeddedData> {
  const file = join(folderWith({}), 'plan.html');
  const { stderr } = await runInMemory(['plan', ...args, '--output', file]);
  const [, json] =
    /<script type="application\/json" id="profile">(.*?)<\/script>/s.exec(readFileSync(file, 'utf8')) ?? [];
  if (json === undefined) throw new Error(`the page has no profile: ${stderr}`);
  return parseEmbeddedData(json);
}
