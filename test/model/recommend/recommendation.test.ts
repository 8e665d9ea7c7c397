import { describe, expect, test } from 'vitest';
import { renderText } from '../../../src/index.ts';
import { designOf } from '../../../src/model/index.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, planOf } from '../given.ts';
import { conditionsOf, listRejections, readInstructions } from '../inspect.ts';
import { branches } from './branches.ts';

/** With this limit, the 7 GB of the test workload are not a small inbox. */
const strict: Given = { 'inbox.small.bytes': '1 GB' };

describe.each(branches)('$about', ({ given, design, parts, headline, summary, advice, reason, condition }) => {
  const planned = planOf({ ...strict, ...given });
  const { recommendation } = planned;
  const filled = (text: string): string => fillTemplate(text, planned);

  test('names the design and its parts', () => {
    expect({ design: recommendation.design, parts: recommendation.parts }).toEqual({ design, parts });
  });

  test('gives the reason in numbers', () => {
    expect(filled(readInstructions(planned))).toMatch(headline);
    expect(recommendation.reasons.map(filled).join(' ')).toContain(reason);
  });

  if (summary !== undefined)
    test('gives the risk or the trade in the summary', () => {
      expect(renderText(planned).replaceAll(/\s+/g, ' ')).toMatch(summary);
    });

  if (advice !== undefined)
    test('gives the fix in its first finding', () => {
      expect(filled(planned.findings[0]?.advice ?? '')).toContain(advice);
    });

  test('names the conditions to check and what stays uncovered', () => {
    expect(conditionsOf(planned).map(({ id }) => id)).toContain(condition);
    expect(recommendation.uncovered.length).toBeGreaterThan(0);
  });

  test('has a value for every placeholder in its texts', () => {
    const { reasons, uncovered, flipPoints } = recommendation;
    const texts = [
      readInstructions(planned),
      ...reasons,
      ...uncovered,
      ...conditionsOf(planned).map(({ text }) => text),
    ];
    const others = [...listRejections(planned).map((other) => other.reason), ...flipPoints.map(({ text }) => text)];
    for (const text of [...texts, ...others].map(filled)) expect(text).not.toContain('n/a');
  });

  test('gives a reason for every design that it rejects, and hides none', () => {
    expect(listRejections(planned)).toHaveLength(planned.designs.length - 1);
    for (const { reason: why } of listRejections(planned)) expect(filled(why)).toMatch(/^[A-Z].{20,}\.$/s);
    const ids = new Set(planned.designs.map((each) => designOf(each).id));
    // Claims are compared only where no key can commit with the effect.
    ids.delete('claim');
    expect(ids.size).toBe(9);
  });

  test('ranks the recommended design first, and impossible designs last', () => {
    expect(planned.designs[0]?.rejected).toBeUndefined();
    const possible = planned.designs.slice(1).map((verdict) => verdict.possible);
    expect(possible).toEqual(possible.toSorted((one, other) => Number(other) - Number(one)));
  });
});

test('every design is recommended somewhere, except at-most-once and those of the producer side', () => {
  const recommended = new Set(branches.map(({ design }) => design));
  // A measure of the producing side alone protects no effect: it is recommended beside another design.
  expect([...recommended].toSorted()).toEqual([
    'at-least-once',
    'broker-transactions',
    'claim',
    'inbox-table',
    'natural-idempotence',
    'provider-key',
    'stored-offsets',
    'time-partitioned-inbox',
  ]);
});

test('a good practice meets its condition, and a bad one does not rule the design out', () => {
  expect(uniquenessHolds('constraint')).toEqual({ holds: true, possible: true });
  expect(uniquenessHolds('read-before-write')).toEqual({ holds: false, possible: true });
});

function uniquenessHolds(uniqueness: string) {
  const planned = planOf({ 'practices.uniqueness': uniqueness });
  const condition = conditionsOf(planned).find(({ id }) => id === 'unique-at-commit');
  return { holds: condition?.holds, possible: planned.designs[0]?.possible };
}

describe('a duplicate that arrives after the window of the recommended design', () => {
  const uncovered = (given: Given): string => planOf({ ...strict, ...given }).recommendation.uncovered.join(' ');

  test('is rejected by a partitioned inbox, and applied again by a plain one', () => {
    expect(uncovered({ 'producer.stableEventTime': 'yes' })).toContain('rejected once their partition is dropped');
    expect(uncovered({})).toContain('applied again');
  });

  test('is applied again where rows expire one by one', () => {
    expect(uncovered({ 'inbox.store': 'dynamodb' })).toContain('applied again');
  });
});
