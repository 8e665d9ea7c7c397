import { findSystemWithoutIdempotence } from '../delivery/resends.ts';
import type { ChoiceWord, ChoicePath, InputPath } from '../inputs/index.ts';
import { choice, chosen, flag, quantity } from '../inputs/profile.ts';
import type { DesignId, Role } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { keysAreSeparate } from '../stores/capabilities.ts';
import { evictionProviso } from '../tables/retention-inputs.ts';
import type { DesignContext, Kept } from './design.ts';

/** Conditions that several designs share, worded once. Each says what the profile has where it does not hold. */

type Verdict = Pick<Condition, 'holds' | 'instead'>;

/** Holds where nothing speaks against it; else the first thing that does is the reason. */
export function unless(...against: readonly (string | undefined)[]): Verdict {
  const instead = against.find((words) => words !== undefined);
  return instead === undefined ? { holds: true } : { holds: false, instead };
}

/** An input with its value, as a reason. */
export const because = (path: InputPath): string => `${path} is {${path}}`;

/** Whether the system in a role can provide or hold a design; undefined when no system is named there. */
export const offered = ({ profile }: DesignContext, role: Role, design: DesignId): boolean | undefined =>
  profile.systems?.[role]?.designs.includes(design);

/** What speaks against a design where the system in a role does not have it. */
export const refusedBy = (context: DesignContext, role: Role, design: DesignId): string | undefined =>
  offered(context, role, design) === false ? notOfferedBy(context.profile.systems?.[role]?.name ?? role) : undefined;

const notOfferedBy = (name: string): string => `not supported by ${name}`;

/** What speaks against an idempotent producer where nothing numbers what producers send. */
export function explainMissingIdempotence({ profile }: Pick<DesignContext, 'profile'>): string | undefined {
  const without = findSystemWithoutIdempotence(profile);
  return without === undefined ? undefined : notOfferedBy(without.name);
}

/** Something that only a code review can tell, unless the profile answers it. */
export function practice<Path extends ChoicePath>(
  { profile }: DesignContext,
  path: Path,
  good: readonly ChoiceWord<Path>[],
  { id, text, brief }: Pick<Condition, 'id' | 'text' | 'brief'>,
): Condition {
  const said = chosen(profile, path);
  const holds = said === undefined ? undefined : good.includes(said);
  const condition = { id, text, brief, holds, isPractice: true } as const;
  return holds === false ? { ...condition, instead: because(path) } : condition;
}

export const sourceIsALog = ({ profile }: DesignContext): Condition => ({
  id: 'source-is-a-log',
  text: 'The source is a partitioned log.',
  ...unless(choice(profile, 'source.kind') === 'log' ? undefined : because('source.kind')),
});

export function effectIsTransactional(context: DesignContext, design: DesignId): Condition {
  const { profile } = context;
  const kind = choice(profile, 'effect.kind');
  // Keys in a store of their own need no transaction. The pipeline ranks that as a weaker guarantee.
  const keepsKeysElsewhere = design === 'keyed-inbox' && keysAreSeparate(profile);
  return {
    id: 'effect-is-transactional',
    text: keepsKeysElsewhere
      ? 'The effect is a write to a store that the consumer controls.'
      : 'The effect is transactional, in a database that the consumer controls.',
    ...unless(
      kind === 'external-call' || kind === 'broker-write' ? because('effect.kind') : undefined,
      keepsKeysElsewhere || flag(profile, 'effect.transactional') === true
        ? undefined
        : because('effect.transactional'),
      keepsKeysElsewhere ? undefined : refusedBy(context, 'effect', design),
    ),
  };
}

export const businessKey = (context: DesignContext): Condition =>
  practice(context, 'practices.key', ['business'], {
    id: 'business-key-before-first-attempt',
    text: 'The key identifies the business operation and is created before the first attempt.',
    brief: 'the same key in every resend',
  });

