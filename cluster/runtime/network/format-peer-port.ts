import type { PeerPort } from '../shim/messages.ts';

/** Formats a peer as `127.96.0.10:53`. */
export function formatPeerPort({ address, port }: PeerPort): string {
  return `${address}:${port}`;
}
