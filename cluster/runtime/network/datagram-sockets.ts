import type { Socket } from 'node:dgram';
import type { PeerPort } from '../shim/messages.ts';
import { formatPeerPort } from './format-peer-port.ts';

interface OpenSocket {
  readonly pod: string;
  readonly peer: PeerPort;
  readonly socket: Socket;
}

/**
 * Tracks the UDP sockets that receive a Pod's datagrams for its peers. The shim hands them to the
 * daemon, so it can't close them itself.
 */
export class DatagramSockets {
  readonly #open = new Set<OpenSocket>();

  /** `pod` is the Pod's UID. */
  add(pod: string, peer: PeerPort, socket: Socket): void {
    const entry = { pod, peer, socket };
    this.#open.add(entry);
    socket.once('close', () => this.#open.delete(entry));
  }

  /** Closes all of a Pod's sockets except those for these peers. */
  retain(pod: string, peers: readonly PeerPort[]): void {
    const wanted = new Set(peers.filter(({ protocol }) => protocol).map(formatPeerPort));
    for (const entry of this.#open) {
      if (entry.pod === pod && !wanted.has(formatPeerPort(entry.peer))) entry.socket.close();
    }
  }
}
