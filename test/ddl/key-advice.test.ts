import { describe, expect, test } from 'vitest';
import { loadProfile } from '../../src/index.ts';
import { adviseKey } from '../../src/model/index.ts';
import { findSystem, listSystems } from '../../src/systems/index.ts';
import { runInMemory } from '../cli/program.ts';
import { writeFiles } from './write-files.ts';

const systems = listSystems();

const sources = systems.filter(({ roles }) => roles.includes('source')).map(({ id }) => id);

test.each(sources)('the advice for %s fits a line of the summary', (system) => {
  const { use, avoid } = adviseKey(loadProfile({ values: { workload: { throughput: '1/s' }, source: { system } } }));
  expect(avoid).toMatch(/^Do not use .+, which .+\.$/);
  expect(avoid?.length).toBeLessThanOrEqual(67);
  const stable = findSystem(system, 'source')?.ids?.stable;
  expect(use).toMatch(
    stable === undefined ? /in every resend\.$/ : new RegExp(`^(?=.{1,67}$)Use ${stable.replaceAll(/[()]/g, '\\$&')},`),
  );
});

const unwrap = (text: string): string => text.replaceAll(/\n(?:--|\/\/| )*/g, ' ');

describe.each([
  '--database postgres --effect insert',
  '--database postgres --design inbox-table',
  '--database postgres --design time-partitioned-inbox',
  '--database postgres --design stored-offsets',
  '--set inbox.store=postgres --effect email --design claim',
  '--set inbox.store=postgres --database stripe --set practices.callResults=stored',
])('on Kafka with %s', (design) => {
  const flags = `--source kafka --throughput 5/s ${design}`;
  const short = /insert|inbox-table|claim/.test(design) ? ['postgres --short'] : [];

  test.each(['postgres', 'mysql', 'redis', 'mongodb', 'dynamodb', 'steps', ...short])(
    '--for %s warns against the record key',
    async (target) => {
      const text = unwrap((await runInMemory(`ddl ${flags} --for ${target}`.split(' '))).stdout);
      expect(text).toContain('Do not use the record key');
      expect(text).not.toMatch(/message key/i);
    },
  );

  test('the named queries do too', async () => {
    expect(unwrap((await writeFiles(flags)).read('consumer.queries.sql'))).toContain('Do not use the record key');
  });
});
