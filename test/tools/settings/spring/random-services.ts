import fc from 'fast-check';
import { stringify } from 'yaml';
import { deploy, key, type Service, type Start, variable, writeConfigMap } from './service.ts';

// None of these names is a stage, for which the planner assumes more than Spring would.
const profiles = ['eu', 'us', 'mq', 'shared'];
const parts = ['kafka.yml', 'limits.properties', 'more/tuning.yml'];

/** True in about one of `count` cases. */
const oneIn = (count: number): fc.Arbitrary<boolean> => fc.nat(count - 1).map((number) => number === 0);
const sometimes = <Value>(count: number, value: fc.Arbitrary<Value>): fc.Arbitrary<Value | undefined> =>
  oneIn(count).chain((isSet) => (isSet ? value : fc.constant(undefined)));

const profile = fc.constantFrom(...profiles);
const profileList = fc.shuffledSubarray(profiles, { minLength: 1, maxLength: 3 });
const number = fc.integer({ min: 1, max: 9999 }).map(String);
const ownKey = fc.constantFrom('app.poll-size', 'app.pollSize', 'app.poll_size');
const springKey = fc.constantFrom(key, key, 'spring.kafka.consumer.maxPollRecords', key.replaceAll('-', '_'));
const expression = fc
  .tuple(fc.constantFrom('A', 'A', '!A', 'A & B', 'A | B', 'A,B', '!(A & B)', 'A & !B'), profile, profile)
  .map(([form, first, second]) => form.replace('A', first).replace('B', second));

type Properties = Readonly<Record<string, string | readonly string[] | undefined>>;

const values: fc.Arbitrary<Properties> = fc
  .tuple(
    springKey,
    fc.oneof(
      number,
      number,
      fc.constant(undefined),
      fc.tuple(ownKey, number).map(([name, usual]) => `\${${name}:${usual}}`),
    ),
    ownKey,
    sometimes(3, number),
  )
  .map(([name, value, ownName, ownValue]) => ({ [name]: value, [ownName]: ownValue }));

const importList = fc
  .tuple(
    fc.shuffledSubarray(parts, { minLength: 1, maxLength: 2 }),
    fc.constantFrom('classpath:', 'optional:classpath:/'),
  )
  .map(([paths, prefix]) => paths.map((path) => prefix + path));

const document: fc.Arbitrary<Properties> = fc
  .tuple(values, sometimes(4, importList))
  .map(([own, paths]) => ({ ...own, 'spring.config.import': paths }));

const laterDocument: fc.Arbitrary<Properties> = fc
  .tuple(document, fc.option(expression, { nil: undefined }), sometimes(8, fc.constantFrom('kubernetes', 'heroku')))
  .map(([own, condition, platform]) => ({
    ...own,
    'spring.config.activate.on-profile': condition,
    'spring.config.activate.on-cloud-platform': platform,
  }));

const profileChoice: fc.Arbitrary<Properties> = fc.record({
  'spring.profiles.active': fc.option(profileList, { nil: undefined }),
  'spring.profiles.include': sometimes(4, profileList),
  'spring.profiles.default': sometimes(4, profileList),
  'spring.profiles.group.eu': sometimes(3, profileList),
  'spring.profiles.group.mq': sometimes(4, profileList),
});

function writeFile(name: string, documents: readonly Properties[]): string {
  const all = documents.map((each) =>
    Object.entries(each).flatMap(([path, value]) => (value ? [[path, value] as const] : [])),
  );
  return name.endsWith('.properties')
    ? all.map((entries) => entries.map(([path, value]) => `${path}=${String(value)}\n`).join('')).join('#---\n')
    : all
        .map((entries) => (entries.length === 0 ? 'app.name: a\n' : stringify(Object.fromEntries(entries))))
        .join('---\n');
}

const file = (name: string, first = document): fc.Arbitrary<readonly [string, string]> =>
  fc
    .tuple(first, fc.array(laterDocument, { maxLength: 2 }))
    .map(([own, later]) => [name, writeFile(name, [own, ...later])]);

