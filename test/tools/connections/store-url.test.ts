import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { InputError } from '../../../src/errors/input-error.ts';
import { parseStore, redact } from '../../../src/tools/connections/store-url.ts';

function errorOf(text: string): InputError {
  try {
    parseStore(text);
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
  throw new Error(`${text} was read`);
}

test.each([
  ['pglite', 'pglite', 'PGlite, in this process'],
  ['postgres://app:secret@db.example:5433/orders?sslmode=require', 'postgres', 'postgres://db.example:5433/orders'],
  ['postgresql:///orders?host=/run/postgresql', 'postgres', 'postgresql:///orders'],
  ['mariadb://app@db', 'mysql', 'mariadb://db'],
  ['rediss://:secret@cache:6380/2', 'redis', 'rediss://cache:6380/2'],
  ['sqlite:./data/app.db', 'sqlite', 'sqlite:./data/app.db'],
])('parses the engine and label of %s', (text, kind, label) => {
  expect(parseStore(text)).toMatchObject({ kind, label });
});

test.each(['oracle://db', 'pg', 'localhost:5432', 'sqlite:', '', 'C:\\data'])(
  '%j is rejected with a list of the supported addresses',
  (text) => {
    const [fault] = errorOf(text).faults;
    expect(fault?.place).toBe('--store');
    expect(fault?.expected).toContain('postgres://user@host/database');
  },
);

describe('a password is never printed', () => {
  test.each([
    'postgres://app:pa#ss word@db/orders',
    'postgres://app:12/hunter2@db/orders',
    'postgres://app:12#hunter2@db/orders',
    'postgres://app:12?hunter2@db/orders',
    'mysql://app:pa/ss@db',
  ])('in the error for a URL that it makes invalid: %s', (text) => {
    const { message } = errorOf(text);
    for (const part of ['hunter2', 'pa#ss', 'pa/ss', ':12']) expect(message).not.toContain(part);
  });

  test('in the label or in a driver error, whether plain or percent-encoded', () => {
    const passwords = fc
      .string({ minLength: 4, maxLength: 20, unit: 'grapheme' })
      .filter((text) => text.trim() === text);
    fc.assert(
      fc.property(passwords, (password) => {
        const address = parseStore(`postgres://app:${encodeURIComponent(password)}@db/orders`);
        // A password that is an ordinary part of the label is in it for another reason.
        fc.pre(!'postgres://db/orders *** driver: in'.includes(password));
        expect(address.label).not.toContain(password);
        for (const form of [password, encodeURIComponent(password)]) {
          const words = redact(`driver: ${form} in ${address.url}`, address);
          expect(words).not.toContain(password);
          expect(words).not.toContain(encodeURIComponent(password));
        }
      }),
    );
  });

  test('if it comes from PGPASSWORD or a URL parameter', () => {
    const address = parseStore('postgres://app@db/orders?password=query-secret', { PGPASSWORD: 'env-secret' });
    const words = redact('tried env-secret and query-secret', address);
    expect(words).toBe('tried *** and ***');
  });
});
