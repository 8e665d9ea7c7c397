import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from 'pg';
import { ServerGroup, unprivileged } from '../../integration/server-group.mjs';
import { installTools } from '../../integration/tools.mjs';

export interface PostgresServer {
  readonly pid: number;
  /** Creates a database and connects to it. */
  readonly createDatabase: (name: string) => Promise<Client>;
  /** Runs a client program, such as pgbench, on the database `postgres`. */
  readonly run: (program: string, args: readonly string[]) => Promise<void>;
}

/** Starts a private server on loopback with these settings, and removes it after `work`. */
export async function withPostgres<T>(
  settings: Readonly<Record<string, string>>,
  work: (server: PostgresServer) => Promise<T>,
): Promise<T> {
  installTools(['postgres']);
  const group = new ServerGroup({ onDisk: true });
  const stop = (): void => group.stop();
  process.once('exit', stop);
  try {
    const folder = group.createFolder('postgres', unprivileged);
    const port = await group.findPort();
    // Checksums are the default from version 18. A scaled-down WAL needs small segments.
    const layout = ['--data-checksums', ...('min_wal_size' in settings ? ['--wal-segsize=1'] : [])];
    await group.run('initdb', ['-D', folder, '-U', 'postgres', '-A', 'trust', '--no-sync', ...layout], unprivileged);
    const options = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
    const args = ['-D', folder, '-h', '127.0.0.1', '-p', String(port), '-k', folder, ...options];
    await group.start('postgres', args, /ready to accept connections/, unprivileged);

    const clients: Client[] = [];
    const run: PostgresServer['run'] = (program, rest) =>
      group.run(program, ['-h', '127.0.0.1', '-p', String(port), '-U', 'postgres', ...rest], {
        env: { PGDATABASE: 'postgres' },
      });
    async function createDatabase(database: string): Promise<Client> {
      await run('createdb', [database]);
      const client = new Client({ host: '127.0.0.1', port, user: 'postgres', database, ssl: false });
      await client.connect();
      clients.push(client);
      return client;
    }
    const pid = Number.parseInt(readFileSync(join(folder, 'postmaster.pid'), 'utf8'), 10);
    try {
      return await work({ pid, createDatabase, run });
    } finally {
      await Promise.all(clients.map((client) => client.end()));
      // A killed server would leave its shared memory behind.
      await group.run('pg_ctl', ['stop', '-D', folder, '-m', 'immediate'], unprivileged);
    }
  } finally {
    process.off('exit', stop);
    stop();
  }
}
