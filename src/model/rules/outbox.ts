import { publishesOnly, skipsClaimedRows } from '../delivery/relay.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { choice, readOptionalChoice, quantity, text, type Profile } from '../inputs/profile.ts';
import { reconfigure } from '../recommend/decision.ts';
import { databaseOf, findEngine } from '../stores/index.ts';
import { proposeRecommended } from './propose-design.ts';
import { isHarmful, type RuleResult, type Rule, type RuleContext } from './rule.ts';

/** A new id for each publish hides that two messages are one event. */
const unrecognised = (profile: Profile): string =>
  readOptionalChoice(profile, 'practices.key') === 'random-per-attempt' ||
  readOptionalChoice(profile, 'practices.key') === 'broker-assigned'
    ? '. Consumers cannot detect these duplicates, because each publish gets a new id'
    : '';

/** What Debezium does if its stored offset is no longer in the WAL. */
function afterLostSlot(profile: Profile): string {
  switch (readOptionalChoice(profile, 'outbox.snapshot')) {
    case 'never':
    case 'no_data':
      return 'Changes made during the outage are never published.';
    case 'when_needed':
    case 'always':
      return 'The connector then takes a new snapshot and republishes whole tables.';
    case 'initial':
      return 'Depending on its version, the connector then fails or skips the missing changes.';
    default:
      return 'The snapshot mode (outbox.snapshot) determines whether the connector skips changes or republishes whole tables.';
  }
}

/**
 * Reports an outbox that is in another store than the business data. That is certain only for a service with no
 * consumer. Otherwise `effect.system` is the consumer's database, and the producer's data may be elsewhere.
 */
function checkOutboxStore(profile: Profile): RuleResult | undefined {
  const [outbox, data] = [findEngine(text(profile, 'outbox.store')), databaseOf(profile)];
  if (outbox === undefined || data === undefined || outbox.id === data.id) return undefined;
  const isCertain = publishesOnly(profile);
  if (!isCertain && outbox.transactions) return undefined;
  return {
    ...(!isCertain && { level: 'warning' }),
    message: `An outbox in ${outbox.name} shares no transaction with data in ${data.name}. A crash between the two writes leaves a change without its event, or an event without its change.`,
    inputs: ['outbox.store', 'effect.system'],
    fix: { 'outbox.store': data.id },
    advice: `Keep the outbox in ${data.name}${isCertain ? '' : ", or wherever the producer's own data is"}, and write both in one transaction.`,
  };
}

/**
 * Proposes an outbox. Its relay publishes some events twice, so if the stated design would apply those duplicates, the
 * fix also switches to a design that removes them, if one is recommended.
 */
function proposeOutbox(context: RuleContext): Pick<RuleResult, 'fix' | 'advice'> {
  const fix = { 'practices.publishes': 'outbox' };
  const advice = 'Insert the event into an outbox table in the same transaction, and publish it with a relay.';
  const { stated, selected } = context.choice();
  if (stated === undefined || selected.passes?.outboxRelay !== 'all' || toleratesDuplicates(context.profile))
    return { fix, advice };
  const after = reconfigure(context.profile, fix);
  const { recommended } = after.choice;
  if (recommended.passes?.outboxRelay === 'all')
    return { fix, advice: `${advice} The relay can publish an event twice.` };
  const design = proposeRecommended(after.context, { recommended, selected });
  return { fix: { ...fix, ...design.fix }, advice: `${advice} The relay can publish an event twice. ${design.advice}` };
}

