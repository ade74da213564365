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

/** A request after which the connection no longer speaks HTTP. */
export interface Upgrade {
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  /** What came right behind the request. */
  readonly head: Buffer;
}

type Connection = TerminalConnection | PortForwardConnection;

const webSocket = {
  header: 'sec-websocket-protocol',
  terminal: ['v5.channel.k8s.io', 'v4.channel.k8s.io', oldestProtocol],
  ports: ['SPDY/3.1+portforward.k8s.io'],
};

/** What kubectl up to 1.29 speaks, and later ones when WebSockets fail. */
const spdy = {
  header: 'x-stream-protocol-version',
  terminal: ['v4.channel.k8s.io'],
  ports: ['portforward.k8s.io'],
};

/** Lets a client speak with a container. Throws ApiError 400 when client and server know no common protocol. */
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
    const carrier = acceptSpdy(upgrade, protocol);
    if (connection.to === 'ports') forwardPorts(connection, machine, carrier);
    else
      openSpdyTerminal(carrier, connection).then(
        (client) => runTerminal(connection, machine, client),
        () => carrier.destroy(),
      );
  }
}

/** Whether a client wants to go on over a WebSocket. */
export function isWebSocket({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/** Sends a container's log over a WebSocket. Rejects if there is none. */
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

/** The client's favourite among those that the server knows. */
function chooseProtocol(
  { headersDistinct }: IncomingMessage,
  { to }: Connection,
  known: typeof webSocket,
): string {
  const offered = headersDistinct[known.header]?.flatMap((value) => value.split(/\s*,\s*/)) ?? [];
  const accepted = known[to === 'ports' ? 'ports' : 'terminal'];
  const protocol = offered.find((each) => accepted.includes(each));
  if (protocol !== undefined) return protocol;
  throw badRequest(
    `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${accepted.join(' ')}]`,
  );
}

function acceptWebSocket(
  { request, socket, head }: Upgrade,
  protocol: string,
  accepted: (socket: WebSocket) => void,
): void {
  const server = new WebSocketServer({ noServer: true, clientTracking: false });
  // `ws` takes no protocol with a slash, which that for ports has: so it sees none, and ours is added.
  delete request.headers[webSocket.header];
  server.on('headers', (headers) => headers.push(`${webSocket.header}: ${protocol}`));
  server.handleUpgrade(request, socket, head, (opened) => {
    opened.on('error', () => {});
    accepted(opened);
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
