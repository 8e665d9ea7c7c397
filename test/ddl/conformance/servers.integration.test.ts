import { spreadOverServers } from '../servers.ts';
import { stores } from '../stores/stores.ts';
import { writeFiles } from '../write-files.ts';
import { describeClaims } from './claims.ts';
import type { Subject } from './handler.ts';
import { describeInbox } from './inbox.ts';
import { openPool } from './pool.ts';
import { defineSql, forms } from './sql.ts';

const subjects: readonly Subject[] = [
  ...spreadOverServers(forms).flatMap(([server, form]) =>
    defineSql(server.name, server.dialect, () => openPool(server), [form]),
  ),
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
