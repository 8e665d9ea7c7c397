// Rules for an inbox or outbox that has no cleanup, and so grows without limit. A `section` is `inbox` or `outbox`: the
// part of the profile that describes the table.
import { printEstimate, printQuantity } from '../../units/index.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { findKeyTable, hasTable } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { constants } from '../formula/constants.ts';
import { lacksCleanup } from '../inputs/library.ts';
import {
  choice,
  readOptionalChoice,
  findOwningLibrary,
  type Profile,
  quantity,
  type TableSection,
} from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { findJobIndex } from '../tables/cleanup-index.ts';
import { statedInbox } from '../tables/inbox.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { outboxTable } from '../tables/outbox.ts';
import { dedupTable } from '../tables/dedup-table.ts';
import { cleanupOf, sectionOf, type TableSpec } from '../tables/table.ts';
import { isUncleaned, keepsKeysForever } from '../tables/uncleaned.ts';
import { reword, type RuleResult, type HarmlessCheck, type Rule, type RuleContext } from './rule.ts';

const day = constants.oneDay.value;

/** The table of a section that nothing cleans, if there is one. */
function findUncleaned(context: RuleContext, section: TableSection): TableSpec | undefined {
  if (section === 'outbox') return isUncleaned(context.profile, 'outbox') ? outboxTable : undefined;
  return keepsKeysForever(context.profile) ? (findKeyTable(context.choice().selected) ?? statedInbox) : undefined;
}

type Proposal = Required<Pick<RuleResult, 'fix' | 'advice'>>;

function nameMissingIndex(profile: Profile, section: TableSection): string | undefined {
  const missing = findJobIndex(profile, section);
  if (missing === undefined) return undefined;
  // Braces in a user's names must not become placeholders.
  return missing.time ? `an index on ${missing.time.name.replaceAll(/[{}]/g, '')}` : 'an indexed time column';
}

function proposeOutboxCleanup({ profile }: RuleContext): Proposal {
  const index = nameMissingIndex(profile, 'outbox');
  const retention = quantity(profile, 'outbox.rowRetention');
  return {
    fix: {
      ...(choice(profile, 'outbox.retention.kind') === 'none' && {
        'outbox.retention.kind': storeOf(profile, 'outbox').ttl === undefined ? 'delete' : 'ttl',
      }),
      ...(publishesOnly(profile) &&
        readOptionalChoice(profile, 'practices.expiry') === 'none' && { 'practices.expiry': 'each-key' }),
      ...(retention === undefined && { 'outbox.rowRetention': day }),
    },
    advice: `Remove published rows after ${printQuantity(retention ?? day, 's')}${index === undefined ? '' : ` and add ${index}`}, or delete each row as it is published.`,
  };
}

const removals = {
  ttl: 'Let keys expire by TTL after',
  'drop-partitions': 'Add a job that drops partitions older than',
  delete: 'Add a job that deletes rows older than',
};

function adviseRemoval(profile: Profile, table: TableSpec, age: string): string {
  const [method, library] = [cleanupOf(profile, table), findOwningLibrary(profile)];
  const removal = `${removals[method === 'never' ? 'delete' : method]} ${age}`;
  const index = nameMissingIndex(profile, 'inbox');
  const job = index === undefined ? removal : `${removal}, and ${index}`;
  if (library?.table === undefined) return `${job}.`;
  if (lacksCleanup(library)) return `${job}; ddl prints ${index === undefined ? 'it' : 'both'}.`;
  return `Enable the cleanup of ${library.name}${index === undefined ? '' : `, and add ${index}`}.`;
}

function proposeKeyCleanup(context: RuleContext, table: TableSpec): Proposal {
  const { profile } = context;
  const { selected, stated } = context.choice();
  const expiry = { 'practices.expiry': 'each-key' };
  const window = evaluateWith(profile, expiry).value(table === dedupTable ? 'narrowCheck.window' : 'window.configured');
  // The planner may have inferred that the service has an inbox only from the missing cleanup. The fix then also sets
  // `design`, so that adding a cleanup does not switch the plan to another design.
  const [design] =
    stated?.input === 'inbox.retention.kind' && hasTable(selected, 'keys') ? (selected.choices ?? []) : [];
  return {
    fix: { ...expiry, ...(design !== undefined && { design }) },
    advice: adviseRemoval(profile, table, window === undefined ? 'the dedup window' : printEstimate(window, 's')),
  };
}

