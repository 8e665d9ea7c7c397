import { createSchema } from '../database.ts';
import type { Connection, Server } from '../servers.ts';
import type { Borrow } from './sql.ts';

/** Connections to an empty schema, one for each concurrent worker. */
export async function openPool(server: Server): Promise<Borrow> {
  const { connect } = await createSchema(server);
  const idle: Connection[] = [];
  return async (work) => {
    const connection = idle.pop() ?? (await connect());
    try {
      return await work(connection);
    } finally {
      idle.push(connection);
    }
  };
}
