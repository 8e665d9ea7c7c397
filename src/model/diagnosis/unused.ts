// Finds the stated inputs that have no effect on a plan, and explains why. Each input is probed: the plan is evaluated
// again with other values of the input, and the metrics and aspects are compared. An aspect is a result other than a
// metric, such as the recommended design or the finding of one rule.
import { findStatedNode } from '../cost/shared-cache.ts';
import { deniesProviderKey, keysLaterCall } from '../delivery/effects.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { listTables } from '../designs/design.ts';
import { derivedInputs } from '../evaluation/derived.ts';
import { contextOf, type Evaluation } from '../evaluation/evaluation.ts';
import { withDerivedInputs } from '../evaluation/input-values.ts';
import { inputAt, printCondition } from '../inputs/index.ts';
import { isDatabaseServer } from '../inputs/prices.ts';
import {
  applies,
  readOptionalChoice,
  hasOneWindow,
  isFromPreset,
  isOpen,
  isUserEntered,
  withValues,
  type Profile,
  type Values,
} from '../inputs/profile.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import type { UnusedInput } from '../results/plan.ts';
import { storeName } from '../stores/index.ts';
import { isReplaced } from '../stores/product.ts';
import { cleanupOf, placeTable } from '../tables/table.ts';
import { type Aspect, describeConditions, listReaders, type Reader } from './aspects.ts';
import { changes, createResult, listValues, type Result } from './probes.ts';
import { createMetricTest } from './shown-metrics.ts';

/** The plan whose inputs are examined. */
interface Base extends Result {
  /** Each aspect, with the inputs that it reads. */
  readonly readers: () => readonly Reader[];
  readonly choice: DesignChoice;
  /** Whether any of the metrics describes the workload or a design that the output shows. */
  readonly isShown: (metrics: readonly string[]) => boolean;
}

/**
 * Groups of inputs that a formula reads together with `path`. A metric without a value is replaced by the names that it
 * reads, because one of those may be the missing input.
 */
function listFormulaNeighbours(
  { evaluation: { figures, read } }: Result,
  path: string,
): readonly (readonly string[])[] {
  const names = withDerivedInputs([path]);
  const expand = (name: string): readonly string[] =>
    inputAt(name) !== undefined || !Number.isNaN(read(name))
      ? [name]
      : (derivedInputs.get(name)?.from ?? figures.find(({ id }) => id === name)?.reads ?? []);
  return [
    ...names.map((name) => derivedInputs.get(name)?.from ?? []),
    ...figures
      .filter(({ reads }) => reads.some((name) => names.includes(name)))
      .map(({ reads }) => reads.flatMap(expand)),
  ];
}

const listRulesReading = ({ readers }: Base, path: string): readonly Reader[] =>
  readers().filter(({ isRule, reads }) => isRule && reads.includes(path));

const mostCandidates = 16;

const sectionOf = (path: string): string => path.slice(0, path.indexOf('.'));

/**
 * Explains an unused input by the fewest unset inputs that would make it matter, or else by an input that overrides it.
 * @param groups lists of inputs that are read together with `input`, and are the candidates to try
 */
function findCompanions(
  base: Result,
  input: string,
  groups: readonly (readonly string[])[],
  aspects: readonly Aspect[],
): UnusedInput | undefined {
  const { profile } = base;
  const worksWith = (values: Values): boolean =>
    changes(createResult(withValues(profile, values)), input, () => aspects);
  const works = (names: readonly string[]): boolean =>
    names.length > 0 && worksWith(Object.fromEntries(names.map((name) => [name, listValues(profile, name)[0]])));
  const isFar = (name: string): number => Number(sectionOf(name) !== sectionOf(input));
  // An input of the same section or of a small group is the most likely one.
  const near = [...new Set(groups.toSorted((one, other) => one.length - other.length).flat())]
    .filter((name) => name !== input && inputAt(name) !== undefined && applies(profile, name))
    .toSorted((one, other) => isFar(one) - isFar(other));
  let unset = near
    .filter((name) => !profile.inputs.has(name) && listValues(profile, name).length > 0)
    .slice(0, mostCandidates);
  const single = unset.find((name) => works([name]));
  if (single !== undefined) return describeLack(input, [single]);
  if (works(unset)) {
    for (const name of unset.toReversed()) {
      const rest = unset.filter((other) => other !== name);
      if (works(rest)) unset = rest;
    }
    return describeLack(input, unset);
  }
  const rival = near.find(
    (name) => !isOpen(profile, name) && inputAt(name)?.kind !== 'choice' && worksWith({ [name]: undefined }),
  );
  return rival === undefined ? undefined : { input, reason: `used only without ${rival}` };
}

const describeLack = (input: string, lacks: readonly string[]): UnusedInput => ({
  input,
  reason: `needs ${lacks.join(' and ')}`,
  lacks,
});

/**
 * Inputs without which their siblings are ignored, as `cost.*` is without `cost.service`. They are listed here because
 * probing cannot make up a value for them.
 */
const sectionHeads = ['cost.service', 'inbox.table.columns', 'outbox.table.columns'];

const listMissingHeads = ({ inputs }: Profile, input: string): readonly string[] =>
  sectionHeads.filter(
    (head) => input.startsWith(head.replace(/\w+$/, '')) && !input.endsWith('.table.name') && !inputs.has(head),
  );

/**
 * Whether `path` is the retry rate of a producer whose retries cause no duplicates. It counts as unused, although it
 * still changes the number of retries.
 */
