import { createConnection } from 'mysql2/promise';
import { Client } from 'pg';
import { createClient } from 'redis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { services } from '../../services.ts';
import { failure, password } from './failure.ts';

function withUser(address: string, user: string, path?: string): string {
  const url = new URL(address);
  url.username = user;
  url.password = password;
  if (path !== undefined) url.pathname = path;
  return url.href;
}

describe('PostgreSQL', () => {
  const role = `dp_test_${process.pid}`;
  beforeAll(() => asAdmin(`CREATE ROLE ${role} LOGIN PASSWORD '${password}'`));
  afterAll(() => asAdmin(`DROP ROLE ${role}`));

  async function asAdmin(sql: string): Promise<void> {
    const client = new Client({ connectionString: services.postgres });
    await client.connect();
    await client.query(sql);
    await client.end();
  }

  test('reports a wrong user or password', async () => {
    expect(await failure(withUser(services.postgres, 'nobody_of_this_name'))).toContain('rejected the login');
  });

  test('reports a database that does not exist', async () => {
    expect(await failure(withUser(services.postgres, role, '/nowhere'))).toContain('has no such database');
  });

  test('suggests a GRANT to a user who may not create a schema', async () => {
    const message = await failure(withUser(services.postgres, role));
    expect(message).toContain('denied permission');
    expect(message).toContain('GRANT CREATE ON DATABASE');
  });
});

describe('MySQL', () => {
  const user = `dp_test_${process.pid}`;
  beforeAll(() => asAdmin(`CREATE USER '${user}'@'%' IDENTIFIED BY '${password}'`));
  afterAll(() => asAdmin(`DROP USER '${user}'@'%'`));

  async function asAdmin(sql: string): Promise<void> {
    const connection = await createConnection({ uri: services.mysql });
    await connection.query(sql);
    await connection.end();
  }

  test('reports a wrong user or password', async () => {
    expect(await failure(withUser(services.mysql, 'nobody_of_this_name'))).toContain('rejected the login');
  });

  test('reports that the user may not create a database', async () => {
    await asAdmin(`GRANT SESSION_VARIABLES_ADMIN ON *.* TO '${user}'@'%'`);
    expect(await failure(withUser(services.mysql, user))).toContain('GRANT ALL ON');
  });
});

describe('Redis', () => {
  const user = `dp_test_${process.pid}`;
  beforeAll(() => asAdmin('ACL', 'SETUSER', user, 'on', `>${password}`, '~*', '+@read', '+@connection', '+info'));
  afterAll(() => asAdmin('ACL', 'DELUSER', user));

  async function asAdmin(...words: string[]): Promise<void> {
    const client = createClient({ url: services.redis });
    await client.connect();
    await client.sendCommand(words);
    await client.close();
  }

  test('reports a wrong user or password', async () => {
    expect(await failure(withUser(services.redis, 'nobody_of_this_name'))).toContain('rejected the login');
  });

  test('reports that the user may not write', async () => {
    expect(await failure(withUser(services.redis, user))).toContain('ACL SETUSER');
  });
});
