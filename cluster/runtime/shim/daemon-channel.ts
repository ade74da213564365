import type { Socket as UdpSocket } from 'node:dgram';
import type { Server, Socket } from 'node:net';
import type { ShimEvent } from './messages.ts';

const pollIntervalMs = 1000;

/**
 * Sends an event to the daemon, optionally handing over a socket. The socket stays in the Pod's
 * network.
 */
export function sendEvent(event: ShimEvent, stream?: Socket): void {
  if (!process.connected) return;
  if (stream) stopReading(stream);
  process.send!(event, stream, { keepOpen: false }, () => {});
}

/** Hands a UDP socket to the daemon. */
export function sendUdpSocket(event: ShimEvent, socket: UdpSocket): void {
  if (process.connected) process.send!(event, socket, {}, () => socket.close());
}

/**
 * Hands a listening socket to the daemon and closes the server. It's sent as a raw handle, so the
 * daemon doesn't accept connections from it.
 */
export function sendListeningSocket(event: ShimEvent, server: Server, onClosed: () => void): void {
  const { _handle: handle } = server as unknown as { _handle: Server };
  if (!process.connected) return;
  process.send!(event, handle, {}, () => {
    server.close();
    onClosed();
  });
}

/**
 * Calls back when the daemon is gone. Also polls, because Node doesn't emit `disconnect` while it
 * awaits the acknowledgment of a sent socket, which a killed daemon never sends.
 */
export function onDaemonExit(callback: () => void): void {
  process.once('disconnect', callback);
  setInterval(() => process.connected || callback(), pollIntervalMs).unref();
}

/** Node reads ahead as soon as a stream exists, and those bytes would never reach the daemon. */
function stopReading(stream: Socket): void {
  (stream as unknown as { _handle: { readStop(): void } | null })._handle?.readStop();
}
