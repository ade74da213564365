import { createSocket } from 'node:dgram';
import { connect, type NetConnectOpts } from 'node:net';
import { findLeasedPort } from './leased-port.ts';
import type { PodOrder } from './messages.ts';
import type { Place } from './rootfs/place.ts';
import { tell, tellDatagrams } from './tell.ts';

/** Connects with a port of the Pod and hands the connection to the daemon. */
export function dial(place: Place, order: Extract<PodOrder, { do: 'dial' }>): void {
  const { id } = order;
  const stream = connect(addressOf(place, order));
  // Nothing may be read here: the daemon wants the first byte, too.
  stream.pause();
  stream.once('connect', () => tell({ news: 'connected', id }, stream));
  stream.once('error', ({ message }) => tell({ news: 'failed', id, message }));
}

/** Hands the daemon a socket from which it can send datagrams to the programs of the Pod. */
export function dialDatagrams({ id, caller }: Extract<PodOrder, { do: 'dial-datagrams' }>): void {
  const socket = createSocket('udp4');
  socket.once('error', ({ message }) => tell({ news: 'failed', id, message }));
  socket.bind(0, caller ?? '127.0.0.1', () => tellDatagrams({ news: 'connected', id }, socket));
}

/**
 * Without walls, supplied web servers listen on a socket file in the Pod's folder, so that many can have the same port. Databases lease one.
 * The port itself could belong to any program of this computer, which must not be taken for this Pod.
 */
function addressOf(
  { system, home }: Place,
  { port, caller }: Extract<PodOrder, { do: 'dial' }>,
): NetConnectOpts {
  if (system) return { host: '127.0.0.1', port, ...(caller && { localAddress: caller }) };
  const leased = findLeasedPort(home, port);
  return leased ? { host: '127.0.0.1', port: leased } : { path: String(port) };
}