const isRemovedRetryRate = ({ evaluation }: Base, path: string): boolean =>
  path === 'producer.retryRate' && evaluation.read('producer.removesRetries') === 1;

function explain(base: Base, input: string): UnusedInput {
  const { profile } = base;
  if (isRemovedRetryRate(base, input)) {
    const owner = isFromPreset(profile, 'producer.idempotent') ? "the preset's" : 'the';
    return { input, reason: `${owner} producer is idempotent, so its retries cause no duplicates` };
  }
  if (input === 'source.messageSize' && publishesOnly(profile))
    return { input, reason: 'the outbox uses outbox.payload' };
  if ((input === 'inbox.appendOnly' || input === 'inbox.fsync') && isReplaced(profile, 'keys-are-persisted'))
    return { input, reason: `${storeName(profile)} has no such setting` };
  const condition = inputAt(input)?.onlyWhen;
  if (condition !== undefined && !applies(profile, input))
    return { input, reason: `used only with ${condition.path}: ${printCondition(condition)}` };
  if (input === 'library' && profile.unsupportedLibrary !== undefined)
    return { input, reason: `${profile.unsupportedLibrary.name} has no inbox for this store, so build your own` };
  if (input === 'library')
    return { input, reason: publishesOnly(profile) ? 'only its inbox is known' : 'it does not build this design' };
  const heads = listMissingHeads(profile, input);
  if (heads.length > 0) return describeLack(input, heads);
  if (changes(base, input, () => [describeConditions])) return { input, reason: 'used only by other designs' };
  const rules = listRulesReading(base, input);
  return (
    findCompanions(base, input, listFormulaNeighbours(base, input), []) ??
    findCompanions(
      base,
      input,
      rules.map(({ reads }) => reads),
      rules.map(({ aspect }) => aspect),
    ) ?? {
      input,
      reason: 'nothing depends on it with the other inputs',
    }
  );
}

/**
 * Inputs that always count as used, because the profile loader, the CI checks, sampling or the growth projection reads
 * them.
 */
const alwaysUsed =
  /\.(?:system|store|table\.name)$|^(?:cost\.(?:service|prices)|inbox\.measured\.retention|budgets|accept|ties|workload\.growth)$/;

/** Whether an input is read outside the formulas and the rules, where no probe shows its effect. */
function isReadElsewhere({ profile, choice }: Base, path: string): boolean {
  if (alwaysUsed.test(path) || Object.values(profile.systems ?? {}).some(({ selectors }) => selectors?.includes(path)))
    return true;
  if (path === 'consumer.framework')
    return readOptionalChoice(profile, path) === 'lambda' || readOptionalChoice(profile, 'source.kind') !== 'log';
  if (path === 'inbox.window') return hasOneWindow(profile);
  // It ends the retries of a call after the write, which are in the steps and in the code that `ddl` prints.
  if (path === 'effect.idempotencyKeyWindow' && (keysLaterCall(profile) || deniesProviderKey(profile))) return true;
  // The bill without dedup is for this database server, and the summary says whether the keys fit in this cache node.
  if (path === 'cost.existing.instance')
    return (
      (profile.pricing !== undefined && isDatabaseServer(profile.pricing.service)) ||
      findStatedNode(profile) !== undefined
    );
  // The code that `ddl` prints depends on `source.pushes`, which decides how a handler replies. If cleanup deletes
  // rows, that code also uses the batch, interval and vacuum inputs below.
  if (path === 'source.pushes') return true;
  const [, section] = /^(\w+)\.retention\.(?:batch|batchesPerRun|interval|vacuum\w+)$/.exec(path) ?? [];
  if (section === undefined) return false;
  const tables = listTables(profile, choice.selected);
  return tables.some(
    (table) => placeTable(profile, table).section === section && cleanupOf(profile, table) === 'delete',
  );
}

/**
 * Whether probing an input changes a shown metric or an aspect. If no metric changes at all, only the aspects that may
 * read the input are compared.
 */
const matters = (base: Base, path: string): boolean =>
  changes(
    base,
    path,
    (changesMetrics) =>
      base
        .readers()
        .flatMap(({ aspect, reads, readsAll }) => (changesMetrics || readsAll || reads.includes(path) ? aspect : [])),
    base.isShown,
  );

function isUsed(base: Base, path: string): boolean {
  const { profile } = base;
  if (path === 'library') return profile.library !== undefined;
  if (isRemovedRetryRate(base, path)) return false;
  if (!applies(profile, path) || listMissingHeads(profile, path).length > 0) return matters(base, path);
  if (isReadElsewhere(base, path) || matters(base, path)) return true;
  // No other value of a text or list can be made up, so one that a rule reads counts as checked.
  return listValues(profile, path).length === 0 && listRulesReading(base, path).length > 0;
}

/** The inputs that the user stated and that the plan does not depend on, found by evaluating it with other values. */
export function listUnusedInputs(
  profile: Profile,
  evaluation: Evaluation,
  choice: DesignChoice,
): readonly UnusedInput[] {
  let readers: readonly Reader[] | undefined;
  const base = {
    ...createResult(profile, evaluation),
    readers: () => (readers ??= listReaders(profile)),
    choice,
    isShown: createMetricTest(contextOf(profile, evaluation.read), choice),
  };
  return [...profile.inputs.values()]
    .filter(isUserEntered)
    .filter(({ path }) => !isUsed(base, path))
    .map(({ path }) => explain(base, path));
}
