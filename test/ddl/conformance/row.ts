import { describe, expect, test } from 'vitest';
import type { DdlDialect } from '../../../src/ddl/index.ts';
import { errorCode } from '../error-code.ts';
import { type Consumer, testDeliveries } from './deliveries.ts';
import { type Message, nilUuid } from './handler.ts';
import { type Borrow, forms, isListedAsInvalid, loadQueries, type Printed } from './sql.ts';

export const describeInsert = (store: string, flags = '--peak 1x'): string =>
  `--source sqs --database ${store} --throughput 5/s --effect insert ${flags}`;

/** What the unique key on an inserted row must do in every store. Its balance is the number of rows. */
export function testRow(install: (flags?: string) => Promise<Consumer>): void {
  testDeliveries(install);

  test('gives each handler its own row', async () => {
    const { deliver } = await install('--set workload.handlers=2');
    const outcomes = [];
    for (const handler of ['a', 'b', 'a', '']) outcomes.push(await deliver({ handler, message_key: 'order-1' }));
    expect(outcomes).toEqual(['applied', 'applied', 'duplicate', 'invalid']);
  });
}

/** @param deliver writes to a table that is also unique on `amount` */
export async function checkOtherIndex({ deliver, readBalance }: Consumer): Promise<void> {
  const first = { message_key: 'a', amount: 1 };
  expect([await deliver(first), await deliver(first)]).toEqual(['applied', 'duplicate']);
  await expect(deliver({ message_key: 'b', amount: 1 })).rejects.toThrow(/duplicate/i);
  expect([await deliver({ message_key: 'b', amount: 2 }), await readBalance()]).toEqual(['applied', 2]);
}

function createConsumer(borrow: Borrow, printed: Printed): Consumer {
  const { find, execute } = loadQueries(printed);
  return {
    deliver: (message: Message) =>
      borrow(async (connection) => {
        try {
          const { changed } = await execute(connection, 'insert_row', { amount: 1, ...message });
          return changed === 1 ? 'applied' : 'duplicate';
        } catch (error) {
          if (errorCode(error) === '1062' && (await execute(connection, 'find_row', message)).rows.length > 0)
            return 'duplicate';
          if (isListedAsInvalid(find('insert_row').notes, error)) return 'invalid';
          throw error;
        }
      }),
    readBalance: () => borrow(async ({ query }) => (await query('SELECT 1 FROM your_table')).rows.length),
  };
}

/** The statements that the comments give for an existing table. */
export const readMigration = (schema: string): readonly string[] =>
  Array.from(schema.matchAll(/^-- {3}(?:ALTER|CREATE|SET|RESET)[^;]+/gm), ([sql]) => sql.replaceAll(/^--/gm, ''));

export function describeSqlRow(name: string, dialect: DdlDialect, open: () => Promise<Borrow>, selected = forms): void {
  describe.each(selected)(`a unique key on ${name} with %s`, (_form, print) => {
    testRow(async (flags) => {
      const [borrow, printed] = [await open(), await print(describeInsert(dialect, flags))];
      await borrow(({ runScript }) => runScript(printed.schema));
      return createConsumer(borrow, printed);
    });

    async function migrate(existing: readonly string[], flags?: string): Promise<Consumer> {
      const [borrow, printed] = [await open(), await print(describeInsert(dialect, flags))];
      for (const sql of [...existing, ...readMigration(printed.schema)]) await borrow(({ query }) => query(sql));
      return createConsumer(borrow, printed);
    }

    test('does not treat a conflict on another unique index as a duplicate', async () => {
      await checkOtherIndex(await migrate(['CREATE TABLE your_table (amount bigint PRIMARY KEY)']));
    });

    test.each<[string, Message, Message]>([
      ['inbox.key.type=text', { message_key: 'a' }, { message_key: '' }],
      ['inbox.key.type=uuid', { message_key: '1'.repeat(32) }, { message_key: nilUuid }],
      ['inbox.key.columns=[{type:\tint},{type:\ttext}]', { key_1: 0, key_2: 'a' }, { key_1: 0, key_2: '' }],
    ])('is added to a table with rows: %s', async (input, set, unset) => {
      const existing = ['CREATE TABLE your_table (amount bigint)', 'INSERT INTO your_table VALUES (1), (1)'];
      const { deliver, readBalance } = await migrate(existing, `--set ${input}`);
      expect([await deliver(set), await deliver(set), await readBalance()]).toEqual(['applied', 'duplicate', 3]);
      // Either the table rejects an unset key, or the script leaves that to the handler.
      const { schema } = await print(describeInsert(dialect, `--set ${input}`));
      const isLeft = schema
        .replaceAll('\n-- ', ' ')
        .includes('your handler must reject a key that is missing, empty, the nil UUID or a word');
      expect([isLeft, await deliver(unset)]).toEqual(dialect === 'mysql' ? [true, 'applied'] : [false, 'invalid']);
    });
  });
}
