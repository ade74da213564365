import { createSocket } from 'node:dgram';
import { writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { sendEvent, sendListeningSocket, sendUdpSocket } from './daemon-channel.ts';
import { openGateway } from './gateway.ts';
import type { PeerPort, PodNetworkConfig } from './messages.ts';
import { PortRedirects } from './port-redirects.ts';
import { getHostsPath, getResolvConfPath, type PodLayout } from './rootfs/pod-layout.ts';

/** The smallest backlog that Node accepts. */
const backlog = 1;

/**
 * Listens on the addresses of Services and other Pods inside this Pod's network, and hands the
 * connections to the daemon.
 */
export class PeerListeners {
  readonly #open = new Map<string, { close(): void }>();
  /** What was last written to each DNS file. */
  readonly #written = new Map<string, string>();
  readonly #layout: PodLayout;
  #peers: readonly PeerPort[] = [];
  #redirects: PortRedirects | undefined;

  /** A Pod without its own network uses a single gateway socket instead. */
  constructor(layout: PodLayout) {
    this.#layout = layout;
    if (!layout.system) openGateway(() => this.#peers);
  }

  /** Listens for new peers, stops listening for removed ones, and writes the DNS files. */
  update({ peers, hosts, resolvConf }: PodNetworkConfig): void {
    this.#write(getHostsPath(this.#layout), hosts);
    if (resolvConf) this.#write(getResolvConfPath(this.#layout), resolvConf);
    this.#peers = peers;
    if (this.#layout.system) this.#listen(peers);
  }

  /**
   * Moves the listeners to spare ports. The daemon holds some of their sockets, so `onClosed` has
   * to tell it before the new ones reach it.
   */
  redirect(podAddress: string, onClosed: () => void): void {
    const redirects = new PortRedirects(podAddress);
    redirects.add(this.#peers.map(({ port }) => port));
    this.#listen([]);
    onClosed();
    this.#redirects = redirects;
    this.#listen(this.#peers);
  }

  /** Writes in place, because containers have the file mounted. They may also have edited it. */
  #write(path: string, text: string): void {
    if (this.#written.get(path) !== text) writeFileSync(path, text);
    this.#written.set(path, text);
  }

  #listen(peers: readonly PeerPort[]): void {
    this.#redirects?.add(peers.map(({ port }) => port));
    const wanted = new Map(
      peers.map((peer) => [[peer.address, peer.port, peer.protocol, peer.isDropped].join(), peer]),
    );
    for (const [key, server] of this.#open) {
      if (!wanted.has(key)) {
        server.close();
        this.#open.delete(key);
      }
    }
    for (const [key, peer] of wanted) {
      const localPort = this.#redirects ? this.#redirects.getSparePort(peer.port) : peer.port;
      if (this.#open.has(key) || localPort === undefined) continue;
      if (peer.protocol) this.#listenUdp(key, peer, localPort);
      else this.#listenTcp(key, peer, localPort);
    }
  }

  /** The daemon takes over the socket and closes it. */
  #listenUdp(key: string, peer: PeerPort, localPort: number): void {
    const socket = createSocket('udp4');
    const isWanted = this.#openForDaemon(key);
    // A process in the Pod has bound this port on all addresses.
    socket.once('error', () => this.#open.delete(key));
    socket.bind(localPort, peer.address, () =>
      isWanted() ? sendUdpSocket({ type: 'datagrams', ...peer }, socket) : socket.close(),
    );
  }

  #listenTcp(key: string, { address, port, isDropped }: PeerPort, localPort: number): void {
    const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, (stream) =>
      sendEvent({ type: 'peer-connection', address, port }, stream),
    );
    // A process in the Pod has bound this port on all addresses, and takes precedence.
    server.once('error', () => this.#open.delete(key));
    if (!isDropped) {
      this.#open.set(key, server.listen(localPort, address));
      return;
    }
    const isWanted = this.#openForDaemon(key);
    server.listen({ port: localPort, host: address, backlog }, () => {
      if (!isWanted()) server.close();
      else
        sendListeningSocket({ type: 'blocked-listener', address, port }, server, () =>
          fillQueue(address, port),
        );
    });
  }

  /**
   * Records a socket that the daemon will take over and close. Binding is asynchronous, so this
   * returns a check for whether it's still wanted. One that reached the daemon after a redirect
   * would stay open on the port that the Pod's own server needs.
   */
  #openForDaemon(key: string): () => boolean {
    const entry = { close() {} };
    this.#open.set(key, entry);
    return () => this.#open.get(key) === entry;
  }
}

/**
 * Fills a socket's accept queue, which makes Linux ignore new connections. The queue holds one more
 * than the backlog.
 */
function fillQueue(address: string, port: number): void {
  for (let count = 0; count <= backlog; count++) {
    const filler = connect({ host: address, port, timeout: 1000 });
    for (const event of ['connect', 'timeout', 'error']) filler.on(event, () => filler.destroy());
  }
}
