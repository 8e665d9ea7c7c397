import * as v from 'valibot';

// PostgreSQL rejects an empty, overlong or NUL-containing key on every attempt, which would block the partition.
// ASCII also excludes malformed Unicode, where two different keys can decode to the same text.
const keySchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.looseObject({ id: v.pipe(v.string(), v.regex(/^[!-~]{1,100}$/)) }),
);
const integer = v.pipe(v.number(), v.safeInteger());
const transferSchema = v.object({ account: integer, amount: integer });

interface Payment {
  readonly key: string;
  readonly account: number;
  readonly amount: number;
}

interface Rejection {
  readonly key: string | null;
  readonly reason: string;
}

export function parsePayment(payload: Buffer | null): Payment | Rejection {
  const keyed = v.safeParse(keySchema, payload?.toString());
  if (!keyed.success) return { key: null, reason: 'invalid key' };
  const key = keyed.output.id;
  const transfer = v.safeParse(transferSchema, keyed.output);
  return transfer.success ? { key, ...transfer.output } : { key, reason: 'invalid payment' };
}
