import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isExhaustive } from './test/effort.ts';
import { recordFileTimes } from './test/file-times.ts';
import { fullRunOnly, independent, installing, slow, slowest } from './test/tiers.ts';

/** `.ci/run` collects JSON reports to count the tests of all tiers. */
const report = process.env['TEST_REPORT'];

const built = 'test/**/*.built.test.ts';
const integration = 'test/**/*.integration.test.ts';
const build = 'test/build-when-stale.ts';
const devPackages = 'test/install-dev-packages.ts';
const tools = 'test/install-tools.ts';

const withoutServers = {
  // In `.ci/run` these tests yield the CPU to the integration tests.
  testTimeout: 300_000,
  // Optimizing the WebAssembly of PGlite takes more CPU time than it saves in tests this short.
  execArgv: ['--liftoff-only'],
};

const leftOut = isExhaustive ? [] : [...slowest, ...fullRunOnly];

const isLong = ({ moduleId }: TestSpecification): number =>
  Number(/\/test\/(?:model\/soundness|action|ddl\/health)\//.test(moduleId));

/** Without earlier timings the smallest files run last, although these take the longest. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- This is the method of the sequencer, not that of an array.
    return (await super.sort(files)).toSorted((one, other) => isLong(other) - isLong(one));
  }
}

export default defineConfig({
  test: {
    ...(report === undefined
      ? {}
      : { reporters: ['default', ['json', { outputFile: report }], recordFileTimes(`${report}.times`)] }),
    env: { COLUMNS: '80', TZ: 'UTC' },
    globalSetup: 'test/generate.ts',
    setupFiles: 'test/plain-environment.ts',
    expect: { requireAssertions: true },
    // These limits catch a hang. They do not measure speed.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Importing the model takes longer than most test files, and it is pure, so files share it.
    isolate: false,
    maxWorkers: '100%',
    sequence: { sequencer: LongestFirst },
    // Transforming the sources again would take a tenth of every run.
    experimental: { fsModuleCache: true },
    coverage: { include: ['src/**'] },
    projects: [
      {
        extends: true,
        test: {
          ...withoutServers,
          name: 'source',
          include: ['test/**/*.test.ts'],
          exclude: [built, integration, ...slow],
        },
      },
      {
        extends: true,
        test: { ...withoutServers, name: 'built', include: [built], exclude: [...slow], globalSetup: build },
      },
      {
        extends: true,
        test: {
          ...withoutServers,
          name: 'slow',
          // An `exclude` here would override the one that `.ci/run` passes on the command line.
          include: [...slow, ...leftOut.map((glob) => `!${glob}`)],
          globalSetup: [build, devPackages],
        },
      },
      {
        extends: true,
        test: {
          name: 'integration-package',
          include: [...installing],
          exclude: [...leftOut],
          globalSetup: [build, tools],
        },
      },
      {
        extends: true,
        test: {
          name: 'integration-parallel',
          include: [...independent],
          exclude: [...leftOut],
          globalSetup: [build, tools],
          // The files share one set of servers, with its connection limits and its disk.
          maxWorkers: Math.min(availableParallelism(), 4),
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: {
          name: 'integration-serial',
          include: [integration],
          exclude: [...independent, ...installing, ...leftOut],
          globalSetup: [build, tools],
          fileParallelism: false,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
