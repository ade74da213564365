import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { DroppedError } from './dropped-error.ts';
import { NoPodError } from './no-pod-error.ts';

/** How long Linux waits for a reply to a TCP handshake. */
const handshakeTimeoutMs = 127_000;

/**
 * Pipes a client and its target together. If dialing fails, the client is disconnected, or gets no
 * response if a policy or kube-proxy dropped it. Never rejects.
 */
export async function joinStreams(client: Duplex, dialed: Promise<Duplex>): Promise<void> {
  client.on('error', () => {});
  try {
    const target = await dialed;
    target.on('error', () => {});
    // The client's `close` event has already fired, so nothing else would close the target.
    if (client.destroyed) return void target.destroy();
    propagateAbort(client, target);
    propagateAbort(target, client);
    client.pipe(target);
    target.pipe(client);
  } catch (error) {
    if (error instanceof DroppedError || (error instanceof NoPodError && error.isDropped))
      blackhole(client);
    else resetConnection(client);
  }
}

function blackhole(client: Duplex): void {
  if (client.destroyed) return;
  const timer = setTimeout(() => resetConnection(client), handshakeTimeoutMs).unref();
  client.once('close', () => clearTimeout(timer)).resume();
}

/** Allows a half-close, but destroys the other side if one side closes abnormally. */
function propagateAbort(source: Duplex, other: Duplex): void {
  source.once('close', () => {
    if (!source.readableEnded || !source.writableFinished) other.destroy();
  });
}

/** Sends a TCP reset, so that the client sees a failure instead of an empty response. */
function resetConnection(client: Duplex): void {
  // Only TCP has resets. A Unix socket's client has no address.
  if (client instanceof Socket && client.remoteAddress) client.resetAndDestroy();
  else client.destroy();
}
