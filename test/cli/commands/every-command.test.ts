import { expect, test } from 'vitest';
import { commands } from '../../../src/cli/commands/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';
import { person } from './person.ts';

const ledger = '--preset payments-ledger';

/** One short run of each command, because `npm test` leaves the own tests of some to the slow tier. */
const runs: Readonly<Record<keyof typeof commands, readonly [args: string, output: RegExp, code?: number]>> = {
  plan: [ledger, /186,400/],
  presets: ['show payments-ledger', /2000 msg\/s/],
  init: ['--preset small-webhooks', /inbox/],
  settings: ['consumer.properties', /max\.poll\.records/],
  observe: ['events.csv --key id --time at --format json', /"duplicates": 1\b/],
  measure: ['--store sqlite:measure.db --rows 1000', /SQLite .*1,000 rows/],
  explain: [`inbox.bytes ${ledger}`, /145(?:\.\d+)? GB/],
  // Half of the 145.152 GB of 7 d.
  solve: [`inbox.window --such-that inbox.bytes<=72.576GB ${ledger}`, /3 d 12 h|3\.5 d/],
  sweep: [`--vary inbox.window=1d..7d --steps 2 --design inbox-table --format csv ${ledger}`, /145152000000/],
  sensitivity: [`--retry-rate 0.02%..0.2% --samples 100 ${ledger}`, /producer\.retryRate/],
  ddl: [`--for postgres ${ledger}`, /CREATE TABLE consumer_position/],
  // A drill takes half a minute even without servers, so this one ends at its arguments.
  drill: [`--broker ftp://127.0.0.1 ${ledger}`, /--broker/, 2],
  check: ['preset:payments-ledger --budget inbox.bytes<=100GB', /145 GB/, 1],
  diff: ['preset:payments-ledger preset:payments-ledger-queue', /source\.kind/],
  verify: ['--format junit', /failures="0"/],
  systems: ['show kafka', /retention/],
  rules: ['', /window\.not-covered/],
  formulas: ['', /inbox\.bytes/],
  schema: ['plan', /dedup-planner\/plan\/v2/],
  completion: ['bash', /complete /],
};

const files = {
  'consumer.properties': 'group.id=orders\nmax.poll.records=50\n',
  'events.csv': 'id,at\na,2026-11-01T10:00:00Z\nb,2026-11-01T10:00:01Z\na,2026-11-01T10:00:05Z\n',
};

test('every command has a test case in this file', () => {
  expect(Object.keys(runs).toSorted()).toEqual(Object.keys(commands).toSorted());
});

test.each(Object.entries(runs))('%s runs', async (name, [args, output, expected = 0]) => {
  const world = { cwd: folderWith(files), ...(name === 'init' && { conversation: person({}).conversation }) };
  const { code, stdout, stderr } = await runInMemory([name, ...args.split(' ').filter(Boolean)], world);
  expect(code, stderr).toBe(expected);
  expect(stdout + stderr).toMatch(output);
});