const resources = 'src/main/resources/';
const folder = fc.constantFrom(resources, resources, resources, `${resources}config/`, 'config/');
const extension = fc.constantFrom('yml', 'yaml', 'properties');
const withProfiles = fc.tuple(document, profileChoice).map(([own, choice]) => ({ ...own, ...choice }));

const standardFile = fc
  .tuple(folder, fc.option(profile, { nil: undefined, freq: 3 }), extension)
  .chain(([path, name, format]) =>
    name === undefined
      ? file(`${path}application.${format}`, withProfiles)
      : file(`${path}application-${name}.${format}`),
  );

const variant = fc
  .tuple(fc.constantFrom(...parts), profile)
  .chain(([path, name]) => file(resources + path.replace('.', `-${name}.`)));

/** A property of a launch, in each of the places that can pass it. */
const assignment = fc.oneof(
  number.map((value) => [key, value] as const),
  profileList.map((list) => ['spring.profiles.active', list.join()] as const),
  profileList.map((list) => ['spring.profiles.active', list.join()] as const),
  profileList.map((list) => ['spring.profiles.include', list.join()] as const),
  fc.tuple(ownKey, number),
);
const toOption = (prefix: string): fc.Arbitrary<string> => assignment.map((pair) => prefix + pair.join('='));

const start: fc.Arbitrary<Start> = fc.record({
  environment: fc
    .record({
      [variable]: sometimes(8, number),
      SPRING_PROFILES_ACTIVE: sometimes(2, profileList.map(String)),
      JAVA_TOOL_OPTIONS: sometimes(4, toOption('-D')),
      JDK_JAVA_OPTIONS: sometimes(6, toOption('-D')),
      JAVA_OPTS: sometimes(12, toOption('-D')),
      APP_POLL_SIZE: sometimes(12, number),
      SPRING_APPLICATION_JSON: sometimes(
        4,
        assignment.map((pair) => JSON.stringify(Object.fromEntries([pair]))),
      ),
    })
    .map((all) => Object.fromEntries(Object.entries(all).flatMap(([name, value]) => (value ? [[name, value]] : [])))),
  options: fc.array(toOption('-D'), { maxLength: 1 }),
  arguments: fc.array(toOption('--'), { maxLength: 1 }),
});

const service = fc.record({
  main: extension.chain((format) => file(`${resources}application.${format}`, withProfiles)),
  others: fc.array(standardFile, { maxLength: 6 }),
  imported: fc.tuple(...parts.map((path) => file(resources + path))),
  variants: fc.array(variant, { maxLength: 3 }),
  tool: fc.constantFrom(undefined, 'Kubernetes' as const, 'Compose' as const),
  start,
  configMap: sometimes(4, file('application.yml', withProfiles)),
});

export const generateServices = (seed: number, count: number): readonly Service[] =>
  fc.sample(service, { seed, numRuns: count, unbiased: true }).map((each, index) => {
    const entries = [each.main, ...each.others];
    const own = new Map(entries);
    // A file that nothing imports would make most services unread.
    for (let size = 0; size < own.size;) {
      size = own.size;
      const paths = parts.filter((path) => [...own.values()].some((text) => text.includes(path)));
      for (const [name, text] of [...each.imported, ...each.variants])
        if (paths.some((path) => name.startsWith(resources + path.replace(/\..*/, '')))) own.set(name, text);
    }
    const files = Object.fromEntries(own);
    const name = `service ${index} of seed ${seed}`;
    if (each.tool === undefined) return { name, files, isRare: true };
    if (each.tool === 'Compose' || each.configMap === undefined || entries.some(([path]) => path.startsWith('config/')))
      return { name, ...deploy(each.tool, files, each.start), isRare: true };
    const mounted = Object.fromEntries([each.configMap]);
    const withMap = { ...files, 'k8s/map.yaml': writeConfigMap(mounted) };
    return { name, ...deploy(each.tool, withMap, { ...each.start, mounted }), isRare: true };
  });
