import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { type CheckDocument, checkSchema } from '../../../src/documents/check.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

export type Files = Readonly<Record<string, string>>;

export const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

export interface Review {
  readonly code: number;
  /** What the Action would post: nothing if no plan differs. It has no Markdown escapes and no folded part. */
  readonly comment: string;
  readonly fixes: readonly string[];
  readonly regressions: readonly string[];
  readonly json: CheckDocument;
}

/** Checks `services` in one revision of a repository against another one. */
export async function review(base: Files, head: Files, ...flags: readonly string[]): Promise<Review> {
  const cwd = folderWith({ ...below('.base', base), ...head });
  const args = ['check', 'services', '--baseline=.base', '--format=json', '--output=markdown=comment.md', ...flags];
  const { code, stdout, stderr } = await runInMemory(args, { cwd });
  if (stdout === '') throw new Error(stderr);
  const json = v.parse(checkSchema, JSON.parse(stdout));
  const [shown = ''] = readFileSync(join(cwd, 'comment.md'), 'utf8').split('<details>');
  const comment = json.differs === true ? shown.replaceAll(/[\\`]|\*\*/g, '') : '';
  const rules = json.profiles.flatMap(({ findings }) => findings.map(({ rule }) => rule));
  return {
    code,
    comment,
    fixes: comment.match(/Fix: .*/g) ?? [],
    regressions: [...new Set(rules.filter((rule) => rule.startsWith('baseline.')))],
    json,
  };
}

/** The repository with one text replaced in one file. */
export function edit(files: Files, name: string, from: string, to: string): Files {
  const text = files[name];
  if (text?.includes(from) !== true) throw new Error(`${name} does not contain ${from}`);
  return { ...files, [name]: text.replace(from, () => to) };
}

export const without = (files: Files, name: string): Files =>
  Object.fromEntries(Object.entries(files).filter(([each]) => each !== name));
