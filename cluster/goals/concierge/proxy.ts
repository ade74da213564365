// Stands between the learner's controller and the apiserver. It never parses a request's body, so
// it works for any client.
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout } from 'node:timers/promises';
import { ApiError, type Stored } from 'course/kit';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';
import type { ControllerHost } from './controller-process.ts';
import { shop } from './rules.ts';
import type { Upstream } from './shop.ts';

const host = '127.0.0.1';
/** The ServiceAccount in folder/rbac.yaml. */
const user = 'system:serviceaccount:concierge:concierge';
const maxBodyBytes = 1024 * 1024;
const maxConnections = 1000;
const jsonType = { 'content-type': 'application/json' };
const pathPattern =
  /^\/(?:api|apis\/[^/]+)\/v\w+(?:\/namespaces\/([^/]+)(?=\/))?\/([^/]+)(?:\/(.+))?$/;

/** A request, as a failure shows it. */
export interface Call {
  readonly verb: string;
  readonly resource: string;
  /** Such as `ada/door-1`, `shop/door-1/status` or only a namespace. */
  readonly target: string;
  readonly isRead: boolean;
  readonly isDryRun: boolean;
}

export interface Outcome {
  readonly code: number;
  /** The apiserver's explanation of an error. */
  readonly message?: string | undefined;
  /** What a write stored. */
  readonly object?: Stored | undefined;
}

export interface ProxyHooks {
  onRequest(openRequests: number): void;
  /** Called for everything but a write to a Key or a Secret. */
  onRead(call: Call, outcome: Outcome): void;
  /** Called in turn for a request about Keys or Secrets, except a watch. False rejects it. */
  beforeRequest(call: Call): Promise<boolean>;
  /** Resolves to false to lose the response. */
  afterWrite(call: Call, outcome: Outcome): Promise<boolean>;
}

export class FaultProxy {
  /** How late each resource's watch events are. With Infinity, they're dropped. */
  watchDelaysMs: Readonly<Record<string, number>> = {};
  /** A watch from an earlier resource version gets `410 Gone`. */
  oldestVersion = 0;
  readonly #tls = createSelfSigned('concierge', host);
  readonly #server: Server;
  readonly #watches = new Set<ServerResponse>();
  /** Each start of the controller gets its own, so that a killed one's queued writes are dropped. */
  #token: string | undefined;
  #turn: Promise<unknown> = Promise.resolve();
  #openRequests = 0;
  #port = 0;

