import { connectPglite } from '../pglite.ts';
import { describeBatches } from './batch.ts';
import { describeClaims } from './claims.ts';
import { describeInbox } from './inbox.ts';
import { describeSqlRow } from './row.ts';
import { type Borrow, defineSql, forms } from './sql.ts';
import { sampleCases } from '../../sample-cases.ts';

/** PGlite has one connection, so workers take turns. */
async function open(): Promise<Borrow> {
  const connection = await connectPglite();
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(() => work(connection));
    last = result.catch(() => undefined);
    return result;
  };
}

describeBatches({ name: 'PGlite', dialect: 'postgres', open });
// The server tests run each suite in both forms on PostgreSQL.
describeSqlRow('PGlite', 'postgres', open, [...sampleCases(forms.toReversed(), 2)]);

for (const subject of defineSql('PGlite', 'postgres', open, [...sampleCases(forms, 2)])) {
  describeInbox(subject);
  describeClaims(subject);
}
