// Adding a hazard leaves the stated tables as they are.
import { expect, test } from 'vitest';
import { loadProfile } from '../../../src/index.ts';
import { applies } from '../../../src/model/inputs/profile.ts';
import { configure } from '../../../src/model/recommend/decision.ts';
import { cleanupOf, placeTable } from '../../../src/model/tables/table.ts';
import { combine, rotateCases, sampleCases } from '../../sample-cases.ts';
import type { Given } from '../given.ts';
import { healthy } from '../soundness/healthy.ts';
import { allValues } from '../soundness/matrix.ts';
import { routes } from './services.ts';

/** The consumer's tables. A hazard of an outbox says that the producer has one. */
function describeTables(values: Given) {
  const {
    context: { profile },
    choice,
  } = configure(loadProfile({ values }));
  return choice.selected.tables
    .filter(({ role }) => role !== 'outbox')
    .map((table) =>
      [
        table.role,
        cleanupOf(profile, table),
        ...table.layOut(placeTable(profile, table)).columns.map(({ name }) => name),
      ].join(' '),
    )
    .join('; ');
}

const hazards = [
  ...allValues.filter(({ isUnsafe }) => isUnsafe),
  ...['horizons.replay', 'horizons.deadLetter', 'horizons.outage', 'producer.upstreamHorizon'].map((path) => ({
    path,
    value: '30d',
  })),
];

const exceptions: readonly { reason: string; hazard: RegExp; covers: (service: Given) => boolean }[] = [
  {
    reason: 'This input says that the service has no table of results.',
    hazard: /^practices\.callResults$/,
    covers: ({ design }) => design === 'provider-key',
  },
  {
    reason:
      'As released, stored-offsets without a window gets a dedup table once there are resends. A baseline reports that, and stored-offsets-only never gets one.',
    hazard: /^outbox\.|^producer\.upstreamHorizon$/,
    covers: (service) => service === healthy['storedPositionIdempotentProducer'],
  },
];

const designs: readonly Given[] = [
  ...['inbox-table', 'time-partitioned-inbox', 'stored-offsets', 'stored-offsets-only', 'claim', 'provider-key'].map(
    (design) => ({ design }),
  ),
  { design: 'stored-offsets', 'inbox.shortWindow.retention': 'drop-partitions' },
];

const canRun = (values: Given) => {
  const { context, choice } = configure(loadProfile({ values }));
  return choice.selected.conditions(context).every(({ holds, step }) => holds !== false || step === 'sizing');
};
const toService = ([route, design]: readonly Given[]): Given => ({
  ...route,
  ...design,
  throughput: '50/s',
  window: '7d',
});

const services = [
  ...Object.values(healthy),
  ...rotateCases(combine(routes, designs).filter((each) => canRun(toService(each)))).map(toService),
];

test.each(sampleCases(services, 3))('%j', (service) => {
  const [profile, stated] = [loadProfile({ values: service }), describeTables(service)];
  const changed = hazards
    .filter(
      ({ path }) =>
        applies(profile, path) && !exceptions.some(({ hazard, covers }) => hazard.test(path) && covers(service)),
    )
    .flatMap(({ path, value }) => {
      const tables = describeTables({ ...service, [path]: value });
      return tables === stated ? [] : `${path}=${value}: ${tables} instead of ${stated}`;
    });
  expect(changed).toEqual([]);
});
