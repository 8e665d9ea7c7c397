import type { Files } from '../write-files.ts';
import {
  deploy,
  inResources,
  key,
  listVariables,
  onKubernetes,
  type Service,
  type Start,
  variable,
  writeCompose,
  writeConfigMap,
  writeDeployment,
} from './service.ts';

export interface Example extends Service {
  /** What Spring Boot binds. The integration test checks it. */
  readonly value: number | undefined;
  /** The JVM decides the result, so the example needs a process of its own. */
  readonly needsProcess?: boolean;
}

/** A line that is valid both in YAML and in a properties file. */
const set = (value: number | string): string => `${key}: ${value}\n`;
const json = (value: number | null): string => JSON.stringify({ [key]: value?.toString() ?? null });
const imports = (paths: string): string => `spring.config.import: ${paths}\n`;
const active = (profiles: string): string => `spring.profiles.active: ${profiles}\n`;
const onProfile = (expression: string, value: number): string =>
  `---\nspring.config.activate.on-profile: ${expression}\n${set(value)}`;
const onPlatform = (platform: string, value: number): string =>
  `---\nspring.config.activate.on-cloud-platform: ${platform}\n${set(value)}`;

/** A service whose `application.yml` has the text. */
const packaged = (name: string, value: number | undefined, text: string, others: Files = {}): Example => ({
  name,
  value,
  files: inResources({ 'application.yml': text, ...others }),
});

const rare = (example: Example): Example => ({ ...example, isRare: true });

const profiles = {
  'application-prod.yml': set(2),
  'application-eu.yml': set(3),
  'application-shared.yml': set(4),
};
const base = inResources({ 'application.yml': set(1), ...profiles });
const plain = inResources({ 'application.yml': set(1) });
const parts = { 'shared.yml': set(5), 'kafka.yml': set(6) };

const ofProfiles: readonly Example[] = [
  packaged('the last active profile', 3, active('prod,eu') + set(1), profiles),
  packaged('the last active profile of a list', 2, active('[eu, prod]') + set(1), profiles),
  packaged('the last indexed profile', 3, set(1), {
    ...profiles,
    'application.properties': 'spring.profiles.active[0]=prod\nspring.profiles.active[1]=eu',
  }),
  packaged('a member over its group', 3, `${active('prod')}spring.profiles.group.prod: eu`, profiles),
  packaged('a member of a nested group', 4, `${active('a')}spring.profiles.group: {a: [b], b: [eu, shared]}`, profiles),
  packaged('an active profile over an included one', 2, `${active('prod')}spring.profiles.include: shared`, profiles),
  packaged('the default profile', 3, `${set(1)}spring.profiles.default: eu`, profiles),
  packaged('no default profile with an active one', 1, `${set(1) + active('us')}spring.profiles.default: eu`, profiles),
  packaged(
    'the last document, whatever the order of profiles',
    8,
    active('a,b') + onProfile('b', 7) + onProfile('a', 8),
  ),
  packaged('a later plain document over that of a profile', 8, `${active('a') + onProfile('a', 7)}---\n${set(8)}`),
  packaged('a profile file over a document', 3, active('eu') + onProfile('eu', 7), profiles),
  packaged('an expression', 7, active('a,b') + onProfile('"a & !(c | d)"', 7) + onProfile('"!b"', 8)),
  packaged('a list of expressions', 7, active('a') + set(1) + onProfile('[c, a]', 7)),
  packaged('a document of a properties file', 7, '', {
    'application.properties': `${active('a') + set(1)}#${onProfile('a', 7)}#${onProfile('b', 8)}`,
  }),
  rare(packaged('a negated profile that may be active', 7, set(1) + onProfile('"!eu"', 7) + onProfile('eu & us', 1))),
  rare(packaged('an unknown cloud platform', 1, set(1) + onPlatform('heroku', 7))),
  packaged('a stated cloud platform', 7, `spring.main.cloud-platform: heroku\n${set(1) + onPlatform('heroku', 7)}`),
];

