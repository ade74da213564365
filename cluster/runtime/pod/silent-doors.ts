import { formatPeerPort } from '../network/format-peer-port.ts';
import type { PeerPort } from '../shim/messages.ts';

/** A socket that listens, and from which nobody accepts. */
export interface SilentSocket {
  close(): void;
}

/** Holds the sockets of one Pod's dropped doors. The shim cannot, because Node accepts each connection of a server. */
export class SilentDoors {
  readonly #held = new Map<string, SilentSocket>();
  #wanted = new Set<string>();

  /** False if the door is not dropped any more. The socket is closed then. */
  hold(door: PeerPort, socket: SilentSocket): boolean {
    const isWanted = this.#wanted.has(formatPeerPort(door));
    if (isWanted) this.#held.set(formatPeerPort(door), socket);
    else socket.close();
    return isWanted;
  }

  /** Closes all sockets but those of the dropped ones among these doors. */
  keep(doors: readonly PeerPort[]): void {
    this.#wanted = new Set(doors.filter(({ isDropped }) => isDropped).map(formatPeerPort));
    for (const [name, socket] of this.#held)
      if (!this.#wanted.has(name)) {
        socket.close();
        this.#held.delete(name);
      }
  }
}
