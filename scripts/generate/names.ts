import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { roles, type SystemName, systemTraits } from '../../src/model/inputs/system.ts';
import { listFacts } from '../../src/systems/system.ts';
import { readDataFile } from './data-file.ts';
import {
  defineDefaultsSchema,
  defineFactsSchema,
  defineRequirementSchema,
  id,
  inputPath,
  listFactIds,
  scalar,
  type ModelChecks,
  type Sources,
  text,
} from './system-schema.ts';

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
    // These are checked in a second step, because a default or a requirement cites a fact.
    defaults: v.exactOptional(v.unknown()),
    requires: v.exactOptional(v.unknown()),
    facts: v.exactOptional(v.unknown()),
  }),
);

const question = v.strictObject({ role: v.picklist(roles), part: text, choices: v.array(id) });

export function generateNames(systemIds: readonly string[], sources: Sources, model?: ModelChecks): string {
  // RocksDB has a size model but no record, because it can only be a dedup store.
  const meanings = [...systemIds, 'rocksdb'];
  const group = v.pipe(
    v.strictObject({
      system: v.exactOptional(v.picklist(meanings, ({ received }) => `unknown system ${received}`)),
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
  const factsSchema = defineFactsSchema(sources);
  const entries = parse(v.array(group), content).flatMap(({ names: members, ...meaning }, at) =>
    members.map(({ defaults, requires, facts, ...member }, index): SystemName => {
      if ([defaults, requires, facts].every((each) => each === undefined)) return { ...member, ...meaning };
      const path = [at, 'names', index];
      const groups = parse(factsSchema, facts ?? [], [...path, 'facts']);
      const ids = listFactIds(groups);
      return {
        ...member,
        ...meaning,
        ...(defaults !== undefined && {
          defaults: parse(defineDefaultsSchema(ids, model), defaults, [...path, 'defaults']),
        }),
        ...(requires !== undefined && {
          requires: parse(v.array(defineRequirementSchema(ids, model)), requires, [...path, 'requires']),
        }),
        facts: listFacts(groups),
      };
    }),
  );
  return `import type { SystemName } from '../model/inputs/system.ts';

export const systemNames: readonly SystemName[] = ${JSON.stringify(entries)};`;
}
