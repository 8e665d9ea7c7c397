import { expect, onTestFinished, test, vi } from 'vitest';
import { type CommandEntry, commands } from '../../../src/cli/commands/index.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const loaded = await Promise.all(
  Object.entries<CommandEntry>(commands).map(async ([name, { load }]) => ({ name, command: await load() })),
);

const options = loaded.flatMap(({ name, command }) =>
  Object.entries({ ...command.flags, ...command.positionals })
    .filter(([, { choices }]) => choices !== undefined)
    .map(([option, { choices = [] }]) => ({ name, command, option, choices })),
);

test.each(options)('$name takes each value of $option in capitals', async ({ name, command, option, choices }) => {
  const run = vi.spyOn(command, 'run').mockReturnValue(0);
  onTestFinished(() => run.mockRestore());
  const flag = command.flags[option];
  const meanings = [
    ...choices.map((choice) => [String(choice), choice] as const),
    ...Object.entries(flag?.synonyms ?? {}),
  ];
  for (const [word, choice] of meanings) {
    const argument = `${flag === undefined ? '' : `--${option}=`}${word.toUpperCase()}`;
    const { code, stderr } = await runInMemory([name, argument, ...(option === 'vacuum' ? ['--churn=1'] : [])]);
    expect(code, stderr).toBe(0);
    expect(run.mock.lastCall?.[0][option]).toEqual(flag?.isJoined ? [choice] : choice);
  }
});

const service = '--source sqs --database postgres --throughput 5/s';

test.each([
  `plan ${service} --cost <aws> --key-type <uuid> --set practices.progress=<after-effect>`,
  'plan --preset <small-webhooks> --output <json>=-',
  'check preset:small-webhooks --budgets budgets.yaml --output <csv>=-',
  'presets <show> <telemetry>',
  'rules <window.not-covered>',
  'explain <window.not-covered>',
  'systems <show> <kafka>',
  `sweep ${service} --vary window=1d,2d --show <size>,<inbox.bytes>`,
])('%s prints the same in capitals', async (line) => {
  const run = (spell: (word: string) => string) => {
    const budgets = `- {expression: size <= 1 B, level: ${spell('warning')}}`;
    const argv = line.replaceAll(/<(.*?)>/g, (_all, word: string) => spell(word));
    return runInMemory(argv.split(' '), { cwd: folderWith({ 'budgets.yaml': budgets }) });
  };
  const [lower, upper] = [await run((word) => word), await run((word) => word.toUpperCase())];
  expect(lower.code, lower.stderr).toBe(0);
  // "Next" repeats the arguments as they were typed.
  const omitNext = (text: string): string => text.replace(/^Next:.*/ms, '');
  expect({ ...upper, stdout: omitNext(upper.stdout) }).toEqual({ ...lower, stdout: omitNext(lower.stdout) });
});

test('drill reads --cause in capitals', async () => {
  // Both causes are read before the number of crashes, whose error ends the run.
  const { stderr } = await runInMemory('drill --preset payments-ledger --cause KILL,Zombie --crashes 0'.split(' '));
  expect(stderr).toMatch(/^--crashes:/);
});

test('the built-in broker and database have any letter case', () => {
  expect(parseBroker('Embedded')).toEqual(parseBroker('embedded'));
  expect(parseStore('PGlite', {})).toEqual(parseStore('pglite', {}));
  expect(parseStore('SQLite:Orders.db', {})).toMatchObject({ kind: 'sqlite', url: 'Orders.db' });
});
