// If a configuration file gains an unrelated key, no consumer, framework or requirement disappears.
import { expect, test } from 'vitest';
import { designOf, listSetup } from '../../../src/model/index.ts';
import { type SettingsReading } from '../../../src/tools/settings/index.ts';
import { combine, rotateCases } from '../../sample-cases.ts';
import { caseNames, filesOfCase } from '../../tools/settings/read-files.ts';
import { readSettings } from '../../tools/settings/read-settings.ts';
import { consumers, planWith, readProperties } from './consumers.ts';

/** One line for each consumer, with its client and what that requires. */
async function listConsumers({ variants }: SettingsReading) {
  const plans = await Promise.all(variants.map(({ layer }) => planWith('design=inbox', layer)));
  return plans.map(({ profile, selected }) =>
    [
      profile.systems?.source?.id,
      ...listSetup(profile, designOf(selected))
        .filter(({ role }) => role === 'source')
        .map(({ id }) => id),
    ].join(' '),
  );
}

const unrelated = [
  'debug=true',
  'server.port=8080',
  'app.cache.name=prices',
  'spring.application.name=shop',
  'mail.sasl.username=shop',
];

test.each(
  combine(
    consumers.map(({ declaration }) => declaration),
    unrelated,
  ),
)('%j keeps its consumer beside %s', async (text, key) => {
  expect(await listConsumers(await readProperties(`${text}\n${key}`))).toEqual(
    await listConsumers(await readProperties(text)),
  );
});

const isProperties = ({ name }: { name: string }) => name.endsWith('.properties');

test.each(
  rotateCases(
    combine(
      caseNames.filter((name) => filesOfCase(name).some(isProperties)),
      unrelated,
    ),
  ),
)('the case %s keeps its consumers beside %s', async (name, key) => {
  const files = filesOfCase(name);
  const longer = files.map((file) =>
    isProperties(file) ? { ...file, bytes: Buffer.concat([file.bytes, Buffer.from(`\n\n${key}\n`)]) } : file,
  );
  expect(await listConsumers(await readSettings(longer))).toEqual(await listConsumers(await readSettings(files)));
});

/** An application has one framework. An address alone declares no consumer, and keys without a prefix describe only one. */
const applications = [
  /^Spring(?! with only)|binding|in Spring/,
  /SmallRye|Quarkus/,
  /^librdkafka|on (?:Redis|an unknown)/,
];

const pairs = applications.flatMap((pattern) => {
  const own = consumers.filter(({ name }) => pattern.test(name));
  return combine(own, own)
    .filter(([one, other]) => one.declaration.split('=')[0] !== other.declaration.split('=')[0])
    .flatMap(([one, { declaration, prefix, settings }]) =>
      ['', ...settings.slice(0, 1)].map(
        (setting) => [one.declaration, `${declaration}\n${setting && prefix + setting}`] as const,
      ),
    );
});

test.each(pairs)('%j and %j are two consumers', async (one, other) => {
  const [first = [], second = [], both = []] = await Promise.all(
    [one, other, `${one}\n${other}`].map(async (text) => listConsumers(await readProperties(text))),
  );
  expect(both.toSorted()).toEqual([...first, ...second].toSorted());
});
