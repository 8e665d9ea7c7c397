import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { nameFlagOrKey } from '../../../src/profile/input-names.ts';
import { byEffort } from '../../effort.ts';
import { Dice, drawService } from '../../model/soundness/services.ts';
import { folderWith } from '../folder.ts';
import { splitAsShell } from '../paste.ts';
import { runInMemory } from '../program.ts';
import { sampleCases } from '../../sample-cases.ts';

const files = {
  'my service.yaml': 'workload: {throughput: 20/s}\nsource: {system: sqs}\neffect: {system: mysql}\n',
  'child.yaml': 'extends: kafka-to-postgres\nworkload: {throughput: 20/s}\n',
  'infra/queue.tf': 'resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 90\n}\n',
};

/** What the flag at this index sets, in either of its spellings. */
const nameAt = (args: readonly string[], at: number): string | undefined =>
  args[at] === '--set' ? nameFlagOrKey(args[at + 1]?.split('=')[0] ?? '') : args[at]?.match(/^--.+/)?.[0];

const omit = (args: readonly string[], names: readonly (string | undefined)[]): readonly string[] =>
  args.filter((_, at) => ![at, at - 1].some((each) => names.includes(nameAt(args, each) ?? '')));

/** Does what each summary says, until it gets code or there is no next step. Returns the last output. */
async function follow(args: readonly string[], cwd: string, stepsLeft = 12): Promise<string> {
  const { code, stdout, stderr } = await runInMemory(['plan', ...args], { cwd });
  const last = stdout.split('\n\n').at(-1) ?? '';
  const hint = /-o note\.md writes a design note, and --full has the details\. $/;
  const next =
    /^Next: (dedup-planner .*)\n {2}-o/.exec(last)?.[1] ??
    /^Next: (.+?)\.? $/s.exec(last.replaceAll(/\n */g, ' ').replace(hint, ''))?.[1];
  const trace = `plan ${args.join(' ')}\n${stdout}${stderr}`;
  expect(code, trace).toBeLessThan(2);
  expect(stepsLeft, trace).toBeGreaterThan(0);
  if (next === undefined) return stdout;
  const rule = /list (\S+) under accept/.exec(next)?.[1];
  if (rule !== undefined) {
    const earlier = args.find((arg) => arg.startsWith('accept='))?.replace(/]$/, ', ') ?? 'accept=[';
    return follow(
      [...omit(args, ['accept']), '--set', `${earlier}{rule: ${rule}, reason: handled}]`],
      cwd,
      stepsLeft - 1,
    );
  }
  if (next.startsWith('dedup-planner ')) {
    const command = next.includes('the same arguments')
      ? ['ddl', ...omit(args, next.match(/--[\w-]+/g) ?? [])]
      : splitAsShell(next.replace('dedup-planner ', ''), cwd);
    const printed = await runInMemory(command, { cwd });
    expect(printed.code, trace + printed.stderr).toBe(0);
    expect(printed.stdout, trace).toMatch(/key|offset/i);
    return printed.stdout;
  }
  const [, flags = '', replaces] = / (--.+?)(?:( in place of .+)| for CPU.+)?$/.exec(next) ?? [];
  const added = splitAsShell(flags, cwd);
  // The old flag is named if it is spelled differently.
  const named = [...added, ...(replaces?.split(' ') ?? [])];
  const kept =
    replaces === undefined
      ? args
      : omit(
          args,
          named.map((_, at) => nameAt(named, at)),
        );
  return follow([...kept, ...added], cwd, stepsLeft - 1);
}

function start(line: string): Promise<string> {
  const cwd = folderWith(files);
  return follow(splitAsShell(line, cwd), cwd);
}

const planOnly = [
  '',
  '--fail-on failure',
  "--budget 'traffic.perSecond > 0/s'",
  '--width 60 --color never',
  '--samples 100 --seed 3',
  '--format text',
];

describe('every next step runs as printed', () => {
  test.each(Array.from({ length: byEffort(5, 400) }, (_, index) => 7000 + index))('random service %i', async (seed) => {
    const flags = Object.entries(drawService(seed).given).map(([path, text]) => `--set ${path}=${text}`);
    expect(await start(`${flags.join(' ')} ${new Dice(seed + 2 ** 40).pick(planOnly)}`)).not.toBe('');
  });

  test.each(
    sampleCases(
      readdirSync('presets').filter((name) => name.endsWith('.yaml')),
      4,
    ),
  )('preset %s', async (name) => {
    expect(await start(`--preset ${name.replace('.yaml', '')} --fail-on failure`)).not.toBe('');
  });

  test.each([
    "'my service.yaml' --fail-on warning",
    "'my service.yaml' --cost aws --fail-on warning",
    'child.yaml',
    '--from infra --throughput 5/s',
    '--throughput 5/s',
    '--throughput 5/s --effect none',
    '--throughput 5/s --effect none --database mysql',
    '--throughput 5/s --source sqs --effect email',
    '--throughput 5/s --source sqs --effect call --database postgres',
    '--throughput 1/s --source rabbitmq --database stripe --set source.deliveries=5',
    '--throughput 5/s --source rabbitmq --set consumer.workTime=5ms',
    '--throughput 1/s --source stripe --database postgres --design inbox --window 24h',
    '--throughput 100/day --source github --database postgres --set horizons.outage=1h',
    '--throughput 12000/s --source sqs --database postgres --set provision.existing.vcpus=2 --set provision.existing.utilization=35%',
  ])('%s ends in SQL', async (line) => {
    expect(await start(line)).toContain('CREATE TABLE');
  });

  test.each(['--database sqlserver', '--database dynamodb', '--database postgres --effect insert'])(
    '%s reaches ddl',
    async (flags) => {
      expect(await start(`--source sqs --throughput 5/s ${flags}`)).not.toContain('--full has');
    },
  );
});

test('prices can decide the design, so ddl gets them too', async () => {
  const { stdout } = await runInMemory(['plan', 'my service.yaml', '--cost', 'aws'], { cwd: folderWith(files) });
  expect(stdout).toContain("Next: dedup-planner ddl 'my service.yaml' --cost aws\n");
});

test.each(['--work-time 5ms', '--visibility-timeout=9s', '--set design=inbox', '--window 1h --window 9d'])(
  'the command for ddl does not lose %s',
  async (flags) => {
    const { stdout } = await runInMemory(['plan', '--preset', 'payments-ledger-queue', ...flags.split(' ')]);
    const value = flags.split(/[ =]/).at(-1) ?? '';
    expect(stdout.split('\n\n').at(-1)).toMatch(new RegExp(`ddl (?:with the same arguments|.*${value})`));
  },
);
