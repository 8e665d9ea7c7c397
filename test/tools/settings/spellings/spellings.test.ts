import { describe, expect, test } from 'vitest';
import { printable } from '../read-files.ts';
import { readSettings } from '../read-settings.ts';
import { cloudSpellings } from './cloud.ts';
import { kafkaSpellings } from './kafka.ts';
import { otherSpellings } from './others.ts';
import { springSpellings } from './spring.ts';

const all = [...kafkaSpellings, ...springSpellings, ...cloudSpellings, ...otherSpellings];

describe.each(all)('$name', ({ files, values, questions = [], dead = [], findings = [], secrets = [] }) => {
  const read = () =>
    readSettings(Object.entries(files).map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text) })));

  test('gives exactly the expected values, open questions and findings', async () => {
    const reading = await read();
    expect(reading.faults).toEqual([]);
    expect(Object.fromEntries(reading.values.map(({ input, value, place }) => [input, [value, place.line]]))).toEqual(
      values,
    );
    const positions = (list: readonly { setting: string; place: { line: number } }[]) =>
      list.map(({ setting, place }) => [setting, place.line]);
    expect({
      questions: positions(reading.questions),
      dead: positions(reading.dead),
      conflicts: reading.conflicts,
    }).toEqual({
      questions,
      dead,
      conflicts: [],
    });
    const found = reading.findings.map(({ rule, line }) => `${rule} ${line}`).toSorted();
    expect(found).toEqual(findings.map(([rule, line]) => `${rule} ${line}`).toSorted());
    for (const secret of secrets) expect(printable(reading)).not.toContain(secret);
  });
});
