import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { createLineSplitter, type RelayLine } from '../boundary/debug/relay-protocol.ts';
import { listTargets } from './list-targets.ts';

/** Where the program stands still, as a line of a stack: `at put (file:///...:12:3)`; null when it runs. */
export type Halt = string | null;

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
 * A port of this computer at which debuggers connect, as they do with node's own inspector. What they say goes through a stream into the
 * box, which has no network. Boxes can follow each other behind one door.
 */
export class DebugPort {
  /** Where the program stands still at present. */
  halt: Halt = null;
  readonly #server: Server;
  readonly #debuggers = new Map<number, WebSocket>();
  readonly #path = `/${randomUUID()}`;
  readonly #title: string;
  /** What was said before there was a box. */
  #early: RelayLine[] = [];
  #box: Duplex | undefined;
  /** The addresses of what the program has loaded, by id. */
  readonly #scripts = new Map<string, string>();
  #connected = 0;
  #onDebugger: () => void = () => {};
  /** Who waits for a stop. */
  readonly #waiting = new Set<() => void>();

  private constructor(title: string) {
    this.#title = title;
    this.#server = createServer((request, response) => this.#tellTargets(request, response));
    const sockets = new WebSocketServer({
      server: this.#server,
      path: this.#path,
      // Any page of a browser can try it, but says where it comes from.
      verifyClient: ({ origin }: { origin?: string }) => !/^https?:/.test(origin ?? ''),
    });
    sockets.on('connection', (socket) => this.#take(socket));
    sockets.on('error', () => {});
  }

  /** Opens a port, 0 for any. Rejects with node's error where it is taken. */
  static async open(port: number, title: string): Promise<DebugPort> {
    const door = new DebugPort(title);
    await new Promise<void>((resolve, reject) => {
      door.#server.once('error', reject).listen(port, '127.0.0.1', resolve);
    });
    return door;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Whether a debugger is there. */
  get isUsed(): boolean {
    return this.#debuggers.size > 0;
  }

  /** Called each time a debugger connects. */
  onDebugger(listener: () => void): void {
    this.#onDebugger = listener;
  }

  /** Resolves as soon as the program stands still, or at once if it does. `signal` ends the wait. */
  whenHalted(signal: AbortSignal): Promise<void> {
    if (this.halt !== null) return Promise.resolve();
    return new Promise((resolve) => {
      this.#waiting.add(resolve);
      signal.addEventListener('abort', () => this.#waiting.delete(resolve), { once: true });
    });
  }

  /** From now on debuggers talk to this box. Those of the one before have to connect anew, which most do by themselves. */
  serve(box: Duplex): void {
    if (this.#box) this.#dismissAll();
    this.#scripts.clear();
    this.#box = box;
    const readLines = createLineSplitter();
    box.setEncoding('utf8');
    box.on('error', () => {});
    box.on('data', (text: string) => {
      for (const line of readLines(text)) this.#pass(JSON.parse(line));
    });
    for (const line of this.#early.splice(0)) this.#send(line);
  }

  close(): void {
    this.#dismissAll();
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #take(socket: WebSocket): void {
    this.#connected += 1;
    const id = this.#connected;
    this.#debuggers.set(id, socket);
    socket.on('error', () => {});
    socket.on('message', (data) =>
      this.#send({ debugger: id, message: JSON.parse(data.toString()) }),
    );
    socket.on('close', () => {
      if (this.#debuggers.delete(id)) this.#send({ debugger: id, message: null });
      if (!this.isUsed) this.halt = null;
    });
    this.#onDebugger();
  }

  #send(line: RelayLine): void {
    if (this.#box) this.#box.write(`${JSON.stringify(line)}\n`);
    else this.#early.push(line);
  }

  #pass({ debugger: id, message }: RelayLine): void {
    const { method, params } = message as Notification;
    if (method === 'Debugger.scriptParsed') this.#scripts.set(params!.scriptId!, params!.url!);
    if (method === 'Debugger.paused') {
      this.halt = this.#describeHalt(params);
      for (const tell of this.#waiting) tell();
      this.#waiting.clear();
    }
    if (method === 'Debugger.resumed') this.halt = null;
    this.#debuggers.get(id)?.send(JSON.stringify(message));
  }

  #dismissAll(): void {
    this.halt = null;
    const debuggers = [...this.#debuggers];
    this.#debuggers.clear();
    for (const [id, socket] of debuggers) {
      // Who stands still in the box goes on then.
      this.#send({ debugger: id, message: null });
      socket.close(1001);
    }
  }

  #tellTargets(request: IncomingMessage, response: ServerResponse): void {
    const { port } = this;
    const answer = listTargets(request, { port, path: this.#path, title: this.#title });
    response.writeHead(answer ? 200 : 404, { 'content-type': 'application/json; charset=UTF-8' });
    response.end(answer && JSON.stringify(answer, null, 2));
  }

  #describeHalt(params: Notification['params']): Halt {
    const [frame] = params?.callFrames ?? [];
    if (!frame) return null;
    const { scriptId, lineNumber, columnNumber = 0 } = frame.location;
    const place = `${this.#scripts.get(scriptId)}:${lineNumber + 1}:${columnNumber + 1}`;
    return `    at ${frame.functionName || 'code'} (${place})`;
  }
}