/**
 * The fix and advice that add a cleanup, if the table lacks one. More capacity is no fix, because the table would only
 * reach the limit later.
 */
export function proposeCleanup(context: RuleContext, section: TableSection): Proposal | undefined {
  const table = findUncleaned(context, section);
  if (table === undefined) return undefined;
  return section === 'outbox'
    ? reword('outbox.never-cleaned', proposeOutboxCleanup(context), context.profile)
    : proposeKeyCleanup(context, table);
}

/**
 * A clause that says when the table fills the stated free disk or memory. Empty if the disk fills within a year,
 * because the disk capacity check reports that.
 */
function describeFilling({ profile, read }: RuleContext, table: TableSpec, bytesPerSecond: number): string {
  const [section, time] = [sectionOf(table), metricOf(table, 'timeToFull')];
  if (storeOf(profile, section).medium !== 'memory')
    return read(time) > constants.oneYear.value
      ? `, and fills the {${section}.freeDisk} of free disk in {${time}}`
      : '';
  const free =
    inputNumber(profile, 'inbox.availableMemory') - (read('inbox.measured.bytes') || read('inbox.bytesToday') || 0);
  return free > 0 ? `, and fills its memory within ${printEstimate(free / bytesPerSecond, 's')}` : '';
}

function describeGrowth(context: RuleContext, table: TableSpec): Pick<RuleResult, 'message' | 'related'> {
  const { value, profile } = context;
  const [rate, size] = ['insertsPerSecond', 'bytesPerRow'].map((name) => value(metricOf(table, name)));
  const owned = findOwningLibrary(profile, sectionOf(table))?.table;
  const name = owned ? `The table ${owned.name}` : table === outboxTable ? 'The outbox' : 'The table';
  const isInMemory = storeOf(profile, sectionOf(table)).medium === 'memory';
  const subject = isInMemory ? 'Keys never expire, so the store grows' : `${name} is never cleaned, so it grows`;
  if (rate === undefined || size === undefined) return { message: `${subject} without limit.` };
  return {
    message: `${subject} by ${printEstimate(rate * day, 'row')} (${printEstimate(rate * day * size, 'B')}) per day without limit${describeFilling(context, table, rate * size)}. It is sized as it will be in a year.`,
    related: [...(table === outboxTable ? [] : ['inbox.dayRows']), metricOf(table, 'bytes')],
  };
}

const checkSection =
  (section: TableSection) =>
  (context: RuleContext): RuleResult | undefined => {
    const [table, proposal] = [findUncleaned(context, section), proposeCleanup(context, section)];
    return table && proposal && { ...describeGrowth(context, table), ...proposal };
  };

/** Free disk that lasts longer than this makes a missing cleanup harmless: a service is seldom planned for longer. */
const lifetimeYears = 10;

const ifRoomLasts =
  (section: TableSection): HarmlessCheck =>
  (context) => {
    const table = findUncleaned(context, section);
    const isOnDisk = storeOf(context.profile, section).medium !== 'memory';
    return table && isOnDisk && context.read(metricOf(table, 'timeToFull')) > lifetimeYears * constants.oneYear.value
      ? 'That leaves enough room, so it needs no cleanup.'
      : undefined;
  };

export const uncleanedRules: readonly Rule[] = [
  {
    id: 'inbox.set-never-expires',
    level: 'failure',
    needsConsumer: true,
    when: `Nothing removes old dedup keys. It is a note if the stated free disk lasts over ${lifetimeYears} years.`,
    why: 'The store grows until its disk or memory is full.',
    harmless: ifRoomLasts('inbox'),
    check: checkSection('inbox'),
  },
  {
    id: 'outbox.never-cleaned',
    level: 'failure',
    when: `Nothing removes published rows from the outbox. It is a note if the stated free disk lasts over ${lifetimeYears} years.`,
    why: "The table grows until the disk of the producer's database is full.",
    harmless: ifRoomLasts('outbox'),
    check: checkSection('outbox'),
  },
];
