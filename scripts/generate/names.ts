import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { roles, type SystemName, systemTraits } from '../../src/model/inputs.ts';
import { readDataFile } from './data-file.ts';
import { id, inputPath, scalar, text } from './system-schema.ts';

const file = 'src/systems/names.yaml';

const names = v.array(
  v.strictObject({
    words: v.tupleWithRest([id], id),
    name: v.exactOptional(text),
    note: v.exactOptional(v.pipe(text, v.endsWith('.', 'must end with a period'))),
    traits: v.exactOptional(v.array(v.picklist(systemTraits))),
    sets: v.exactOptional(v.record(inputPath, scalar)),
    service: v.exactOptional(id),
    deliversTo: v.exactOptional(v.array(id)),
  }),
);

const question = v.strictObject({ role: v.picklist(roles), part: text, choices: v.array(id) });

export function generateNames(systemIds: readonly string[]): string {
  const group = v.pipe(
    v.strictObject({
      system: v.exactOptional(v.picklist(systemIds, ({ received }) => `unknown system ${received}`)),
      as: v.exactOptional(text),
      question: v.exactOptional(question),
      keys: v.exactOptional(v.picklist(['in-process', 'none'])),
      names,
    }),
    v.check(
      (each) => [each.system, each.question, each.keys].filter(Boolean).length === 1,
      'needs exactly one of system, question and keys',
    ),
  );
  const { parse, content } = readDataFile({ name: file, text: readFileSync(file, 'utf8') });
  const entries = parse(v.array(group), content).flatMap(({ names: members, ...meaning }) =>
    members.map((member): SystemName => ({ ...member, ...meaning })),
  );
  return `import type { SystemName } from '../model/inputs/system.ts';

export const systemNames: readonly SystemName[] = ${JSON.stringify(entries)};`;
}
