import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { createLineSplitter, type RelayLine } from '../boundary/debug/relay-protocol.ts';
import { listTargets } from './list-targets.ts';

/**
 * Where the program is paused, as a stack frame such as `at put (file:///...:12:3)`, or null while
 * it's running.
 */
export type PauseLocation = string | null;

interface Notification {
  readonly method?: string;
  readonly params?: {
    readonly scriptId?: string;
    readonly url?: string;
    readonly callFrames?: readonly {
      readonly functionName: string;
      readonly location: {
        readonly scriptId: string;
        readonly lineNumber: number;
        readonly columnNumber?: number;
      };
    }[];
  };
}

/**
 * A local port that debuggers connect to, as they would to Node's own inspector. Their messages are
 * relayed over a stream into the sandbox, which has no network. One port can serve several
 * sandboxes in turn.
 */
export class DebugPort {
  pausedAt: PauseLocation = null;
  readonly #server: Server;
  readonly #debuggers = new Map<number, WebSocket>();
  readonly #path = `/${randomUUID()}`;
  readonly #title: string;
  /** Messages received before there was a sandbox. */
  #queuedLines: RelayLine[] = [];
  #sandbox: Duplex | undefined;
  /** The URLs of the loaded scripts, by script id. */
  readonly #scripts = new Map<string, string>();
  #lastDebuggerId = 0;
  #onDebugger: () => void = () => {};
  /** Callbacks waiting for the program to pause. */
  readonly #pauseListeners = new Set<() => void>();

  private constructor(title: string) {
    this.#title = title;
    this.#server = createServer((request, response) => this.#serveTargets(request, response));
    const sockets = new WebSocketServer({
      server: this.#server,
      path: this.#path,
      // Reject web pages. Any page can try to connect, but the browser always sends its origin.
      verifyClient: ({ origin }: { origin?: string }) => !/^https?:/.test(origin ?? ''),
    });
    sockets.on('connection', (socket) => this.#accept(socket));
    sockets.on('error', () => {});
  }

  /**
   * Listens on a port, or on any free one if `port` is 0. Rejects with Node's error if the port is
   * in use.
   */
  static async open(port: number, title: string): Promise<DebugPort> {
    const debugPort = new DebugPort(title);
    await new Promise<void>((resolve, reject) => {
      debugPort.#server.once('error', reject).listen(port, '127.0.0.1', resolve);
    });
    return debugPort;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** True while a debugger is connected. */
  get hasDebugger(): boolean {
    return this.#debuggers.size > 0;
  }

  /** Sets the listener that is called whenever a debugger connects. */
  onDebugger(listener: () => void): void {
    this.#onDebugger = listener;
  }

  /**
   * Resolves when the program pauses, or immediately if it's already paused. `signal` removes the
   * listener.
   */
  whenPaused(signal: AbortSignal): Promise<void> {
    if (this.pausedAt !== null) return Promise.resolve();
    return new Promise((resolve) => {
      this.#pauseListeners.add(resolve);
      signal.addEventListener('abort', () => this.#pauseListeners.delete(resolve), { once: true });
    });
  }

  /**
   * Connects debuggers to this sandbox from now on. Those attached to the previous one have to
   * reconnect, which most do automatically.
   */
  serve(sandbox: Duplex): void {
    if (this.#sandbox) this.#disconnectAll();
    this.#scripts.clear();
    this.#sandbox = sandbox;
    const splitLines = createLineSplitter();
    sandbox.setEncoding('utf8');
    sandbox.on('error', () => {});
    sandbox.on('data', (text: string) => {
      for (const line of splitLines(text)) this.#forwardToDebugger(JSON.parse(line));
    });
    for (const line of this.#queuedLines.splice(0)) this.#send(line);
  }

  close(): void {
    this.#disconnectAll();
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #accept(socket: WebSocket): void {
    this.#lastDebuggerId += 1;
    const id = this.#lastDebuggerId;
    this.#debuggers.set(id, socket);
    socket.on('error', () => {});
    socket.on('message', (data) =>
      this.#send({ debugger: id, message: JSON.parse(data.toString()) }),
    );
    socket.on('close', () => {
      if (this.#debuggers.delete(id)) this.#send({ debugger: id, message: null });
      if (!this.hasDebugger) this.pausedAt = null;
    });
    this.#onDebugger();
  }

  #send(line: RelayLine): void {
    if (this.#sandbox) this.#sandbox.write(`${JSON.stringify(line)}\n`);
    else this.#queuedLines.push(line);
  }

  #forwardToDebugger({ debugger: id, message }: RelayLine): void {
    const { method, params } = message as Notification;
    if (method === 'Debugger.scriptParsed') this.#scripts.set(params!.scriptId!, params!.url!);
    if (method === 'Debugger.paused') {
      this.pausedAt = this.#formatPauseLocation(params);
      for (const listener of this.#pauseListeners) listener();
      this.#pauseListeners.clear();
    }
    if (method === 'Debugger.resumed') this.pausedAt = null;
    this.#debuggers.get(id)?.send(JSON.stringify(message));
  }

  #disconnectAll(): void {
    this.pausedAt = null;
    const debuggers = [...this.#debuggers];
    this.#debuggers.clear();
    for (const [id, socket] of debuggers) {
      // This resumes the sandbox if it's paused.
      this.#send({ debugger: id, message: null });
      socket.close(1001);
    }
  }

  #serveTargets(request: IncomingMessage, response: ServerResponse): void {
    const { port } = this;
    const body = listTargets(request, { port, path: this.#path, title: this.#title });
    response.writeHead(body ? 200 : 404, { 'content-type': 'application/json; charset=UTF-8' });
    response.end(body && JSON.stringify(body, null, 2));
  }

  #formatPauseLocation(params: Notification['params']): PauseLocation {
    const [frame] = params?.callFrames ?? [];
    if (!frame) return null;
    const { scriptId, lineNumber, columnNumber = 0 } = frame.location;
    const position = `${this.#scripts.get(scriptId)}:${lineNumber + 1}:${columnNumber + 1}`;
    return `    at ${frame.functionName || 'code'} (${position})`;
  }
}