export const uniqueAtCommit = (context: DesignContext): Condition =>
  practice(context, 'practices.uniqueness', ['constraint'], {
    id: 'unique-at-commit',
    text: 'A unique constraint or conditional write enforces the key; a prior read is not enough.',
  });

export const markerAndEffectTogether = (context: DesignContext): Condition =>
  practice(context, 'practices.marker', ['same-transaction'], {
    id: 'marker-and-effect-together',
    text: 'The key and the effect are written in one transaction.',
  });

export const duplicateIsAcknowledged = (context: DesignContext): Condition =>
  practice(context, 'practices.duplicates', ['acknowledged'], {
    id: 'duplicate-is-acknowledged',
    text: 'A detected duplicate is acknowledged, so that the broker does not redeliver it.',
  });

export const keysExpire = (context: DesignContext): Condition =>
  practice(context, 'practices.expiry', ['each-key'], {
    id: 'keys-expire',
    text: 'Keys expire by age, no sooner than the window and never all at once.',
  });

export const conditionalUpdate = (context: DesignContext): Condition =>
  practice(context, 'practices.fence', ['conditional-update'], {
    id: 'conditional-update',
    text: 'The stored offset is updated only if it equals the offset of the previous record, which stops a replaced consumer and one that skipped a record.',
  });

export function windowCoversTheHorizons({ profile, value, assumed }: DesignContext): Condition {
  const coverage = value('window.coverage');
  const given = assumed.map((path) => `${path} {${path}}`).join(', ');
  return {
    id: 'window-covers-the-horizons',
    step: 'sizing',
    compares: { needed: 'window.required', available: 'window.effective' },
    text:
      coverage === undefined
        ? 'The window ({window.effective}) covers the longest duplicate delay, which has no known bound.'
        : `The window ({window.effective}) covers the longest duplicate delay ({window.required}${given === '' ? '' : `, assuming ${given}`}).`,
    // An assumption can refuse a window, and never vouch for one.
    holds:
      coverage === undefined || (coverage >= 1 && (given !== '' || evictionProviso(profile) !== undefined))
        ? undefined
        : coverage >= 1,
  };
}

export function shortWindowCovers({ value }: DesignContext): Condition {
  const [window, required] = [value('narrowCheck.window'), value('narrowCheck.required')];
  return {
    id: 'short-window-covers-resends',
    step: 'sizing',
    compares: { needed: 'narrowCheck.required', available: 'narrowCheck.window' },
    ...(window === undefined || required === undefined
      ? { text: 'The short dedup window covers the longest resend delay.', holds: undefined }
      : {
          text: 'The short dedup window ({narrowCheck.window}) covers the longest resend delay ({narrowCheck.required}).',
          holds: window >= required,
        }),
  };
}

export function brokerHasWindow(context: DesignContext): Condition {
  const { profile } = context;
  const remembers = quantity(profile, 'producer.brokerWindow') !== undefined;
  const isOffered = offered(context, 'producer', 'broker-dedup');
  return {
    id: 'broker-has-a-window',
    text:
      isOffered === true && !remembers
        ? `The broker deduplicates by message id. ${profile.systems?.producer?.name ?? 'It'} supports this; set producer.brokerWindow to its window.`
        : 'The broker deduplicates by message id.',
    ...(isOffered === true && !remembers
      ? { holds: undefined }
      : unless(remembers ? undefined : 'producer.brokerWindow is not set')),
  };
}

/** Broken only where the client switches it off by itself: one that is off can be switched on. */
export function producerIsIdempotent({ profile }: DesignContext): Condition {
  const acks = chosen(profile, 'practices.acks');
  const isWeak = acks === 'leader' || acks === 'none';
  return {
    id: 'producer-is-idempotent',
    text: 'The producer has idempotence enabled and acks=all, and its session outlives its retries.',
    ...(isWeak
      ? { holds: false, instead: because('practices.acks'), isPractice: true }
      : { holds: flag(profile, 'producer.idempotent') === true ? true : undefined }),
  };
}

