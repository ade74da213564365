import { createSocket } from 'node:dgram';
import { connect, type NetConnectOpts } from 'node:net';
import { sendEvent, sendUdpSocket } from './daemon-channel.ts';
import { findLeasedPort } from './leased-port.ts';
import type { ShimRequest } from './messages.ts';
import type { PodLayout } from './rootfs/pod-layout.ts';

/** Connects to a port in the Pod and hands the connection to the daemon. */
export function dial(layout: PodLayout, request: Extract<ShimRequest, { type: 'dial' }>): void {
  const { id } = request;
  const stream = connect(resolveAddress(layout, request));
  // Don't read anything here, or the daemon would miss those bytes.
  stream.pause();
  stream.once('connect', () => sendEvent({ type: 'connected', id }, stream));
  stream.once('error', ({ message }) => sendEvent({ type: 'failed', id, message }));
}

/** Hands the daemon a UDP socket that can reach the Pod's processes. */
export function dialDatagrams({
  id,
  caller,
}: Extract<ShimRequest, { type: 'dial-datagrams' }>): void {
  const socket = createSocket('udp4');
  socket.once('error', ({ message }) => sendEvent({ type: 'failed', id, message }));
  socket.bind(0, caller ?? '127.0.0.1', () => sendUdpSocket({ type: 'connected', id }, socket));
}

/**
 * Resolves a Pod port to a socket address. Without isolation, built-in web servers listen on a Unix
 * socket in the Pod's directory so that several Pods can use the same port, and databases lease a
 * host port. The port number itself isn't used, because it could belong to any process on the host.
 */
function resolveAddress(
  { system, home }: PodLayout,
  { host, port, caller }: Extract<ShimRequest, { type: 'dial' }>,
): NetConnectOpts {
  if (system) return { host, port, ...(caller && { localAddress: caller }) };
  const leased = findLeasedPort(home, port);
  return leased ? { host: '127.0.0.1', port: leased } : { path: String(port) };
}
