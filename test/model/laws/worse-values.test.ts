// Along the values of a native setting, with zero and "unlimited", a worse one never gets a better verdict.
import { expect, test } from 'vitest';
import type { Plan } from '../../../src/index.ts';
import { findFamily, findSettingNames, listSystems } from '../../../src/systems/index.ts';
import { libraries } from '../../../src/systems/libraries.ts';
import { listOptions } from '../../../src/systems/options.ts';
import type { Setting } from '../../../src/systems/setting.ts';
import { settingsKinds } from '../../../src/systems/settings-registry.ts';
import { sampleCases } from '../../sample-cases.ts';
import { listProblems } from '../soundness/matrix.ts';
import { type Ladder, ladders, type Rung } from './ladders.ts';
import { planFlags, tryPlan } from './readers.ts';

const systems = listSystems();

const verdicts = ['tick', 'warning', 'failure', 'rejected'] as const;
type Verdict = (typeof verdicts)[number];

function judge(planned: Plan | undefined): Verdict {
  if (planned === undefined) return 'rejected';
  const levels = new Set(listProblems(planned).map(({ level }) => level));
  return levels.has('failure') ? 'failure' : levels.size > 0 ? 'warning' : 'tick';
}

/** The values that are out of order, as `owner setting=value: harm`, with the verdict that they must have instead. */
const exceptions: readonly (readonly [RegExp, Verdict, string])[] = [
  [
    /(?:deliver[\w-]*=-1|max_?deliver=0): it gives up/i,
    'warning',
    'No limit loses no message, but has a warning of its own, because a poison message repeats for ever.',
  ],
  [
    / idle_in_transaction_session_timeout=0:/,
    'warning',
    'No limit has its own warning: a stuck handler keeps its lock.',
  ],
  [/ attempts=0: deliveries outlast/, 'warning', 'A single delivery has its own warning.'],
  [
    /(?:deliver[\w-]*=-1|max_?deliver=0): deliveries outlast/i,
    'warning',
    'Without a limit or a retention there is no last delivery to compare. It is the default of several brokers.',
  ],
  [
    / max_age=0: retries outlast/,
    'tick',
    'It is the default of JetStream. The end of the redeliveries is then unknown, which is an open condition.',
  ],
  [
    / ackTimeoutMillis=0: a redelivery outlasts/,
    'tick',
    'Without a timeout, Pulsar redelivers when the connection closes, and no later.',
  ],
  [
    /(?:rabbitmq|masstransit).*prefetch(?:_?count)?=0: its last message/i,
    'warning',
    'An unbounded buffer holds the backlog, whose size is unknown. A stated size shows that messages time out.',
  ],
  [
    / functionTimeout=-1: a run outlasts/,
    'tick',
    'A timeout stands in for the longest run. Without one, that time is unknown, which is an open condition.',
  ],
  [/=-00:00:00\.001:/, 'rejected', 'Timeout.InfiniteTimeSpan is no duration that an input can hold.'],
  [
    / (?:QueryDelay|QueryMessageLimit|RunDeduplicationDataCleanupEvery|max_slot_wal_keep_size)=0(?:\.00:00:00)?:/,
    'rejected',
    'A cleanup without a pause or without rows, or a slot without a log, is nothing to plan with.',
  ],
];

const findException = ({ owner, setting, harm }: Ladder, { text }: Rung) =>
  exceptions.find(([pattern]) => pattern.test(`${owner} ${setting}=${text}: ${harm}`));

// same-facts.test.ts shows that a file has the same verdicts.
const climb = (ladder: Ladder) =>
  Promise.all(
    ladder.rungs.map(async (rung) => {
      const planned = await tryPlan(planFlags(ladder.reader, { [ladder.setting]: rung.text }, ladder.service));
      return {
        ...rung,
        verdict: judge(planned),
        design: planned?.selected.key,
        expected: findException(ladder, rung)?.[1],
      };
    }),
  );

