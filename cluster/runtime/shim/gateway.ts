import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import type { PeerPort } from './messages.ts';
import { tell } from './tell.ts';

/** The socket file in a Pod's folder through which our programs call others, where the Pod has no network of its own. */
export const gatewayFile = 'gateway';

/** A caller says `ADDRESS PORT`. If that is a door, it gets one byte, and the daemon gets the connection. Else it is closed. */
export function openGateway(listPeerPorts: () => readonly PeerPort[]): void {
  rmSync(gatewayFile, { force: true });
  const server = createServer({ allowHalfOpen: true }, (stream) => {
    stream.on('error', () => {});
    stream.once('end', () => stream.destroy());
    stream.once('data', (words) => {
      const [address, port] = String(words).split(' ');
      const door = listPeerPorts().find(
        (each) => each.address === address && each.port === Number(port) && !each.protocol,
      );
      if (!door) return stream.destroy();
      stream.pause().write('+');
      return tell({ news: 'calls', ...door }, stream);
    });
  });
  // A Pod that cannot call others can still run.
  server.on('error', () => {}).listen(gatewayFile);
}
