import { defineConfig } from 'vitest/config';

/** `.ci/run` collects JSON reports to count the tests of all tiers. */
const report = process.env['TEST_REPORT'];

const built = 'test/**/*.built.test.ts';
const integration = 'test/**/*.integration.test.ts';
const build = 'test/build-when-stale.ts';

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
    coverage: { include: ['src/**'] },
    projects: [
      // Importing the model takes longer than most test files, and it is pure, so files share it.
      {
        extends: true,
        test: { name: 'source', include: ['test/**/*.test.ts'], exclude: [built, integration], isolate: false },
      },
      { extends: true, test: { name: 'built', include: [built], globalSetup: build, isolate: false } },
      // One file at a time: some tests read server-wide state, such as the memory of Redis.
      {
        extends: true,
        test: {
          name: 'integration',
          include: [integration],
          globalSetup: build,
          fileParallelism: false,
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
