import type { Command, Report } from '../consumer/messages.ts';
import type { Session } from '../databases/database.ts';
import type { EmbeddedRequest, EmbeddedResponse } from './protocol.ts';

const pending = new Map<number, (response: EmbeddedResponse) => void>();
let requests = 0;
let sessions = 0;

/** Sends a request from a consumer process to the drill's process. */
export async function sendRequest(request: EmbeddedRequest): Promise<EmbeddedResponse> {
  if (requests === 0) {
    process.on('message', (command: Command) => {
      if (command.type === 'response') pending.get(command.id)?.(command.response);
    });
  }
  const id = (requests += 1);
  const response = await new Promise<EmbeddedResponse>((resolve) => {
    pending.set(id, resolve);
    process.send?.({ type: 'request', id, request } satisfies Report);
  });
  pending.delete(id);
  if (response.error !== undefined) throw Object.assign(new Error(), response.error);
  return response;
}

export function openEmbeddedSession(): Session {
  const session = (sessions += 1);
  const query: Session['query'] = async (sql, values) =>
    (await sendRequest({ method: 'query', session, sql, values })).result ?? { rows: [], changed: 0 };
  return { query, close: async () => void (await query('ROLLBACK').catch(() => undefined)) };
}