const ofFiles: readonly Example[] = [
  packaged('config/ over its parent', 7, '', { 'application.properties': set(1), 'config/application.yml': set(7) }),
  packaged('properties over YAML', 7, set(1), { 'application.properties': set(7) }),
  packaged('.yml over .yaml', 1, set(1), { 'application.yaml': set(7) }),
  packaged('a profile file over config/', 3, active('eu'), { ...profiles, 'config/application.yml': set(7) }),
  {
    name: 'a plain file outside the jar over a packaged profile',
    value: 7,
    files: { ...inResources({ 'application.yml': active('eu'), ...profiles }), 'config/application.yml': set(7) },
  },
  packaged('an import over its importer', 6, imports('kafka.yml') + set(1), { 'kafka.yml': set(6) }),
  packaged('the last import', 6, imports('shared.yml,kafka.yml') + set(1), parts),
  packaged('the last import of a list', 5, imports('["classpath:kafka.yml", "optional:classpath:/shared.yml"]'), parts),
  packaged('an import of an import', 6, imports('a/b.yml'), {
    'a/b.yml': imports('c.yml') + set(5),
    'a/c.yml': set(6),
  }),
  packaged('imports in a circle', 6, imports('a.yml'), {
    'a.yml': imports('b.yml') + set(5),
    'b.yml': imports('a.yml') + set(6),
  }),
  packaged('a profile file over an import', 3, imports('kafka.yml') + active('eu'), {
    'kafka.yml': set(6),
    ...profiles,
  }),
  packaged('the variant of an import over a profile file', 7, imports('kafka.yml') + active('eu'), {
    ...profiles,
    'kafka.yml': set(6),
    'kafka-eu.yml': set(7),
  }),
  packaged('no import of an inactive profile', 1, active('us') + set(1), {
    'application-eu.yml': imports('kafka.yml'),
    'kafka.yml': set(6),
  }),
  packaged('an absent optional import', 1, imports('optional:classpath:kafka.yml') + set(1)),
  {
    name: 'an import from the working directory',
    value: 7,
    files: { ...inResources({ 'application.yml': imports('file:./etc/a.yml') + set(1) }), 'etc/a.yml': set(7) },
  },
  {
    ...rare(packaged('an import that the deployment adds', 7, imports('optional:file:./etc/a.yml') + set(1))),
    start: { mounted: { 'etc/a.yml': set(7) } },
  },
  {
    ...rare(packaged('a configuration tree', 7, imports('optional:configtree:./etc/') + set(1))),
    start: { mounted: { [`etc/${key}`]: '7' } },
  },
  rare(
    packaged(
      'a file that two imports may load',
      7,
      `${active('eu') + imports('kafka.yml')}---\n${imports('shared.yml')}spring.config.activate.on-cloud-platform: heroku`,
      {
        'application-eu.yml': set(3),
        'shared.yml': imports('kafka.yml'),
        'kafka.yml': set(6),
        'kafka-eu.yml': set(7),
      },
    ),
  ),
  rare(packaged('a file that nothing imports', 1, set(1), { 'kafka.yml': set(6) })),
  packaged('an empty value over a number', undefined, active('eu') + set(1), { 'application-eu.yml': set('') }),
  packaged('camel case over kebab case', 7, active('eu') + set(1), {
    'application-eu.yml': 'spring.kafka.consumer.maxPollRecords: 7',
  }),
  packaged('dots in place of dashes', 1, `${set(1)}spring.kafka.consumer.max.poll.records: 7`),
];

const ofPlaceholders: readonly Example[] = [
  packaged('a placeholder in camel case', 7, `${set('${app.pollSize:1}')}app.pollSize: 7`),
  packaged('a placeholder with underscores', 7, `${set('${app.poll_size:1}')}app.poll_size: 7`),
  packaged('a placeholder in kebab case for any spelling', 7, `${set('${app.poll-size:1}')}app.pollSize: 7`),
  packaged('a placeholder in camel case for no other spelling', 1, `${set('${app.pollSize:1}')}app.poll-size: 7`),
  packaged('a placeholder with an empty value', undefined, `${set('${app.size:1}')}app.size:`),
  packaged('a placeholder from an import without Spring keys', 7, imports('etc/a.yml') + set('${app.size:1}'), {
    'etc/a.yml': 'app.size: 7',
  }),
  packaged('a placeholder from a profile without Spring keys', 7, `${active('eu') + set('${app.size}')}app.size: 1`, {
    'config/application-eu.properties': 'app.size=7',
  }),
];

const platforms = inResources({ 'application.yml': set(1) + onPlatform('kubernetes', 7) + onPlatform('heroku', 8) });
const withPlaceholders = inResources({
  'application.yml': `${active('${PROFILE:prod}')}app.size: 1`,
  'application-prod.yml': set('${app.size}'),
  'application-eu.yml': set(3),
});
const lowest = { [variable]: '5' };
const withOptions = { ...lowest, JAVA_TOOL_OPTIONS: `-Xss1m -D${key}=6` };
const withJson = { ...withOptions, SPRING_APPLICATION_JSON: json(7) };
const nestedJson = JSON.stringify({ spring: { kafka: { consumer: { maxPollRecords: '7' } } } }, undefined, 2);

