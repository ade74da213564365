import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  type Server,
  type ServerResponse,
  STATUS_CODES,
} from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TlsOptions } from 'node:tls';
import type {
  RouteBackend,
  RouteError,
  RouteQuery,
  RouteResult,
} from '../../kubernetes/components/ingress-router/queries.ts';
import { DroppedError } from '../../runtime/network/dropped-error.ts';
import { joinStreams } from '../../runtime/network/join-streams.ts';
import { NoPodError } from '../../runtime/network/no-pod-error.ts';
import { passRequest } from './pass-request.ts';
import { pairs, passHeaders, readRequest } from './read-request.ts';

/** So long ingress-nginx waits for a Pod to take a connection. */
const connectTimeoutMs = 5000;

/** What a router works with. */
export interface HttpRouterOptions {
  /** Where does a request go? Rejects when the learner's part throws. */
  route(question: RouteQuery): Promise<RouteResult>;
  /** Connects with a Service. Rejects with NoPodError if there is no Pod behind it, and with DroppedError if a policy denies it. */
  dial(address: string, port: number): Promise<Duplex>;
  /** With this, it speaks HTTPS with its clients. Pods still get plain HTTP. */
  readonly tls?: TlsOptions;
}

/** A connection with a Pod, for one request. */
interface Connected {
  readonly to: RouteBackend;
  readonly stream: Duplex;
}

/** Takes HTTP requests, asks for each of them where it goes, and passes it on. */
export class HttpRouter {
  readonly #given: HttpRouterOptions;
  readonly #server: Server;
  readonly #upgraded = new Set<Duplex>();

  constructor(given: HttpRouterOptions) {
    this.#given = given;
    this.#server = given.tls ? createSecureServer(given.tls) : createServer();
    this.#server.on('request', (asked, answer) => void this.#answer(asked, answer));
    this.#server.on('upgrade', (asked, caller, head) => void this.#upgrade(asked, caller, head));
  }

  /** Listens, and gives the port. Port 0 is any that is free. */
  async listen(host: string, port: number): Promise<number> {
    await once(this.#server.listen(port, host), 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
    for (const caller of this.#upgraded) caller.destroy();
  }

  async #answer(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const connected = await this.#connect(asked);
    if ('status' in connected) return refuse(answer, connected);
    const { to, stream } = connected;
    // Its client did not wait.
    if (answer.destroyed) return void stream.destroy();
    passRequest(asked, answer, stream, () => refuse(answer, tellSilence(to)));
  }

  /** A WebSocket, for example: after the first lines, it is a connection like any other. */
  async #upgrade(asked: IncomingMessage, caller: Duplex, head: Buffer): Promise<void> {
    this.#upgraded.add(caller);
    caller.once('close', () => this.#upgraded.delete(caller));
    caller.on('error', () => {});
    const connected = await this.#connect(asked);
    if ('status' in connected) {
      const { status, message } = connected;
      const lines = [`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, 'Connection: close'];
      caller.end(`${lines.join('\r\n')}\r\n\r\n${message}\n`);
      return;
    }
    const headers = pairs([...passHeaders(asked), 'Connection', 'Upgrade']);
    const lines = [
      `${asked.method} ${readRequest(asked).path} HTTP/1.1`,
      ...headers.map(([name, value]) => `${name}: ${value}`),
    ];
    connected.stream.write(`${lines.join('\r\n')}\r\n\r\n`);
    connected.stream.write(head);
    await joinStreams(caller, Promise.resolve(connected.stream));
  }

  async #connect(asked: IncomingMessage): Promise<Connected | RouteError> {
    let to: RouteResult;
    try {
      to = await this.#given.route(readRequest(asked));
    } catch (error) {
      const why = (error as Error).message;
      return {
        status: 500,
        message: `The router can't determine where to send this request: ${why}.`,
      };
    }
    if ('status' in to) return to;
    if (to.path !== undefined) asked.url = to.path;
    try {
      return { to, stream: await this.#given.dial(to.address, to.port) };
    } catch (error) {
      if (error instanceof DroppedError) return sleep(connectTimeoutMs, tellTimeout(to));
      if (!(error instanceof NoPodError)) return tellSilence(to);
      const message = `${tellWay(to)}, but none of its Pods are ready.`;
      return { status: 503, message };
    }
  }
}

function tellWay({ kind = 'Ingress', ingress, service }: RouteBackend): string {
  return `${kind} ${ingress} routes this request to Service ${service}`;
}

function tellSilence(to: RouteBackend): RouteError {
  const message = `${tellWay(to)}, but its Pod closed the connection without responding.`;
  return { status: 502, message };
}

function tellTimeout(to: RouteBackend): RouteError {
  const message = `${tellWay(to)}, but a NetworkPolicy blocks the connection to its Pod. To allow it, add a rule with the ipBlock 127.0.0.1/32.`;
  return { status: 504, message };
}

function refuse(answer: ServerResponse, { status, message }: RouteError): void {
  const body = `${message}\n`;
  answer.writeHead(status, {
    'content-type': 'text/plain; charset=utf-8',
    'content-length': Buffer.byteLength(body),
  });
  answer.end(body);
}
