import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/** Connects a caller with whom they called. If that fails, the caller is hung up on. Never rejects. */
export async function joinStreams(caller: Duplex, dialed: Promise<Duplex>): Promise<void> {
  caller.on('error', () => {});
  try {
    const called = await dialed;
    called.on('error', () => {});
    // Its `close` has been, so nothing would end the other side.
    if (caller.destroyed) return void called.destroy();
    breakTogether(caller, called);
    breakTogether(called, caller);
    caller.pipe(called);
    called.pipe(caller);
  } catch {
    hangUp(caller);
  }
}

/** One side can end while the other still speaks. But one that breaks in the middle breaks the other. */
function breakTogether(one: Duplex, other: Duplex): void {
  one.once('close', () => {
    if (!one.readableEnded || !one.writableFinished) other.destroy();
  });
}

/** With a reset: the caller learns that it failed, and does not take it for an empty answer. */
function hangUp(caller: Duplex): void {
  // Only TCP has one, and the caller of a socket file has no address.
  if (caller instanceof Socket && caller.remoteAddress) caller.resetAndDestroy();
  else caller.destroy();
}