const starts: readonly (readonly [name: string, value: number, files: Files, start: Start])[] = [
  ['a variable', 5, base, { environment: lowest }],
  ['a variable without dashes', 5, plain, { environment: { SPRING_KAFKA_CONSUMER_MAXPOLLRECORDS: '5' } }],
  ['a variable with dots', 5, plain, { environment: { [key]: '5' } }],
  ['JAVA_TOOL_OPTIONS over a variable', 6, plain, { environment: withOptions }],
  ['JSON over JAVA_TOOL_OPTIONS', 7, plain, { environment: withJson }],
  ['nested JSON over a variable', 7, plain, { environment: { ...lowest, SPRING_APPLICATION_JSON: nestedJson } }],
  ['a null in JSON', 5, plain, { environment: { ...lowest, SPRING_APPLICATION_JSON: json(null) } }],
  ['an argument over JSON', 8, plain, { environment: withJson, arguments: [`--${key}=8`] }],
  ['an argument without packaged files', 8, {}, { environment: lowest, arguments: [`--${key}=8`] }],
  ['a system property after the jar', 1, plain, { options: [], arguments: [`-D${key}=8`] }],
  ['profiles in a variable', 3, base, { environment: { SPRING_PROFILES_ACTIVE: 'prod,eu' } }],
  ['a profile without a file', 1, base, { environment: { SPRING_PROFILES_ACTIVE: 'us' } }],
  [
    'profiles in an argument over a variable',
    4,
    base,
    { environment: { SPRING_PROFILES_ACTIVE: 'eu' }, arguments: ['--spring.profiles.active=shared'] },
  ],
  [
    'profiles in repeated arguments',
    3,
    base,
    { arguments: ['--spring.profiles.active=eu', '--spring.profiles.active=us'] },
  ],
  ['profiles in JSON', 3, base, { environment: { SPRING_APPLICATION_JSON: '{"spring.profiles.active":"eu"}' } }],
  [
    'an included profile',
    4,
    base,
    { environment: { SPRING_PROFILES_ACTIVE: 'us', SPRING_PROFILES_INCLUDE: 'shared' } },
  ],
  [
    'the profiles that several sources include',
    3,
    base,
    {
      environment: { SPRING_PROFILES_ACTIVE: 'us', SPRING_PROFILES_INCLUDE: 'eu' },
      arguments: ['--spring.profiles.include=shared'],
    },
  ],
  [
    'the spelling that a placeholder names',
    7,
    inResources({ 'application.yml': `${set('${app.pollSize}')}app.pollSize: 1` }),
    { options: ['-Dapp.pollSize=7'], arguments: ['--app.poll-size=8'] },
  ],
  ['a profile through a placeholder', 3, withPlaceholders, { environment: { PROFILE: 'eu' } }],
  ['an argument for a placeholder', 8, withPlaceholders, { arguments: ['--app.size=8'] }],
];

const rareStarts: typeof starts = [
  ['JAVA_OPTS', 1, plain, { environment: { JAVA_OPTS: `-D${key}=6` } }],
  [
    'a profile in JAVA_OPTS',
    1,
    { ...plain, ...inResources({ 'application-eu.yml': set(3) }) },
    { environment: { JAVA_OPTS: '-Dspring.profiles.active=eu' } },
  ],
  ['a system property for an unknown entry point', 1, plain, { arguments: [`-D${key}=8`] }],
  ['a variable for a placeholder', 8, withPlaceholders, { environment: { APP_SIZE: '8' } }],
  ['another name', 7, plain, { environment: { SPRING_CONFIG_NAME: 'a' }, mounted: { 'a.yml': set(7) } }],
  [
    'another location',
    7,
    plain,
    { arguments: ['--spring.config.additional-location=file:etc/'], mounted: { 'etc/application.yml': set(7) } },
  ],
];

const jvmStarts: typeof starts = [
  [
    'JDK_JAVA_OPTIONS over JAVA_TOOL_OPTIONS',
    7,
    plain,
    { environment: { JDK_JAVA_OPTIONS: `-D${key}=7`, ...withOptions } },
  ],
  [
    'the command line over JDK_JAVA_OPTIONS',
    8,
    plain,
    { environment: { JDK_JAVA_OPTIONS: `-D${key}=7` }, options: [`-D${key}=8`] },
  ],
  [
    '_JAVA_OPTIONS over the command line',
    7,
    plain,
    { environment: { _JAVA_OPTIONS: `-D${key}=7` }, options: [`-D${key}=8`] },
  ],
  ['quotes in JAVA_TOOL_OPTIONS', 6, plain, { environment: { JAVA_TOOL_OPTIONS: `-D${key}="6" -Da='b -D${key}=7'` } }],
];

const inContainers = (all: typeof starts, tools: readonly ('Kubernetes' | 'Compose')[]): readonly Example[] =>
  all.flatMap(([name, value, files, start]) =>
    tools.map((tool) => ({ name: `${name}, in ${tool}`, value, ...deploy(tool, files, start) })),
  );

const mounted = { 'application.yml': set(7) };
const profileVariable = { SPRING_PROFILES_ACTIVE: 'eu' };

