import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  type Server,
  type ServerResponse,
  STATUS_CODES,
} from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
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
import { isFromCurrentUser } from '../../servers/services/is-from-current-user.ts';
import { forwardRequest } from './forward-request.ts';
import { getForwardedHeaders, parseRequestTarget, toHeaderPairs } from './parse-request.ts';

/** How long ingress-nginx waits for a Pod to accept a connection. */
const connectTimeoutMs = 5000;

export interface HttpRouterOptions {
  /** Decides where a request goes. Rejects if the learner's code throws. */
  route(query: RouteQuery): Promise<RouteResult>;
  /**
   * Connects to a Service. Rejects with NoPodError if no Pod backs it, or with DroppedError if a
   * NetworkPolicy denies the connection.
   */
  dial(address: string, port: number): Promise<Duplex>;
  /** If set, the router terminates TLS. Pods still receive plain HTTP. */
  readonly tls?: TlsOptions;
}

/** A connection to a Pod, used for a single request. */
interface BackendConnection {
  readonly backend: RouteBackend;
  readonly stream: Duplex;
}

/** A reverse proxy that looks up the route of each HTTP request and forwards it to a Pod. */
export class HttpRouter {
  readonly #options: HttpRouterOptions;
  readonly #server: Server;
  readonly #upgradedClients = new Set<Duplex>();
  /** Each connection is checked once, however many requests it carries. */
  readonly #isAdmitted = new WeakMap<Socket, Promise<boolean>>();

  constructor(options: HttpRouterOptions) {
    this.#options = options;
    this.#server = options.tls ? createSecureServer(options.tls) : createServer();
    this.#server.on('request', (request, response) => void this.#handleRequest(request, response));
    this.#server.on(
      'upgrade',
      (request, client, head) => void this.#handleUpgrade(request, client, head),
    );
  }

  /** Starts listening and returns the port. Port 0 picks any free port. */
  async listen(host: string, port: number): Promise<number> {
    await once(this.#server.listen(port, host), 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
    for (const client of this.#upgradedClients) client.destroy();
  }

  async #handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const connection = await this.#connect(request);
    if ('status' in connection) return sendError(response, connection);
    const { backend, stream } = connection;
    // The client has already disconnected.
    if (response.destroyed) return void stream.destroy();
    forwardRequest(request, response, stream, () => sendError(response, badGatewayError(backend)));
  }

  /**
   * Handles a protocol upgrade such as WebSocket. After the headers, bytes are piped in both
   * directions.
   */
  async #handleUpgrade(request: IncomingMessage, client: Duplex, head: Buffer): Promise<void> {
    this.#upgradedClients.add(client);
    client.once('close', () => this.#upgradedClients.delete(client));
    client.on('error', () => {});
    const connection = await this.#connect(request);
    if ('status' in connection) {
      const { status, message } = connection;
      const lines = [`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, 'Connection: close'];
      client.end(`${lines.join('\r\n')}\r\n\r\n${message}\n`);
      return;
    }
    const headers = toHeaderPairs([...getForwardedHeaders(request), 'Connection', 'Upgrade']);
    const lines = [
      `${request.method} ${parseRequestTarget(request).path} HTTP/1.1`,
      ...headers.map(([name, value]) => `${name}: ${value}`),
    ];
    connection.stream.write(`${lines.join('\r\n')}\r\n\r\n`);
    connection.stream.write(head);
    await joinStreams(client, Promise.resolve(connection.stream));
  }

  async #connect(request: IncomingMessage): Promise<BackendConnection | RouteError> {
    const { socket } = request;
    if (!this.#isAdmitted.has(socket)) this.#isAdmitted.set(socket, isFromCurrentUser(socket));
    if (!(await this.#isAdmitted.get(socket)))
      return {
        status: 403,
        message: 'Only the user who started this cluster can reach its Ingresses.',
      };
    let backend: RouteResult;
    try {
      backend = await this.#options.route(parseRequestTarget(request));
    } catch (error) {
      const reason = (error as Error).message;
      return {
        status: 500,
        message: `The router can't determine where to send this request: ${reason}.`,
      };
    }
    if ('status' in backend) return backend;
    if (backend.path !== undefined) request.url = backend.path;
    try {
      return { backend, stream: await this.#options.dial(backend.address, backend.port) };
    } catch (error) {
      if (error instanceof DroppedError)
        return sleep(connectTimeoutMs, gatewayTimeoutError(backend));
      if (!(error instanceof NoPodError)) return badGatewayError(backend);
      const message = `${describeRoute(backend)}, but none of its Pods are ready.`;
      return { status: 503, message };
    }
  }
}

function describeRoute({ kind = 'Ingress', ingress, service }: RouteBackend): string {
  return `${kind} ${ingress} routes this request to Service ${service}`;
}

function badGatewayError(backend: RouteBackend): RouteError {
  const message = `${describeRoute(backend)}, but its Pod closed the connection without responding.`;
  return { status: 502, message };
}

function gatewayTimeoutError(backend: RouteBackend): RouteError {
  const message = `${describeRoute(backend)}, but a NetworkPolicy blocks the connection to its Pod. To allow it, add a rule with the ipBlock 127.0.0.1/32.`;
  return { status: 504, message };
}

function sendError(response: ServerResponse, { status, message }: RouteError): void {
  const body = `${message}\n`;
  response.writeHead(status, {
    'content-type': 'text/plain; charset=utf-8',
    'content-length': Buffer.byteLength(body),
  });
  response.end(body);
}
