import { expect, test } from 'vitest';
import { renderMarkdown, renderText } from '../../../src/index.ts';
import { findShortNameOf, readSourceKind } from '../../../src/profile/short-names.ts';
import { libraries } from '../../../src/systems/libraries.ts';
import { planOf } from '../../model/given.ts';
import { ruleCases } from '../../model/rules/cases.ts';
import { sampleCases } from '../../sample-cases.ts';

const service = { source: 'sqs', database: 'postgres', throughput: '2000/s', cost: 'aws' };

test.each([
  ...sampleCases(ruleCases, 3).map(({ rule, speaks }) => ({ name: rule, given: speaks })),
  ...libraries.map(({ id }) => ({ name: id, given: { ...service, library: id } })),
  { name: 'a second fix', given: { ...service, window: '1d', 'practices.expiry': 'none' } },
  { name: 'no throughput', given: { source: 'sqs', cost: 'aws' } },
])('the reports for $name have no path that has a short name', ({ given }) => {
  const planned = planOf(given);
  // A flag is quoted as it was typed, and so is a value that lists paths.
  const text = `${renderText(planned, { full: true, width: 200 })} ${renderMarkdown(planned)}`.replaceAll(
    /--set\s+[\w.]+(?![\w.=])|^ *practices\.(?:unread|unknown)(?: .*|:(?:\n +- .*)+)/gm,
    '',
  );
  const hasShortName = (path: string) => findShortNameOf(path, readSourceKind(planned.profile)) !== undefined;
  expect(text.split('\n').filter((line) => line.match(/\w+(?:\.[\w-]+)+/g)?.some(hasShortName))).toEqual([]);
});
