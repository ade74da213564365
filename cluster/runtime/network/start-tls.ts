import type { Duplex } from 'node:stream';
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls';

/** Starts TLS on an open connection, for use in a `node:http` request. */
export function startTls(socket: Duplex, options: ConnectionOptions): TLSSocket {
  const secured = connect({ ...options, socket });
  // Node closes an open socket that has unread bytes, which happens when the server's
  // handshake arrives quickly.
  const { _handle: handle } = secured as unknown as { _handle: object | null };
  if (handle) Object.defineProperty(handle, 'hasPendingRead', { value: () => false });
  return secured;
}
