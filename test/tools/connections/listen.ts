import { once } from 'node:events';
import type { Server, Socket } from 'node:net';

/** Listens on a free loopback port. `close` also drops open connections. */
export async function listen(server: Server): Promise<{ readonly port: number; readonly close: () => void }> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return {
    port: address.port,
    close: () => {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
}
