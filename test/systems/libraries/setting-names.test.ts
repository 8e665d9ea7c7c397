import { expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { readPart } from '../../report/plan/summary-parts.ts';

async function describeLibrary(library: string): Promise<string> {
  const { stdout } = await runInMemory(['plan', '--library', library, '--source', 'sqs', '--throughput', '300/s']);
  return readPart(stdout, 'Library');
}

// The names are those in the source of each library. Every message leaves one row to delete.
test.each([
  ['nservicebus', 'KeepDeduplicationDataFor', 'RunDeduplicationDataCleanupEvery'],
  ['masstransit', 'DuplicateDetectionWindow', 'QueryDelay'],
  ['wolverine', 'KeepAfterMessageHandling', 'HandledMessageCleanupPollingTime'],
  ['pg-transactional-outbox', 'messageCleanupProcessedInSec', 'messageCleanupIntervalInMs'],
  ['cap', 'SucceedMessageExpiredAfter', 'CollectorCleaningInterval'],
])('the summary for %s names %s, %s and the load of the cleanup', async (library, retention, interval) => {
  expect(await describeLibrary(library)).toContain(
    `${retention} sets the retention, and ${interval} the interval of the cleanup, which has to delete 300 rows/s.`,
  );
});

test('a library without a cleanup job has at most a setting for the retention', async () => {
  expect(await describeLibrary('powertools')).toMatch(/expires_after_seconds sets the retention\.$/);
  expect(await describeLibrary('eventuate')).toMatch(/^The facts are for Eventuate(?!.*retention)/);
});
