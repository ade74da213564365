import type { Duplex } from 'node:stream';
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls';

/** Begins TLS on a connection that is open already, for a request of `node:http`. */
export function startTls(socket: Duplex, options: ConnectionOptions): TLSSocket {
  const secured = connect({ ...options, socket });
  // Node 22 and 24 hang up on an open socket at which bytes wait, and a fast server's handshake is such bytes.
  const { _handle: handle } = secured as unknown as { _handle: object | null };
  if (handle) Object.defineProperty(handle, 'hasPendingRead', { value: () => false });
  return secured;
}
