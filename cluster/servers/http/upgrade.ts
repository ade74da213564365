import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { badRequest } from 'course/kit';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import type {
  LogConnection,
  PortForwardConnection,
  TerminalConnection,
} from '../../kubernetes/http/pod-connection.ts';
import type { Machine } from '../../runtime/machine.ts';
import { forwardPorts } from './containers/forward-ports.ts';
import { runTerminal } from './containers/run-terminal.ts';
import { openSpdyTerminal } from './containers/spdy-terminal.ts';
import { oldestProtocol, openWebSocketTerminal } from './containers/web-socket-terminal.ts';

/** A request to switch the connection from HTTP to another protocol. */
export interface Upgrade {
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  /** Any bytes that arrived right after the request. */
  readonly head: Buffer;
}

type Connection = TerminalConnection | PortForwardConnection;

const webSocket = {
  header: 'sec-websocket-protocol',
  terminal: ['v5.channel.k8s.io', 'v4.channel.k8s.io', oldestProtocol],
  ports: ['SPDY/3.1+portforward.k8s.io'],
};

/** Used by kubectl up to 1.29, and by later versions when WebSockets fail. */
const spdy = {
  header: 'x-stream-protocol-version',
  terminal: ['v4.channel.k8s.io'],
  ports: ['portforward.k8s.io'],
};

/**
 * Connects a client to a container for exec, attach or port forwarding. Throws a 400 ApiError if
 * there's no common protocol.
 */
export function connectContainer(upgrade: Upgrade, connection: Connection, machine: Machine): void {
  const viaWebSocket = isWebSocket(upgrade.request);
  const protocol = chooseProtocol(upgrade.request, connection, viaWebSocket ? webSocket : spdy);
  if (viaWebSocket)
    acceptWebSocket(upgrade, protocol, (socket) => {
      if (connection.to === 'ports')
        forwardPorts(connection, machine, createWebSocketStream(socket));
      else void runTerminal(connection, machine, openWebSocketTerminal(socket, protocol));
    });
  else {
    const transport = acceptSpdy(upgrade, protocol);
    if (connection.to === 'ports') forwardPorts(connection, machine, transport);
    else
      openSpdyTerminal(transport, connection).then(
        (client) => runTerminal(connection, machine, client),
        () => transport.destroy(),
      );
  }
}

/** Returns true if the client requests a WebSocket. */
export function isWebSocket({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/** Streams a container's log over a WebSocket. Rejects if there's no log. */
export async function sendLog(
  upgrade: Upgrade,
  connection: LogConnection,
  machine: Machine,
): Promise<void> {
  const log = await machine.readLog(connection);
  acceptWebSocket(upgrade, 'binary.k8s.io', (socket) => {
    pipeline(log, createWebSocketStream(socket)).catch(() => socket.terminate());
  });
}

/** Picks the client's most preferred protocol that the server supports. */
function chooseProtocol(
  { headersDistinct }: IncomingMessage,
  { to }: Connection,
  supported: typeof webSocket,
): string {
  const offered =
    headersDistinct[supported.header]?.flatMap((value) => value.split(/\s*,\s*/)) ?? [];
  const accepted = supported[to === 'ports' ? 'ports' : 'terminal'];
  const protocol = offered.find((each) => accepted.includes(each));
  if (protocol !== undefined) return protocol;
  throw badRequest(
    `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${accepted.join(' ')}]`,
  );
}

function acceptWebSocket(
  { request, socket, head }: Upgrade,
  protocol: string,
  onOpen: (socket: WebSocket) => void,
): void {
  const server = new WebSocketServer({ noServer: true, clientTracking: false });
  // `ws` rejects protocol names with a slash, like the port forwarding one. So hide the header from
  // it and add ours to the response.
  delete request.headers[webSocket.header];
  server.on('headers', (headers) => headers.push(`${webSocket.header}: ${protocol}`));
  server.handleUpgrade(request, socket, head, (opened) => {
    opened.on('error', () => {});
    onOpen(opened);
  });
}

function acceptSpdy({ socket, head }: Upgrade, protocol: string): Duplex {
  const lines = [
    'HTTP/1.1 101 Switching Protocols',
    'Connection: Upgrade',
    'Upgrade: SPDY/3.1',
    `X-Stream-Protocol-Version: ${protocol}`,
  ];
  socket.write(`${lines.join('\r\n')}\r\n\r\n`);
  if (head.length > 0) socket.unshift(head);
  return socket;
}
