import { readProjectFile } from '../action/definitions.ts';

const [, section = ''] = /## Many services\n(.*?)\n## /s.exec(readProjectFile('docs/ci.md')) ?? [];

/** The repository of the manual's example. */
export const manyServices: Readonly<Record<string, string>> = Object.fromEntries(
  [...section.matchAll(/```\w+\n# (\S+)\n(.*?)```/gs)].map(([, name = '', text = '']) => [name, text]),
);

export const [, shownCommand = '', shownOutput = ''] = /\$ dedup-planner (.*?)\n(.*?)```/s.exec(section) ?? [];

export function editFile(name: string, from: string, to: string): Record<string, string> {
  const text = manyServices[name];
  if (text?.includes(from) !== true) throw new Error(`${name} does not contain ${from}`);
  return { [name]: text.replace(from, to) };
}

/** The dead letters of shipping are kept for 14 d, which is twice its window. */
export const changedQueue = editFile('infra/queues.tf', '432000', '1209600');
