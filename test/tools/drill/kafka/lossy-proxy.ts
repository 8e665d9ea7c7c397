import { connect, type Socket } from 'node:net';
import { listen, type Listener } from '../listener.ts';

/** Which half of a Produce exchange the network loses. */
export type Loss = 'request' | 'acknowledgement';

const produceKey = 0;

/** Calls back with each length-prefixed frame of the Kafka protocol. */
function readFrames(socket: Socket, onFrame: (frame: Buffer) => void): void {
  let buffer = Buffer.alloc(0);
  socket.on('data', (data: Buffer) => {
    buffer = Buffer.concat([buffer, data]);
    while (buffer.length >= 4 && buffer.length >= 4 + buffer.readInt32BE(0)) {
      const end = 4 + buffer.readInt32BE(0);
      onFrame(buffer.subarray(0, end));
      buffer = buffer.subarray(end);
    }
  });
}

/** A proxy for the test broker that closes the connection at chosen Produce requests. */
export function startLossyProxy(broker: URL, chooseLoss: (request: Buffer) => Loss | undefined): Promise<Listener> {
  const advertised = Buffer.concat([Buffer.from(broker.hostname), Buffer.alloc(4)]);
  advertised.writeInt32BE(Number(broker.port), broker.hostname.length);
  return listen((client) => {
    const server = connect({ port: Number(broker.port), host: broker.hostname, noDelay: true });
    server.on('error', () => client.destroy());
    client.on('close', () => server.destroy());
    let lostCorrelationId: number | undefined;
    readFrames(client, (request) => {
      const loss = request.readInt16BE(4) === produceKey ? chooseLoss(request) : undefined;
      if (loss === 'acknowledgement') lostCorrelationId = request.readInt32BE(8);
      if (loss === 'request') client.destroy();
      else server.write(request);
    });
    readFrames(server, (response) => {
      // Metadata must advertise the proxy, or the client would connect to the broker directly.
      const at = response.indexOf(advertised);
      if (at >= 0) response.writeInt32BE(client.localPort ?? 0, at + broker.hostname.length);
      if (response.readInt32BE(4) === lostCorrelationId) client.destroy();
      else client.write(response);
    });
  });
}
