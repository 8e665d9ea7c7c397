import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** `.ci/run` collects JSON reports to count the tests of all tiers. */
const report = process.env['TEST_REPORT'];

const built = 'test/**/*.built.test.ts';
const integration = 'test/**/*.integration.test.ts';
const build = 'test/build-when-stale.ts';

/**
 * Integration files that use no server, or only schemas, databases, keys and topics that no other file in this list
 * uses. All others run one at a time, because they use server-wide state or need a core at short notice.
 */
const independent = [
  // Of the files that create the fixed DynamoDB tables, only this one may be listed.
  'ddl/conformance/servers',
  'ddl/{claims,exactly-once,invalid-keys,queries,shapes,stated-indexes,transactions,upgrade,upgrade-in-place}',
  'ddl/health/*',
  'ddl/kafka/operations',
  'tools/observe/{clickhouse,postgres,recipes,spark,trino}',
  'page/*',
  'tools/settings/table/replay',
  'project/*',
].map((name) => `test/${name}.integration.test.ts`);

const isLong = ({ moduleId }: TestSpecification): number => Number(moduleId.includes('/test/model/soundness/'));

/** Without earlier timings the smallest files run last, and those of the random services take the longest. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- This is the method of the sequencer, not that of an array.
    return (await super.sort(files)).toSorted((one, other) => isLong(other) - isLong(one));
  }
}

export default defineConfig({
  test: {
    ...(report === undefined ? {} : { reporters: ['default', ['json', { outputFile: report }]] }),
    env: { COLUMNS: '80', TZ: 'UTC' },
    globalSetup: 'test/generate.ts',
    setupFiles: 'test/plain-environment.ts',
    expect: { requireAssertions: true },
    // These limits catch a hang. They do not measure speed.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    maxWorkers: '100%',
    sequence: { sequencer: LongestFirst },
    // Transforming the sources again would take a tenth of every run.
    experimental: { fsModuleCache: true },
    coverage: { include: ['src/**'] },
    projects: [
      // Importing the model takes longer than most test files, and it is pure, so files share it.
      {
        extends: true,
        test: {
          name: 'source',
          include: ['test/**/*.test.ts'],
          exclude: [built, integration],
          isolate: false,
          // In `.ci/run` these tests yield the CPU to the integration tests.
          testTimeout: 300_000,
          // Optimizing the WebAssembly of PGlite takes more CPU time than it saves in tests this short.
          execArgv: ['--liftoff-only'],
        },
      },
      { extends: true, test: { name: 'built', include: [built], globalSetup: build, isolate: false } },
      {
        extends: true,
        test: {
          name: 'integration-parallel',
          include: independent,
          globalSetup: build,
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
          exclude: independent,
          globalSetup: build,
          fileParallelism: false,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
