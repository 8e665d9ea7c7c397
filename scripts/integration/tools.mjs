// Finds and installs the external programs that the integration tests need. None is a dependency of the package.
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'dedup-planner');

/** The Debian package of each program. */
const debianPackages = {
  'chromium-headless-shell': 'chromium-headless-shell',
  initdb: 'postgresql',
  javac: 'default-jdk-headless',
  kcat: 'kcat',
  mariadb: 'mariadb-client',
  'mariadb-install-db': 'mariadb-server',
  mariadbd: 'mariadb-server',
  mvn: 'maven',
  'nats-server': 'nats-server',
  openssl: 'openssl',
  pg_dump: 'postgresql',
  pgbouncer: 'pgbouncer',
  postgres: 'postgresql',
  psql: 'postgresql',
  'rabbitmq-server': 'rabbitmq-server',
  'redis-server': 'redis-server',
};

/** Installing these packages would start their services on all interfaces, so they are only unpacked. */
const unpackedPackages = new Map([
  ['prometheus', 'prometheus'],
  ['promtool', 'prometheus'],
  ['prometheus-sql-exporter', 'prometheus-sql-exporter'],
]);

/**
 * The conda-forge package of each program. Versions are pinned, because the size models and the documentation refer to
 * these server versions, and because a newer linter may add rules.
 * @type {ReadonlyMap<string, { name: string, version: string, program: string, libraries?: string[] }>}
 */
const condaPackages = new Map([
  ['actionlint', { name: 'actionlint', version: '1.7', program: 'actionlint' }],
  // The package of Firefox does not declare these libraries.
  ['firefox', { name: 'firefox', version: '157', program: 'firefox', libraries: ['gtk3', 'alsa-lib'] }],
  ['helm', { name: 'kubernetes-helm', version: '4.2', program: 'helm' }],
  ['mysql', { name: 'mysql-client', version: '9.6', program: 'mysql' }],
  ['mysqld', { name: 'mysql-server', version: '9.6', program: 'mysqld' }],
  ['mongod', { name: 'mongodb', version: '8.3', program: 'mongod' }],
  ['moto-python', { name: 'moto', version: '5.1', program: 'python' }],
  ['rabbitmq4-epmd', { name: 'rabbitmq-server', version: '4.2', program: 'epmd' }],
  ['rabbitmq4-server', { name: 'rabbitmq-server', version: '4.2', program: 'rabbitmq-server' }],
  ['redis8-server', { name: 'redis-server', version: '8.8', program: 'redis-server' }],
  ['shellcheck', { name: 'shellcheck', version: '0.11', program: 'shellcheck' }],
  ['tofu', { name: 'opentofu', version: '1.11', program: 'tofu' }],
  ['valkey-server', { name: 'valkey-server', version: '9.1', program: 'valkey-server' }],
]);

const mavenArtifacts = {
  flyway: [
    'org.flywaydb:flyway-database-postgresql:12.4.0',
    'org.flywaydb:flyway-mysql:12.4.0',
    'org.postgresql:postgresql:42.7.14',
    'com.mysql:mysql-connector-j:26.10.0',
    'org.mariadb.jdbc:mariadb-java-client:3.5.11',
  ],
  kafka: ['org.apache.kafka:kafka_2.13:4.2.0', 'org.slf4j:slf4j-simple:1.7.36'],
  kafkaStreams: ['org.apache.kafka:kafka-streams:4.2.0', 'org.slf4j:slf4j-simple:1.7.36'],
  kafkaTools: ['org.apache.kafka:kafka-tools:4.2.0'],
  spark: ['org.apache.spark:spark-sql_2.13:4.1.2'],
  springBoot: [
    'org.springframework.boot:spring-boot:4.1.3',
    'org.yaml:snakeyaml:2.5',
    'com.google.code.gson:gson:2.13.2',
  ],
  // Later versions need a newer Java than 17.
  trino: ['io.trino:trino-parser:435'],
};

/** The npm prefix that holds chdb, the embedded ClickHouse. */
export const chdbPrefix = join(cache, 'chdb');

/** @param {string} name */
function findProgram(name) {
  const conda = condaPackages.get(name);
  if (conda !== undefined) return [join(cache, conda.name, 'bin', conda.program)].find(existsSync);
  const unpacked = unpackedPackages.get(name);
  if (unpacked !== undefined) return [join(cache, unpacked, 'usr/bin', name)].find(existsSync);
  // Debian keeps these servers off PATH, or puts a wrapper there that manages the system's own instance.
  const postgres = '/usr/lib/postgresql';
  return [
    ...(existsSync(postgres) ? readdirSync(postgres) : []).map((version) => join(postgres, version, 'bin')),
    '/usr/lib/rabbitmq/bin',
    ...(process.env['PATH'] ?? '').split(delimiter),
    '/usr/sbin',
  ]
    .map((folder) => join(folder, name))
    .find(existsSync);
}

