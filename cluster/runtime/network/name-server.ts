import type { Socket as UdpSocket } from 'node:dgram';
import type { Duplex } from 'node:stream';

/** The cluster's DNS server, as Pods reach it. */
export interface NameServer {
  readonly address: string;
  /**
   * Serves DNS queries on a UDP socket in a Pod's network. A datagram is dropped if `admit`
   * rejects.
   */
  answerDatagrams(socket: UdpSocket, admit: () => Promise<void>): void;
  /** Serves all DNS queries on a TCP connection. */
  answerStream(stream: Duplex): void;
}