const ofManifests: readonly Example[] = [
  {
    name: 'the platform of a Deployment',
    value: 7,
    ...deploy('Kubernetes', platforms, { environment: profileVariable }),
  },
  { name: 'the platform of Compose', value: 1, ...deploy('Compose', platforms, { environment: profileVariable }) },
  {
    name: 'a ConfigMap over a packaged profile',
    value: 7,
    files: { ...base, 'k8s/map.yaml': writeConfigMap(mounted) },
    start: { environment: { SPRING_PROFILES_ACTIVE: 'prod' }, mounted },
  },
  {
    name: 'a variable over a ConfigMap',
    value: 5,
    ...deploy('Kubernetes', { ...plain, 'k8s/map.yaml': writeConfigMap(mounted) }, { environment: lowest, mounted }),
  },
  {
    name: 'a packaged profile that a ConfigMap activates',
    value: 3,
    files: { ...base, 'k8s/map.yaml': writeConfigMap({ 'application.properties': 'spring.profiles.active=eu' }) },
    start: { mounted: { 'application.properties': 'spring.profiles.active=eu' } },
  },
  {
    name: 'env over envFrom',
    value: 5,
    files: {
      ...plain,
      'k8s/map.yaml': writeConfigMap({ [variable]: '9' }),
      'k8s/app.yaml': writeDeployment({ envFrom: [{ configMapRef: { name: 'orders' } }], env: listVariables(lowest) }),
    },
    start: onKubernetes({ environment: lowest }),
  },
  {
    name: 'a reference in an argument',
    value: 3,
    files: {
      ...base,
      'k8s/app.yaml': writeDeployment({ env: listVariables({ P: 'eu' }), args: ['--spring.profiles.active=$(P)'] }),
    },
    start: onKubernetes({ arguments: ['--spring.profiles.active=eu'] }),
  },
  {
    name: 'a command in a shell',
    value: 8,
    files: {
      ...plain,
      'k8s/app.yaml': writeDeployment({
        command: ['sh', '-c', `exec java -cp app.jar -D${key}=8 shop.Main -D${key}=9`],
      }),
    },
    start: onKubernetes({ options: [`-D${key}=8`], arguments: [`-D${key}=9`] }),
  },
  {
    name: 'environment over env_file',
    value: 5,
    files: {
      ...plain,
      'a.env': `${variable}=9`,
      'compose.yaml': writeCompose({ env_file: 'a.env', environment: lowest }),
    },
    start: { environment: lowest },
  },
  {
    name: 'profiles in a .env file',
    value: 3,
    files: { ...base, '.env': 'SPRING_PROFILES_ACTIVE=prod,eu' },
    start: { environment: { SPRING_PROFILES_ACTIVE: 'prod,eu' } },
  },
  rare({
    name: 'a variable in the values of a chart',
    value: 5,
    files: { ...plain, 'chart/values.yaml': `env:\n  ${variable}: 5` },
    start: { environment: lowest },
  }),
  rare({
    name: 'a profile in a Dockerfile',
    value: 3,
    files: { ...base, Dockerfile: 'FROM java\nENTRYPOINT ["java", "-Dspring.profiles.active=eu", "-jar", "app.jar"]' },
    start: { options: ['-Dspring.profiles.active=eu'] },
  }),
];

const prefetch = 'spring.rabbitmq.listener.simple.prefetch';
const concurrency = 'spring.cloud.stream.bindings.orders-in-0.consumer.concurrency';

const ofOtherClients = (
  [
    [prefetch, 'consumer.prefetch'],
    [concurrency, 'consumer.concurrency'],
  ] as const
).flatMap((setting): readonly Example[] => {
  const [name] = setting;
  const files = inResources({
    'application.yml': `${active('prod,eu')}${name}: 1`,
    'application-prod.yml': `${name}: 2`,
    'application-eu.yml': `${name}: 3`,
  });
  const environment = { [name.toUpperCase().replaceAll(/[.-]/g, '_')]: '5' };
  return [
    { name: `${name} of the last profile`, value: 3, files, setting },
    { name: `${name} in a variable`, value: 5, ...deploy('Compose', files, { environment }), setting },
    {
      name: `${name} in an argument`,
      value: 8,
      ...deploy('Kubernetes', files, { environment, arguments: [`--${name}=8`] }),
      setting,
    },
  ];
});

export const examples: readonly Example[] = [
  ...ofProfiles,
  ...ofFiles,
  ...ofPlaceholders,
  ...inContainers(starts, ['Kubernetes', 'Compose']),
  ...inContainers(rareStarts, ['Kubernetes', 'Compose']).map(rare),
  ...inContainers(jvmStarts, ['Kubernetes']).map((example) => ({ ...example, needsProcess: true })),
  ...ofManifests,
  ...ofOtherClients,
];
