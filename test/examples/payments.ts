import { expect } from 'vitest';
import type { Connection } from '../ddl/servers.ts';

export const listNumbers = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at);

/** Payment n adds 1 to account n, so a balance is the number of times that it was applied. */
export const listPayments = (from: number, to: number, fields: object = {}): readonly string[] =>
  listNumbers(from, to).map((account) => JSON.stringify({ id: `payment-${account}`, account, amount: 1, ...fields }));

export async function expectAppliedOnce(
  { database }: { readonly database: Connection },
  payments: readonly number[],
): Promise<void> {
  const { rows } = await database.query('SELECT id::integer, balance::integer FROM account ORDER BY id');
  expect(rows).toEqual(payments.map((id) => ({ id, balance: 1 })));
}
