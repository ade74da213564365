import type { Socket } from 'node:dgram';

/** Where the datagrams of one sender go: a port of 127.0.0.1, as seen from the socket. */
export interface DatagramWay {
  readonly socket: Socket;
  readonly port: number;
}

/** So long answers can come, as with the kernel's memory of such senders. */
const patienceMs = 30_000;

/** Passes on what comes at a socket. Each sender has a way of its own, on which answers come back. */
export function relayDatagrams(outer: Socket, findWay: () => Promise<DatagramWay>): void {
  const ways = new Map<string, Promise<DatagramWay>>();
  outer.on('message', async (data, { address, port }) => {
    const sender = `${address}:${port}`;
    const way = ways.get(sender) ?? openWay();
    ways.set(sender, way);
    try {
      const { socket, port: to } = await way;
      socket.send(data, to, '127.0.0.1');
    } catch {
      // Nobody is there. A datagram is lost then.
      ways.delete(sender);
    }

    async function openWay(): Promise<DatagramWay> {
      const found = await findWay();
      const idle = setTimeout(() => found.socket.close(), patienceMs).unref();
      found.socket.on('message', (answer) => {
        idle.refresh();
        outer.send(answer, port, address);
      });
      found.socket.once('close', () => {
        clearTimeout(idle);
        ways.delete(sender);
      });
      return found;
    }
  });
  outer.once('close', () => {
    for (const way of ways.values()) way.then(({ socket }) => socket.close()).catch(() => {});
  });
}