/** @param {string} name */
export function programPath(name) {
  const path = findProgram(name);
  if (path === undefined) throw new Error(`${name} is not installed. List it for this test in test/install-tools.ts.`);
  return path;
}

/** @param {keyof typeof mavenArtifacts} name */
export function classPath(name) {
  return readFileSync(join(mavenFolder(mavenArtifacts[name]), 'classpath'), 'utf8').trim();
}

/**
 * Installs the listed tools that are missing.
 * @param {readonly string[]} tools programs, keys of `mavenArtifacts`, or `chdb`
 */
export function installTools(tools) {
  const libraries = Object.entries(mavenArtifacts).filter(([name]) => tools.includes(name));
  const programs = [...tools, ...(libraries.length > 0 ? ['javac', 'mvn'] : [])];
  /** @param {string} program */
  const isMissing = (program) => programs.includes(program) && findProgram(program) === undefined;
  installDebianPackages(isMissing);
  unpackDebianPackages(isMissing);
  for (const [program, { name, version, libraries: others = [] }] of condaPackages) {
    if (!isMissing(program)) continue;
    if (findProgram('micromamba') === undefined) throw new Error(`Install micromamba, which provides ${name}.`);
    run('micromamba', [
      'create',
      '-q',
      '-y',
      '-p',
      join(cache, name),
      '-c',
      'conda-forge',
      `${name}=${version}`,
      ...others,
    ]);
  }
  for (const [, artifacts] of libraries) resolveArtifacts(artifacts);
  if (tools.includes('chdb')) installChdb();
}

/** @param {(program: string) => boolean} isMissing */
function installDebianPackages(isMissing) {
  const missing = Object.entries(debianPackages).flatMap(([program, name]) => (isMissing(program) ? [name] : []));
  if (missing.length === 0) return;
  const packages = [...new Set(missing)];
  if (process.getuid?.() !== 0) throw new Error(`Run first: sudo apt-get install ${packages.join(' ')}`);
  run('apt-get', ['update', '-qq']);
  run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...packages]);
}

/** @param {(program: string) => boolean} isMissing */
function unpackDebianPackages(isMissing) {
  const missing = new Set([...unpackedPackages].flatMap(([program, name]) => (isMissing(program) ? [name] : [])));
  if (missing.size > 0 && process.getuid?.() === 0) run('apt-get', ['update', '-qq']);
  mkdirSync(cache, { recursive: true });
  for (const name of missing) {
    const folder = mkdtempSync(join(cache, 'download-'));
    run('apt-get', ['download', '-qq', name], folder);
    run('dpkg', ['-x', ...readdirSync(folder), 'files'], folder);
    renameSync(join(folder, 'files'), join(cache, name));
    rmSync(folder, { recursive: true });
  }
}

/** @param {string[]} artifacts */
function mavenFolder(artifacts) {
  return join(cache, artifacts.map((artifact) => artifact.split(':').slice(1).join('-')).join('+'));
}

/** @param {string[]} artifacts */
function resolveArtifacts(artifacts) {
  const folder = mavenFolder(artifacts);
  const output = join(folder, 'classpath');
  if (existsSync(output) && readFileSync(output, 'utf8').trim().split(delimiter).every(existsSync)) return;
  const dependencies = artifacts.map((artifact) => `<dependency>${printCoordinates(artifact)}</dependency>`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, 'pom.xml'),
    `<project><modelVersion>4.0.0</modelVersion>${printCoordinates('test:tools:1')}
      <dependencies>${dependencies.join('')}</dependencies></project>`,
  );
  run('mvn', ['-q', '-B', '-f', folder, 'dependency:build-classpath', `-Dmdep.outputFile=${output}`]);
}

/** @param {string} artifact */
function printCoordinates(artifact) {
  const [group, name, version] = artifact.split(':');
  return `<groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version>`;
}

function installChdb() {
  // npm writes the lock file last, so an interrupted install is repeated.
  if (existsSync(join(chdbPrefix, 'package-lock.json'))) return;
  mkdirSync(chdbPrefix, { recursive: true });
  run('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts', '--prefix', chdbPrefix, 'chdb@3.4.0']);
}

/** @param {string} program @param {string[]} args @param {string} [cwd] */
function run(program, args, cwd) {
  console.log([program, ...args].join(' '));
  execFileSync(program, args, { cwd, stdio: 'inherit', env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } });
}
