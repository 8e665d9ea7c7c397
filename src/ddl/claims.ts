import type { Plan } from '../model/index.ts';
import { hasSecondEffect, nameEffect, writeJoinsCompletion } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import { readClaimSeconds } from './design.ts';
import type { Dialect } from './dialect.ts';
import { writeAfter } from './effects.ts';
import { type KeyTable, scheduleKeys, type SqlTable, pauseLimit } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { completeClaim, findCompletedClaim, insertKey, takeOverClaim, whereKey } from './transactions.ts';

const token = 'claim_token';
const fence = ` AND ${token} = :${token}`;

export function scheduleClaims(plan: Plan, table: SqlTable): KeyTable {
  const scheduled = scheduleKeys(plan, table);
  // Cleanup goes by age alone, so a shorter retention would delete the claim of a running worker.
  return { ...scheduled, windowSeconds: Math.max(scheduled.windowSeconds, readClaimSeconds(plan)) };
}

/** The statements around an effect that is outside any transaction. */
export const buildClaimStatements = (sql: Dialect, plan: Plan, claims: KeyTable): readonly DdlPart[] => [
  buildAttempt(sql, plan, claims),
  buildExistingClaim(sql, plan, claims, readClaimSeconds(plan)),
  buildRelease(sql, claims),
];

export const describeToken = ({ store }: Dialect): string =>
  store.id === 'mysql' ? '16 random bytes' : 'a random UUID';

/** The completion, which commits on its own, or together with a write that follows the call. */
function listCompletion(sql: Dialect, plan: Plan, claims: KeyTable): readonly WrittenStatement[] {
  const completion = { ...completeClaim(sql, claims, fence), name: 'complete' };
  if (writeJoinsCompletion(plan.profile)) {
    const notes = [
      '0 rows: the claim is no longer yours. ROLLBACK, and do not acknowledge the message: the worker that took over may fail before its write.',
    ];
    return writeAfter(sql, { ...completion, notes }, pauseLimit(plan).seconds);
  }
  const notes = [
    'Run after the effect has succeeded. After an error, retry this statement, not the effect.',
    '0 rows: the claim is no longer yours, and another worker may repeat the effect. Log it and acknowledge the message.',
  ];
  return [{ ...completion, notes }];
}

function describeOrder({ profile }: Plan): readonly string[] {
  const call = nameEffect(profile);
  if (writeJoinsCompletion(profile))
    return [
      `Claim the key with autocommit, and make the ${call} outside any transaction. Then complete the claim and make your writes in one transaction.`,
      `A crash or stall before that commit repeats the ${call}, but not the writes. Give the ${call} a timeout that is shorter than the expiry of a claim.`,
    ];
  return [
    `Claim the key, apply ${hasSecondEffect(profile) ? 'both effects' : 'the effect'}, complete the claim, and then acknowledge the message. Each statement commits on its own: use autocommit, and keep no transaction open during the effect.`,
    'A crash or stall between the effect and the completion repeats the effect. Give the effect a timeout that is shorter than the expiry of a claim.',
  ];
}

function buildAttempt(sql: Dialect, plan: Plan, claims: KeyTable): DdlPart {
  const insert = insertKey(sql, claims, 'See "Existing claim".', [token]);
  return {
    title: 'Claim and completion',
    notes: [
      ...describeOrder(plan),
      ...(claims.keyColumns.some(({ use }) => use === 'handler')
        ? ['Each handler has its own claim. If handlers share a delivery, acknowledge it after all have finished.']
        : []),
    ],
    setup: [],
    application: sql.bind([
      {
        ...insert,
        name: 'claim',
        query: 'claim_key',
        notes: [
          `Pass ${describeToken(sql)} as the token, new for each attempt. 1 row: the claim is yours. ${writeJoinsCompletion(plan.profile) ? `Make the ${nameEffect(plan.profile)}` : 'Apply the effect'}.`,
          ...insert.notes,
          'After any other error, do not apply the effect or acknowledge the message. Start again.',
        ],
      },
      ...listCompletion(sql, plan, claims),
    ]),
  };
}

function buildExistingClaim(sql: Dialect, plan: Plan, claims: KeyTable, seconds: number): DdlPart {
  const expiry = printQuantity(seconds, 's');
  return {
    title: 'Existing claim',
    notes: [
      `A claim that is not completed expires after ${expiry}, by the clock of the database. Cleanup deletes it like a completed one, once it is older than the dedup window.`,
    ],
    setup: [],
    application: sql.bind([
      takeOverClaim(sql, claims, seconds, `, ${token} = :${token}`),
      findCompletedClaim(sql, plan, claims, seconds),
    ]),
  };
}

const buildRelease = (sql: Dialect, claims: KeyTable): DdlPart => ({
  title: 'Failed effect',
  notes: [],
  setup: [],
  application: sql.bind([
    {
      name: 'release',
      query: 'release_claim',
      sql: `DELETE FROM ${sql.qualify(claims.table)}\n${whereKey(sql, claims)}${fence} AND completed_at IS NULL`,
      notes: [
        'Run if the effect has failed, so that a retry need not wait for the expiry. After a timeout the effect may still be running: let the claim expire instead.',
        '0 rows: the claim is no longer yours. In either case, do not acknowledge the message.',
      ],
    },
  ]),
});