export const outboxRules: readonly Rule[] = [
  {
    id: 'outbox.dual-write',
    level: 'failure',
    when: 'Events are published, or written to an outbox, outside the database transaction (a dual write).',
    why: 'A crash between the two writes leaves a change without an event, or an event without a change. Retries cannot repair this.',
    risk: 'dual-write',
    check: (context) => {
      const { profile } = context;
      const publishes = readOptionalChoice(profile, 'practices.publishes');
      if (!isHarmful(profile)) return undefined;
      if (publishes === undefined || publishes === 'outbox') return checkOutboxStore(profile);
      return {
        message:
          publishes === 'after-commit'
            ? 'Events ({traffic.perDay}) are published after the commit. A crash in between loses the event for a committed change.'
            : 'Events ({traffic.perDay}) are published before the commit. A rollback leaves an event for a change that never happened.',
        figures: ['traffic.perDay'],
        inputs: ['practices.publishes'],
        ...proposeOutbox(context),
      };
    },
  },
  {
    id: 'outbox.marked-before-published',
    level: 'failure',
    when: 'The relay marks rows as published before it publishes them.',
    why: 'After a crash between the two steps, the marked rows are never published.',
    risk: 'relay-loses',
    applies: ({ profile }) =>
      isHarmful(profile) && readOptionalChoice(profile, 'practices.relayOrder') === 'mark-then-publish',
    message:
      'The relay marks rows before it publishes them, so each crash ({outbox.restartRate}) loses up to {outbox.batch}.',
    figures: ['duplicates.outboxRelayWorst'],
    fix: { 'practices.relayOrder': 'publish-then-mark' },
    advice: 'Publish first, then mark the rows. Deduplicate at the consumer.',
  },
  {
    id: 'outbox.claim-never-freed',
    level: 'failure',
    when: 'A relay claims rows with a flag that never expires.',
    why: 'If the relay crashes, its rows are never published, while the other relays look healthy.',
    risk: 'relay-stalls',
    applies: ({ profile }) => readOptionalChoice(profile, 'outbox.claim') === 'permanent-mark',
    message: 'Relay claims never expire, so a crash leaves up to {outbox.batch} permanently unpublished.',
    fix: { 'outbox.claim': 'skip-locked' },
    advice: 'Claim rows with a session-level lock or an expiring lease.',
  },
  {
    id: 'outbox.no-claim',
    level: 'warning',
    when: 'Several relays read the same rows without locking them.',
    why: 'Every relay can publish every event, even without a crash.',
    risk: 'stored-twice',
    check: (context) => {
      const { profile, value } = context;
      if (readOptionalChoice(profile, 'outbox.claim') !== 'none' || quantity(profile, 'outbox.relays') === 1)
        return undefined;
      const isCounted = value('outbox.copiedPerDay') !== undefined;
      return {
        message: isCounted
          ? `The {outbox.relays} relays read the same rows without locking them, and republish up to {outbox.copiedPerDay}${unrecognised(profile)}.`
          : `Several relays read the same rows without locking them. Each extra relay republishes up to {traffic.perDay}${unrecognised(profile)}.`,
        figures: isCounted ? ['outbox.copiedPerDay', 'outbox.copies'] : ['traffic.perDay'],
        inputs: ['outbox.claim', 'outbox.relays'],
        // Relays that skip locked rows would reorder the events.
        ...(choice(profile, 'source.order') === 'required'
          ? {
              fix: { 'outbox.claim': 'session-lock' },
              advice:
                'Let only the relay that holds a lock publish. If order does not matter, share the rows with FOR UPDATE SKIP LOCKED instead.',
            }
          : {
              fix: { 'outbox.claim': 'skip-locked' },
              advice: 'Lock rows with FOR UPDATE SKIP LOCKED before publishing, or run one relay.',
            }),
      };
    },
  },
  {
    id: 'outbox.relays-reorder',
    level: 'warning',
    when: 'Order is required, and several relays publish different rows at the same time.',
    why: 'A later event reaches the broker first whenever its relay is faster.',
    risk: 'reordered',
    applies: ({ profile }) =>
      (quantity(profile, 'outbox.relays') ?? 1) > 1 &&
      choice(profile, 'source.order') === 'required' &&
      skipsClaimedRows(profile),
    message: 'The {outbox.relays} relays publish in parallel, so events with the same key can be reordered.',
    inputs: ['outbox.relays', 'outbox.claim', 'source.order'],
    advice:
      'Run one active relay that publishes in batches, or give each relay its own share of the record keys. If order does not matter, set source.order to none.',
  },
  {
    id: 'outbox.dead-rows',
    level: 'warning',
    when: 'A long transaction leaves more dead rows than live rows in the outbox.',
    why: 'The relay has to scan dead index entries, so polls take seconds instead of milliseconds.',
    applies: ({ profile: { inputs }, value }) =>
      (inputs.has('outbox.longestTransaction') || inputs.has('effect.longestTransaction')) &&
      (value('outbox.deadRows') ?? 0) > (value('outbox.rows') ?? Infinity),
    message:
      'During the longest transaction, dead rows in the outbox reach {outbox.deadRows}, compared with {outbox.rows} live. Dead entries per index reach {outbox.deadEntries}.',
    figures: ['outbox.deadRows', 'outbox.deadEntries', 'outbox.rows'],
    advice:
      'Avoid long transactions (reports, backups, idle sessions) in the outbox database. If the table is your own, you can also drop partitions instead of deleting rows.',
  },
  {
    id: 'outbox.slot-lost',
    level: 'failure',
    when: 'A connector outage accumulates more WAL than the replication slot can retain.',
    why: 'Either the slot is invalidated, or the disk fills and the database stops accepting writes.',
    risk: 'connector-outage',
    check: ({ profile, value }) => {
      const held = value('outbox.slot.held');
      const cap = quantity(profile, 'outbox.slotCap') ?? Infinity;
      const free = quantity(profile, 'outbox.freeDisk') ?? Infinity;
      if (held === undefined || held <= Math.min(cap, free)) return undefined;
      return {
        message:
          cap <= free
            ? `During a connector outage, the replication slot must retain {outbox.slot.held} of WAL, but its limit is {outbox.slotCap}. The slot is invalidated after {outbox.slot.timeToFull}. ${afterLostSlot(profile)}`
            : 'During a connector outage, the replication slot retains {outbox.slot.held} of WAL, but only {outbox.freeDisk} is free. The database stops after {outbox.slot.timeToFull}.',
        figures: ['outbox.slot.held', 'outbox.slot.timeToFull', 'outbox.slot.walPerSecond'],
        inputs: ['outbox.slotCap'],
        advice: 'Alert on replication slot lag, and allow enough WAL space for the longest outage.',
      };
    },
  },
  {
    id: 'outbox.relay-behind',
    level: 'warning',
    when: "The age of the oldest unpublished event exceeds the relay's restart time.",
    why: 'The relay has a backlog, which delays every consumer.',
    applies: ({ profile }) => {
      const oldest = quantity(profile, 'outbox.oldestUnpublished');
      const restart = quantity(profile, 'outbox.restartTime');
      return oldest !== undefined && restart !== undefined && oldest > restart;
    },
    message:
      'The oldest unpublished event is {outbox.oldestUnpublished} old, more than a relay restart ({outbox.restartTime}) explains. The relay is behind by {outbox.backlog}.',
    figures: ['outbox.backlog'],
    advice: 'Publish in larger batches or with more relays, and alert on the age of the oldest event.',
  },
];
