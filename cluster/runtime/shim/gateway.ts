import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { sendEvent } from './daemon-channel.ts';
import type { PeerPort } from './messages.ts';

/**
 * The Unix socket in a Pod's directory that built-in programs use to reach peers when the Pod has
 * no network of its own.
 */
export const gatewayFile = 'gateway';

/**
 * Listens on the gateway socket. A client sends `ADDRESS PORT`. If that's a known peer, the client
 * gets one byte back and the connection is handed to the daemon. Otherwise it's closed.
 */
export function openGateway(listPeerPorts: () => readonly PeerPort[]): void {
  rmSync(gatewayFile, { force: true });
  const server = createServer({ allowHalfOpen: true }, (stream) => {
    stream.on('error', () => {});
    stream.once('end', () => stream.destroy());
    stream.once('data', (header) => {
      const [address, port] = String(header).split(' ');
      const peer = listPeerPorts().find(
        (each) => each.address === address && each.port === Number(port) && !each.protocol,
      );
      if (!peer) return stream.destroy();
      stream.pause().write('+');
      return sendEvent({ type: 'peer-connection', ...peer }, stream);
    });
  });
  // The Pod can still run without a gateway.
  server.on('error', () => {}).listen(gatewayFile);
}
