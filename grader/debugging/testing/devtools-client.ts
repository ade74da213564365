import { WebSocket } from 'ws';

interface Message {
  readonly id?: number;
  readonly method?: string;
  readonly params?: Record<string, unknown>;
  readonly result?: Record<string, unknown>;
}

/** Where the program paused, and the variables in scope there. */
export interface Pause {
  readonly name: string;
  readonly line: number;
  readonly variables: Readonly<Record<string, unknown>>;
}

interface Frame {
  readonly functionName: string;
  readonly location: { readonly lineNumber: number };
  readonly scopeChain: readonly { readonly object: { readonly objectId: string } }[];
}

interface Property {
  readonly name: string;
  readonly value?: { readonly value?: unknown; readonly description?: string };
}

/** A minimal debugger for tests, which speaks the Chrome DevTools Protocol. */
export class DevtoolsClient {
  readonly pauses: Pause[] = [];
  readonly #socket: WebSocket;
  readonly #pendingRequests = new Map<number, (message: Message) => void>();
  #lastRequestId = 0;
  /** Called at each pause. The program resumes when it finishes. */
  onPause: () => void | Promise<void> = () => {};

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on('message', (data) => void this.#handleMessage(JSON.parse(data.toString())));
  }

  static async connect(port: number): Promise<DevtoolsClient> {
    const response = await fetch(`http://127.0.0.1:${port}/json/list`);
    const [target] = (await response.json()) as { webSocketDebuggerUrl: string }[];
    const socket = new WebSocket(target!.webSocketDebuggerUrl);
    const client = new DevtoolsClient(socket);
    await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject));
    await client.send('Runtime.enable');
    await client.send('Debugger.enable');
    return client;
  }

  send(method: string, params: object = {}): Promise<Message> {
    this.#lastRequestId += 1;
    this.#socket.send(JSON.stringify({ id: this.#lastRequestId, method, params }));
    return new Promise((resolve) => this.#pendingRequests.set(this.#lastRequestId, resolve));
  }

  /** Lets the program start running. */
  release(): Promise<Message> {
    return this.send('Runtime.runIfWaitingForDebugger');
  }

  /** Resolves when the connection closes. */
  get closed(): Promise<void> {
    return new Promise((resolve) => this.#socket.once('close', () => resolve()));
  }

  disconnect(): void {
    this.#socket.terminate();
  }

  async #handleMessage(message: Message): Promise<void> {
    if (message.id) this.#pendingRequests.get(message.id)?.(message);
    if (message.method !== 'Debugger.paused') return;
    const [frame] = message.params!.callFrames as Frame[];
    const variables: [string, unknown][] = [];
    // Read the block's variables, then its function's.
    for (const { object } of frame!.scopeChain.slice(0, 2)) {
      const { result } = await this.send('Runtime.getProperties', { objectId: object.objectId });
      for (const { name, value } of result!.result as Property[])
        variables.push([name, value?.value ?? value?.description]);
    }
    this.pauses.push({
      name: frame!.functionName,
      line: frame!.location.lineNumber + 1,
      variables: Object.fromEntries(variables),
    });
    await this.onPause();
    await this.send('Debugger.resume');
  }
}
