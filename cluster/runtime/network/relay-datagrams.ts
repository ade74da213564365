import type { Socket } from 'node:dgram';

/** The destination of one sender's datagrams: a port on 127.0.0.1 in the socket's network. */
export interface DatagramRoute {
  readonly socket: Socket;
  readonly port: number;
}

/** How long an idle route stays open for replies, like the kernel's connection tracking. */
const idleTimeoutMs = 30_000;

/**
 * Forwards the datagrams that arrive on a socket. Each sender gets its own route, which also
 * carries the replies.
 */
export function relayDatagrams(listener: Socket, findRoute: () => Promise<DatagramRoute>): void {
  const routes = new Map<string, Promise<DatagramRoute>>();
  listener.on('message', async (data, { address, port }) => {
    const sender = `${address}:${port}`;
    const route = routes.get(sender) ?? openRoute();
    routes.set(sender, route);
    try {
      const { socket, port: to } = await route;
      socket.send(data, to, '127.0.0.1');
    } catch {
      // Nothing is listening, so the datagram is lost.
      routes.delete(sender);
    }

    async function openRoute(): Promise<DatagramRoute> {
      const opened = await findRoute();
      const idle = setTimeout(() => opened.socket.close(), idleTimeoutMs).unref();
      opened.socket.on('message', (reply) => {
        idle.refresh();
        listener.send(reply, port, address);
      });
      opened.socket.once('close', () => {
        clearTimeout(idle);
        routes.delete(sender);
      });
      return opened;
    }
  });
  listener.once('close', () => {
    for (const route of routes.values()) route.then(({ socket }) => socket.close()).catch(() => {});
  });
}