  constructor(
    private readonly upstream: Upstream,
    private readonly hooks: ProxyHooks,
  ) {
    this.#server = createServer(this.#tls, (request, response) => {
      this.#handle(request, response).catch(() => response.destroy());
    });
    this.#server.maxConnections = maxConnections;
  }

  get hasWatches(): boolean {
    return this.#watches.size > 0;
  }

  async listen(controllerHost: ControllerHost): Promise<void> {
    this.#port = await controllerHost.expose(this.#server);
  }

  close(): void {
    this.revokeToken();
    this.#server.close().closeAllConnections();
  }

  /** Returns a kubeconfig with a new token. JSON is also YAML. */
  createKubeconfig(): string {
    this.#token = randomUUID();
    const name = 'concierge';
    const server = `https://${host}:${this.#port}`;
    return JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': name,
      contexts: [{ name, context: { cluster: name, user: name, namespace: shop } }],
      clusters: [{ name, cluster: { server, 'certificate-authority-data': btoa(this.#tls.cert) } }],
      users: [{ name, user: { token: this.#token } }],
    });
  }

  revokeToken(): void {
    this.#token = undefined;
  }

  /** Writes take turns, the course's too, so that the state after each one is known exactly. */
  inTurn<T>(action: () => Promise<T>): Promise<T> {
    const result = this.#turn.then(action);
    this.#turn = result.catch(() => {});
    return result;
  }

  cutWatches(): void {
    for (const watch of this.#watches) watch.destroy();
  }

  expireWatches(oldestVersion: number): void {
    this.oldestVersion = oldestVersion;
    for (const watch of this.#watches) watch.end(formatExpired());
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const isCurrent = () =>
      this.#token && request.headers.authorization === `Bearer ${this.#token}`;
    if (!isCurrent()) return reject(response, 401, 'Unauthorized', 'Unauthorized');
    response.once('close', () => this.#openRequests--);
    this.hooks.onRequest(++this.#openRequests);
    if (!isCurrent()) return response.destroy();
    const url = new URL(request.url!, `https://${host}`);
    const call = parseCall(request.method!, url);
    const body = await readBody(request);
    const send = () => {
      const path = url.pathname + url.search;
      const headers = pickHeaders(request);
      return this.upstream.forward({ method: request.method!, path, headers, body });
    };
    if (call.verb === 'WATCH') return this.#watch(call, url, send, response);
    const relay = async () => {
      const result = await readResponse(await send());
      this.hooks.onRead(call, result);
      return response.writeHead(result.code, result.headers).end(result.body);
    };
    if (!['keys', 'secrets'].includes(call.resource)) return relay();
    const admit = async (): Promise<boolean> => {
      if (!isCurrent()) response.destroy();
      else if (await this.hooks.beforeRequest(call)) return true;
      else reject(response, 500, 'InternalError', 'the course rejected this request');
      return false;
    };
    if (call.isRead) return (await this.inTurn(admit)) && relay();
    return this.inTurn(async () => {
      if (!(await admit())) return;
      const result = await readResponse(await send());
      const isDelivered = await this.hooks.afterWrite(call, result);
      if (!isCurrent()) return response.destroy();
      if (!isDelivered) return reject(response, 504, 'Timeout', 'the request timed out');
      return response.writeHead(result.code, result.headers).end(result.body);
    });
  }

  async #watch(
    call: Call,
    url: URL,
    send: () => Promise<IncomingMessage>,
    response: ServerResponse,
  ): Promise<unknown> {
    const version = Number(url.searchParams.get('resourceVersion'));
    if (version > 0 && version < this.oldestVersion) {
      this.hooks.onRead(call, { code: 410 });
      return response.writeHead(200, jsonType).end(formatExpired());
    }
    const events = await send();
    if (response.destroyed) return events.destroy();
    this.hooks.onRead(call, { code: events.statusCode! });
    response.writeHead(events.statusCode!, jsonType).flushHeaders();
    this.#watches.add(response);
    response.once('close', () => {
      this.#watches.delete(response);
      events.destroy();
    });
    let delivered: Promise<unknown> = Promise.resolve();
    for await (const chunk of events) {
      const delayMs = this.watchDelaysMs[call.resource] ?? 0;
      if (delayMs === Infinity) continue;
      delivered = Promise.all([delivered, delayMs && setTimeout(delayMs)]).then(
        () => response.writableEnded || response.write(chunk),
      );
    }
    await delivered;
    return response.end();
  }
}

function parseCall(method: string, { pathname, searchParams }: URL): Call {
  const [, namespace, resource = pathname, name] = pathPattern.exec(pathname) ?? [];
  const isWatch = ['true', '1'].includes(searchParams.get('watch')?.toLowerCase() ?? '');
  const readVerb = isWatch ? 'WATCH' : name ? 'GET' : 'LIST';
  const target = [namespace, name].filter(Boolean).join('/');
  const isDryRun = searchParams.has('dryRun');
  const isRead = method === 'GET';
  return { verb: isRead ? readVerb : method, resource, target, isRead, isDryRun };
}

/** Responses are always JSON, so that we can read them, and end a watch with an error of our own. */
function pickHeaders({ headers }: IncomingMessage): Record<string, string> {
  const { accept = '*/*', 'content-type': type, 'user-agent': agent } = headers;
  return {
    accept: /vnd.kubernetes.protobuf|cbor/.test(accept) ? 'application/json' : accept,
    'impersonate-user': user,
    ...(type && { 'content-type': type }),
    // The apiserver names a write's field manager after it.
    ...(agent && { 'user-agent': agent }),
  };
}

async function readBody(request: IncomingMessage): Promise<Buffer> {
  return pipeline(
    request,
    async function* (chunks: AsyncIterable<Buffer>) {
      let size = 0;
      for await (const chunk of chunks) {
        size += chunk.length;
        if (size > maxBodyBytes) throw new Error('the body is too large');
        yield chunk;
      }
    },
    buffer,
  );
}

async function readResponse(response: IncomingMessage) {
  const code = response.statusCode!;
  const type = response.headers['content-type'] ?? 'text/plain';
  const body = await buffer(response);
  const value = type.startsWith('application/json') ? JSON.parse(body.toString()) : undefined;
  const outcome: Outcome = code < 300 ? { code, object: value } : { code, message: value?.message };
  return { ...outcome, headers: { 'content-type': type }, body };
}

function reject(response: ServerResponse, code: number, reason: string, message: string): void {
  const { status } = new ApiError({ code, reason, message });
  response.writeHead(code, jsonType).end(JSON.stringify(status));
}

function formatExpired(): string {
  const error = new ApiError({ code: 410, reason: 'Expired', message: 'too old resource version' });
  return `${JSON.stringify({ type: 'ERROR', object: error.status })}\n`;
}
