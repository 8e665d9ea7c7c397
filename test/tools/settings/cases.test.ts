import { describe, expect, test } from 'vitest';
import { caseNames, expectedOfCase, filesOfCase, printable } from './read-files.ts';
import { readSettings } from './read-settings.ts';

const isAt = (one: { file: string; line: number }, other: { file: string; line: number } | undefined): boolean =>
  one.file === other?.file && one.line === other.line;

describe.each(caseNames)('%s', (name) => {
  const expected = expectedOfCase(name);
  const read = () => readSettings(filesOfCase(name));

  test('reports every value with its setting, its line and the place of its definition', async () => {
    const values = (await read()).values.map(({ input, value, setting, place, from, isDefault }) => ({
      input,
      value,
      setting,
      ...place,
      ...(from && { from }),
      ...(isDefault && { default: true }),
    }));
    expect(values).toEqual(expect.arrayContaining([...expected.values]));
    const expectedInputs = new Set(expected.values.map(({ input }) => input));
    const ofThose = values.filter(({ input }) => expectedInputs.has(input));
    expect(ofThose).toHaveLength(expected.values.length);
  });

  test('reports exactly the expected open questions', async () => {
    const questions = (await read()).questions.map(({ setting, place, input }) => ({ setting, ...place, input }));
    expect(questions).toEqual(
      expected.questions.map(({ setting, file, line, input }) => ({ setting, file, line, input })),
    );
  });

  test('lists the settings without effect, with the reason for each', async () => {
    const dead = (await read()).dead.map(({ setting, place, because }) => ({ setting, ...place, because }));
    expect(dead).toEqual(expected.dead.map(({ setting, file, line, because }) => ({ setting, file, line, because })));
    expect((await read()).conflicts).toEqual(expected.conflicts);
  });

  test('reports exactly the expected findings, each at its line', async () => {
    const { findings } = await read();
    for (const each of expected.findings) {
      const found = findings.filter((finding) => isAt(finding, each) || isAt(finding, each.with));
      expect(
        found.map(({ rule }) => rule),
        each.rule,
      ).toHaveLength(1);
    }
    expect(findings).toHaveLength(expected.findings.length);
  });

  if (expected.secrets.length > 0)
    test('never outputs a secret', async () => {
      const text = printable(await read());
      for (const secret of expected.secrets) expect(text).not.toContain(secret);
    });
});
