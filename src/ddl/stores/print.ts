// Prints the `ddl` output for a dedup store without SQL, such as Redis: Lua or JavaScript code, with instructions in
// comments. `problems` are the plan's findings, which are printed below the title.
import { InputError } from '../../errors/input-error.ts';
import { cleanupOf, commitsWithEffect, findStore, type Plan, storeOf } from '../../model/index.ts';
import { printQuantity } from '../../units/index.ts';
import { adoptionPage, describeAdoption } from '../adoption.ts';
import { describeBatch } from '../batch/words.ts';
import { describeChoice } from '../choice.ts';
import { comment, joinBlocks } from '../comments.ts';
import { describeDesign, describeDeployment, keysOwnRow, listSpecs, printTitle, readClaimSeconds } from '../design.ts';
import { describeRetention, readKeys } from '../keys.ts';
import { describeLog } from '../log.ts';
import { describeUniqueColumns } from '../message-key.ts';
import { describeAcknowledgement, describeWait } from '../replies.ts';
import { describeRowBatch, layOutRow, listRowConditions } from '../row.ts';
import type { DdlOptions, Preface } from '../schema.ts';
import { describeSide, separateNote } from '../steps.ts';
import { layOutTable, listNames } from '../table.ts';
import { requireStatedWindow } from '../upgrade-window.ts';
import type { Module, Snippet, StoreCode, StoreDesign, StoreKeys } from './code.ts';

const marks = { lua: '--', mjs: '//' } as const;

function readDesign(plan: Plan, { id }: StoreCode, { upgrade = false }: DdlOptions): StoreDesign {
  const store = findStore(id) ?? storeOf(plan.profile);
  const tables = listSpecs(plan, 'consumer').map((spec) => layOutTable(plan.profile, spec, store));
  const keys = tables.find(({ spec }) => spec.role !== 'offsets');
  const offsets = tables.find(({ spec }) => spec.role === 'offsets');
  // Deployed scripts cannot be read, and no release that needs an upgrade stored offsets in Redis.
  if (upgrade && id === 'redis' && offsets !== undefined && plan.review === undefined) {
    const message = `the planner chose stored offsets, which cannot replace scripts for dedup keys. Name the design that you have deployed. To change it, see ${adoptionPage}`;
    throw new InputError([{ place: '--upgrade', message, example: '--design inbox-table' }]);
  }
  if (upgrade && keys !== undefined) requireStatedWindow(keys);
  const claimSeconds = keys?.context.steps.includes('claim-key') === true ? readClaimSeconds(plan) : undefined;
  return {
    upgrade,
    log: offsets && describeLog(offsets),
    keys: keys && {
      ...readKeys(plan, keys),
      claimSeconds,
      withEffect: offsets !== undefined || commitsWithEffect(plan.profile, keys.spec),
      waitNotes: claimSeconds === undefined ? [] : describeWait(plan, claimSeconds),
    },
  };
}

function describeKeys({ profile }: Plan, keys: StoreKeys): readonly string[] {
  const { spec, layout, context, claimSeconds, withEffect } = keys;
  const notes = [
    `${describeRetention(keys)} A TTL does not wait for consumers, so the window must outlast their longest outage.`,
    'The keys belong to one consumer group on one topic or queue. Another group that shared them would lose its messages.',
    ...describeUniqueColumns(keys),
  ];
  if (keys.otherSeconds !== undefined) notes.push('Set message.resendable to false for the shorter window.');
  if (claimSeconds !== undefined) notes.push(`A claim expires after ${printQuantity(claimSeconds, 's')}.`);
  if (!withEffect) {
    notes.push(
      claimSeconds === undefined
        ? separateNote
        : 'The key does not commit with the effect: a crash after the effect, or a worker that outlasts its claim, repeats the effect.',
    );
  }
  if (context.store !== storeOf(profile)) {
    notes.push(`The plan is for another store. Set --store to ${context.store.id} to size and check this one.`);
  } else if (cleanupOf(profile, spec) !== 'ttl') {
    notes.push('The plan sizes batched deletes, but these keys expire by TTL. Set inbox.retention.kind to ttl.');
  }
  const extras = [
    ...listNames(layout.columns.filter(({ use }) => use === 'extra')),
    ...layout.indexes.flatMap(({ name, isForCleanup }) => (isForCleanup === true ? [] : `an index on ${name}`)),
  ];
  if (extras.length > 0) notes.push(`The plan also sizes what you add yourself: ${extras.join(', ')}.`);
  return notes;
}

function buildTableModule(plan: Plan, store: StoreCode, options: DdlOptions): Module {
  const design = readDesign(plan, store, options);
  const built = store.build(design);
  const notes = [
    ...(design.keys ? describeKeys(plan, design.keys) : []),
    ...(design.log ? [design.log.notes.identity] : []),
    ...built.notes,
    ...(store.describeBatch ? describeBatch(plan, store.describeBatch) : []),
  ];
  return { ...built, notes };
}

function buildRowModule(plan: Plan, { id, buildRow }: StoreCode): Module | undefined {
  if (buildRow === undefined || !keysOwnRow(plan)) return undefined;
  const row = layOutRow(plan, findStore(id) ?? storeOf(plan.profile));
  const built = buildRow(row);
  const notes = [
    ...describeUniqueColumns(row),
    ...listRowConditions(plan, row),
    ...built.notes,
    ...describeRowBatch(plan, 'run the inserts concurrently. They need no transaction.'),
  ];
  return { ...built, notes };
}

function buildCode(plan: Plan, store: StoreCode, options: DdlOptions, preface: Preface) {
  const { notes, schema, queries } = buildRowModule(plan, store) ?? buildTableModule(plan, store, options);
  const mark = marks[store.extension];
  const head = [
    printTitle(plan, store.subject),
    ...preface.problems,
    ...describeDesign(plan),
    ...describeChoice(plan, options),
    ...preface.describeSteps(),
    ...notes,
    ...describeAcknowledgement(plan),
    ...describeDeployment(plan),
    ...describeAdoption(plan),
  ];
  const print = (snippets: readonly Snippet[]): string =>
    joinBlocks([
      comment(head, mark),
      ...snippets.map((snippet) => [
        ...(snippet.name === undefined ? [] : [`${mark} name: ${snippet.name}`]),
        ...comment(snippet.notes, mark),
        snippet.code,
      ]),
    ]);
  return { schema, queries, print };
}

/** The consumer's code as one script. If the producer has an outbox, comments at the end describe it. */
export function printStoreScript(plan: Plan, store: StoreCode, options: DdlOptions, preface: Preface): string {
  const { schema, queries, print } = buildCode(plan, store, options, preface);
  const outbox = describeSide(plan, 'producer').map((lines) =>
    lines.map((line) => `${marks[store.extension]} ${line}`),
  );
  // A helper that both files of --directory need must be declared only once.
  return print([
    ...new Set([...schema, ...queries]),
    ...outbox.map((lines) => ({ notes: [], code: lines.join('\n') })),
  ]);
}

export function printStoreFiles(
  plan: Plan,
  store: StoreCode,
  options: DdlOptions,
  preface: Preface,
): readonly { readonly name: string; readonly text: string }[] {
  const { schema, queries, print } = buildCode(plan, store, options, preface);
  const files = new Map<string, readonly Snippet[]>(schema.length === 0 ? [] : [['schema', schema]]);
  for (const query of queries) {
    const { name = 'queries' } = query;
    files.set(name, [...(files.get(name) ?? []), query]);
  }
  return [...files].map(([name, snippets]) => ({ name: `consumer.${name}.${store.extension}`, text: print(snippets) }));
}
