import { createSchema } from '../database.ts';
import { type Connection, type Server, servers } from '../servers.ts';
import { stores } from '../stores/stores.ts';
import { writeFiles } from '../write-files.ts';
import { describeClaims } from './claims.ts';
import type { Subject } from './handler.ts';
import { describeInbox } from './inbox.ts';
import { type Borrow, defineSql } from './sql.ts';

async function openPool(server: Server): Promise<Borrow> {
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

const subjects: readonly Subject[] = [
  ...servers.flatMap((server) => defineSql(server.name, server.dialect, () => openPool(server))),
  ...stores.map(({ name, id, install }) => ({
    name,
    id,
    install: async (flags: string) => install(await writeFiles(flags)),
  })),
];

for (const subject of subjects) {
  describeInbox(subject);
  describeClaims(subject);
}