test.each(sampleCases(ladders, 7))('$setting of $owner, if $harm', async (ladder) => {
  const rungs = await climb(ladder);
  expect(
    rungs.filter(({ verdict, expected }) => (expected === undefined ? verdict === 'rejected' : verdict !== expected)),
  ).toEqual([]);
  const usual = rungs.filter(({ expected }) => expected === undefined);
  const inversions = usual.flatMap((better) =>
    usual
      // The planner may answer a worse value with another design, which that value does not harm.
      .filter(({ badness, design }) => badness >= better.badness && design === better.design)
      .filter(({ verdict }) => verdicts.indexOf(verdict) < verdicts.indexOf(better.verdict))
      .map(({ text, verdict }) => `${text} has a ${verdict}, but ${better.text} has a ${better.verdict}`),
  );
  expect(inversions).toEqual([]);
});

test.each([...new Set(ladders.filter(({ isQuiet }) => !isQuiet).map(({ harm }) => harm))])(
  'the verdict of some setting changes if %s',
  async (harm) => {
    let isReached = false;
    for (const ladder of ladders.filter((each) => each.harm === harm)) {
      const usual = (await climb(ladder)).filter(({ expected }) => expected === undefined);
      isReached = new Set(usual.map(({ verdict }) => verdict)).size > 1;
      if (isReached) break;
    }
    expect(isReached).toBe(true);
  },
);

test('every exception concerns some value', () => {
  const used = new Set(ladders.flatMap((ladder) => ladder.rungs.map((rung) => findException(ladder, rung))));
  expect(exceptions.filter((each) => !used.has(each))).toEqual([]);
});

/** The other settings with a number, as `owner name`, and why they have no ladder. */
const untried: readonly (readonly [RegExp, string])[] = [
  [
    /^kafka-broker (?:log\.retention\.bytes|num\.partitions)|^kafka-connector /,
    'It sets no input, and leaves one open.',
  ],
  [/max-?concurrency|x-delayed-retry-max|task_soft_time_limit/i, 'It only modifies another setting.'],
  [/^kafka-\w+ (?:log\.)?(?:segment|roll)\./, 'It moves only a chosen window, and never the verdict on a stated one.'],
  [/^eventbridge-archive /, 'It counts only beside a rule and a queue, as test/tools/settings has them.'],
  [/^service-bus-topic /, 'It has the settings of service-bus-entity.'],
  [/^flink-kafka-sink /, 'Its producer has the settings of kafka-producer.'],
  [/^cap /, 'It concerns the cleanup of an outbox, which removes only published rows.'],
];

const isAmount = ({ measure }: Setting) => !['word', 'words', 'switch'].includes(measure);

const isTried = (names: readonly string[], isOwner: (owner: string) => boolean) =>
  ladders.some(({ owner, setting }) => names.includes(setting) && isOwner(owner));

test('every numeric setting has a series of test values, or a reason to have none', () => {
  const ofFiles = settingsKinds.flatMap(({ id, settings }) =>
    settings
      .filter((setting) => isAmount(setting) && !isTried(setting.names, (owner) => owner.split(' ')[0] === id))
      .map(({ names }) => `${id} ${names[0]}`),
  );
  const ofSystems = systems.flatMap(({ id, roles }) => {
    // Advice describes some settings in words, which nobody can type.
    const advised = roles
      .flatMap((role) => Object.values(findSettingNames(id, role)))
      .filter(({ name, values }) => values === undefined && !/ |^ReportBatchItemFailures$/.test(name));
    const isOwner = (owner: string) =>
      owner.split(/[ =]/).some((word) => word === id || findFamily(word) === findFamily(id));
    return [
      ...advised.map(({ name }) => [name]),
      ...listOptions(id)
        .filter(isAmount)
        .map(({ names }) => names),
    ]
      .filter((names) => !isTried(names, isOwner))
      .map(([name]) => `${id} ${name}`);
  });
  const ofLibraries = libraries.flatMap(({ id, settings = {} }) =>
    Object.entries(settings)
      .filter(([path]) => !/^practices\.key$|^outbox\.mark$/.test(path))
      .filter(([, { name }]) => !isTried([name], (owner) => owner.endsWith(`library=${id}`)))
      .map(([, { name }]) => `${id} ${name}`),
  );
  expect(
    [...ofFiles, ...ofSystems, ...ofLibraries].filter((name) => !untried.some(([pattern]) => pattern.test(name))),
  ).toEqual([]);
});
