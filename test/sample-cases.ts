// Each selection keeps every case in an exhaustive run, and is the same in every other run.
import { test, type TestAPI } from 'vitest';
import { isExhaustive } from './effort.ts';

/** The first case, and then one in `step`. */
export function sampleCases<Case>(cases: readonly Case[], step: number): readonly Case[] {
  return isExhaustive ? cases : cases.filter((_, index) => index % step === 0);
}

/** Every combination of one value from each list. */
export function combine<Case extends unknown[]>(...lists: { [At in keyof Case]: readonly Case[At][] }): Case[];
export function combine(...lists: (readonly unknown[])[]): unknown[][] {
  return lists.reduce<unknown[][]>(
    (cases, list) => cases.flatMap((each) => list.map((value) => [...each, value])),
    [[]],
  );
}

/** The values that distinguish a case, by default its elements or fields. Objects are compared by identity. */
type ReadValues<Case> = (each: Case) => readonly unknown[];

/** Picks the case that adds the most until each value, or each pair of values, occurs. Ties go to the least used values. */
export function cover<Case>(cases: readonly Case[], read: ReadValues<Case>, what: 'values' | 'pairs'): readonly Case[] {
  const ids = new Map<unknown, number>();
  const rows = cases.map((each) => {
    const values = read(each).map((value, at) => {
      if (!ids.has(value)) ids.set(value, ids.size);
      return `${at}:${ids.get(value)}`;
    });
    const pairs = values.flatMap((one, at) => values.slice(at + 1).map((other) => `${one} ${other}`));
    return { each, keys: what === 'pairs' ? [...values, ...pairs] : values, isPicked: false };
  });
  const uses = new Map<string, number>();
  for (;;) {
    let best: { row: (typeof rows)[number]; added: number; used: number } | undefined;
    for (const row of rows) {
      const added = row.keys.filter((key) => !uses.has(key)).length;
      if (added < (best?.added ?? 1)) continue;
      const used = row.keys.reduce((sum, key) => sum + (uses.get(key) ?? 0), 0);
      if (best === undefined || added > best.added || used < best.used) best = { row, added, used };
    }
    if (best === undefined) return rows.filter(({ isPicked }) => isPicked).map(({ each }) => each);
    best.row.isPicked = true;
    for (const key of best.row.keys) uses.set(key, (uses.get(key) ?? 0) + 1);
  }
}

/** Cases among which every pair of values occurs. */
export function selectPairs<Case extends object>(
  cases: readonly Case[],
  read: ReadValues<Case> = Object.values,
): readonly Case[] {
  return isExhaustive ? cases : cover(cases, read, 'pairs');
}

/** Cases among which every value occurs. This is for a product of two lists, whose pairs are all of its cases. */
export function rotateCases<Case extends object>(
  cases: readonly Case[],
  read: ReadValues<Case> = Object.values,
): readonly Case[] {
  return isExhaustive ? cases : cover(cases, read, 'values');
}

/**
 * The `test` of a suite that is declared once for each of several subjects, such as two servers of one dialect.
 * The subjects take its cases in turns, so each must declare the same ones.
 */
export function takeTurns<Subject>(subject: Subject, subjects: readonly Subject[]): TestAPI {
  if (isExhaustive || !subjects.includes(subject)) return test;
  let turn = 0;
  const isOwn = (): boolean => subjects[turn++ % subjects.length] === subject;
  return new Proxy(test, {
    apply: (target, self, args) => (isOwn() ? Reflect.apply(target, self, args) : undefined),
    get: (target, key) =>
      key === 'each' ? (cases: readonly unknown[]) => target.each(cases.filter(isOwn)) : Reflect.get(target, key),
  });
}