/** A table of keys in the database of the effect, as expressions over the sheet. */
interface Keys {
  readonly rows: string;
  readonly bytes: string;
  /** Rows among which the next key may fall: of the whole table, or of one partition. */
  readonly among: string;
  readonly insertsPerSecond: string;
  readonly updatesPerSecond?: string;
  readonly deletesPerSecond?: string;
  /** The share of messages that leave a key. */
  readonly share?: string;
}

/** Of the rate with one insert more in each transaction, the part that is left where only a share of them has it. */
const diluted = (rate: string, share: string | undefined): string =>
  share === undefined ? rate : `1 / (1 + ${share} * (1 / ${rate} - 1))`;

/**
 * What keeping such a table costs. Random keys fall among all its pages: one that is not in memory is read first, and one
 * that no insert touched since the last checkpoint is logged whole.
 */
export function keptKeys({
  rows,
  bytes,
  among,
  insertsPerSecond,
  updatesPerSecond,
  deletesPerSecond,
  share,
}: Keys): Kept {
  const tree = `(${among} * inbox.treeBytesPerRow)`;
  const missed = `inbox.key.isRandom * positive(1 - inbox.memory / ${tree})`;
  const slowed = (rate: string, read: string): string =>
    `(1 / (1 + (1 / ${rate} - 1) * either(1 + (1 / ${read} - 1) / missesMeasured * ${missed}, 1)))`;
  const pages = `${tree} / heapPageBytes`;
  const betweenCheckpoints = `(${insertsPerSecond} * inbox.checkpointInterval)`;
  const pageImages = `(inbox.key.isRandom > 0 ? ${pages} * (1 - exp(-${betweenCheckpoints} * pagePerRow / (${pages}))) / ${betweenCheckpoints} * postgres.leafFill * heapPageBytes : inbox.fullPageImagesPerRow)`;
  const inserted = `${insertsPerSecond} * (inbox.walPerInsert + ${pageImages})`;
  return {
    rows,
    bytes,
    writesPerSecond: [insertsPerSecond, updatesPerSecond, deletesPerSecond]
      .filter((rate) => rate !== undefined)
      .join(' + '),
    throughputLow: diluted('overhead.inboxLow', share),
    throughputHigh: diluted('overhead.inboxHigh', share),
    inStore: {
      walPerSecond: deletesPerSecond === undefined ? inserted : `${inserted} + ${deletesPerSecond} * walDeleteBytes`,
      pagesPerInsert: `${missed} * pagePerRow`,
      throughputLow: diluted(slowed('overhead.inboxLow', 'rateFromDisk'), share),
      throughputHigh: diluted(slowed('overhead.inboxHigh', 'rateFromCache'), share),
    },
  };
}

/** Horizons that are far below the window are far from changing the answer. */
const most = 3;

/** Each horizon with the inputs that say how late its duplicate can be: the first that is given counts. */
const horizons = [
  ['horizon.outage', 'horizons.outage'],
  ['horizon.replay', 'horizons.replay', 'source.retention'],
  ['horizon.deadLetter', 'horizons.deadLetter', 'source.deadLetterRetention'],
  ['horizon.redelivery', 'horizons.redelivery', 'source.lease', 'consumer.pollInterval'],
  ['horizon.producerRetry', 'horizons.producerRetry'],
  ['horizon.upstream', 'producer.upstreamHorizon'],
  ['horizon.outbox', 'outbox.outage', 'outbox.claimLease', 'outbox.restartTime'],
] as const;

/** What the longest horizons follow from, as far as the profile gives it. */
export function longestHorizons({ profile, value }: DesignContext): readonly InputPath[] {
  const given = horizons.flatMap(([figure, ...paths]) => {
    const seconds = value(figure);
    const path = paths.find((candidate) => quantity(profile, candidate) !== undefined);
    return seconds === undefined || path === undefined ? [] : [{ path, seconds }];
  });
  return given
    .toSorted((one, other) => other.seconds - one.seconds)
    .slice(0, most)
    .map(({ path }) => path);
}
