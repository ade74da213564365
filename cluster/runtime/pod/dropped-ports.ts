import { formatPeerPort } from '../network/format-peer-port.ts';
import type { PeerPort } from '../shim/messages.ts';

/** A listening socket that nothing accepts connections from. */
export interface SilentSocket {
  close(): void;
}

/**
 * Holds the listening sockets of the peers that a NetworkPolicy blocks for one Pod, so that
 * handshakes go unanswered. The shim can't hold them, because a Node.js server accepts every
 * connection.
 */
export class DroppedPorts {
  readonly #held = new Map<string, SilentSocket>();
  #blocked = new Set<string>();

  /** Keeps the socket if the peer is still blocked. Otherwise closes it and returns false. */
  hold(peer: PeerPort, socket: SilentSocket): boolean {
    const isBlocked = this.#blocked.has(formatPeerPort(peer));
    if (isBlocked) this.#held.set(formatPeerPort(peer), socket);
    else socket.close();
    return isBlocked;
  }

  /** Closes every socket. The peers stay blocked, so their next sockets are kept. */
  closeAll(): void {
    for (const socket of this.#held.values()) socket.close();
    this.#held.clear();
  }

  /** Closes every socket except those of the blocked peers in this list. */
  retain(peers: readonly PeerPort[]): void {
    this.#blocked = new Set(peers.filter(({ isDropped }) => isDropped).map(formatPeerPort));
    for (const [name, socket] of this.#held) {
      if (!this.#blocked.has(name)) {
        socket.close();
        this.#held.delete(name);
      }
    }
  }
}
