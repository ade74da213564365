import { createServer, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { joinStreams } from '../../runtime/network/join-streams.ts';

/** An address of the cluster that people of this computer can call. */
export interface Target {
  /** For people: `Service default/web`. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

/** Where a target can be reached on this computer. */
export interface Reachable {
  readonly target: Target;
  /** Null if it cannot be reached. */
  readonly at: { readonly host: string; readonly port: number } | null;
  /** Why it is another place than the target says, or none, and what to do. */
  readonly problem?: string;
}

/** Connects a caller with whoever stands behind an address of the cluster. Rejects if they must not meet. */
export type Connect = (target: Target, caller: Socket) => Promise<Duplex>;

/** The port of 127.0.0.1 for a target. Those below 10000 stay free for `kubectl port-forward` and the person's own servers. */
function sharedPort({ name, port }: Target): number {
  if (name.startsWith('Pod ')) return 0;
  return port < 10_000 ? 20_000 + port : port;
}

/** Listens for one target. */
export class ServiceListener {
  readonly #connect: Connect;
  readonly #target: Target;
  readonly #streams = new Set<Socket>();
  #server: Server | undefined;

  constructor(target: Target, connect: Connect) {
    this.#target = target;
    this.#connect = connect;
  }

  /** Listens, if need be on another port than wanted. Never rejects. */
  async open(platform: string = process.platform): Promise<Reachable> {
    const target = this.#target;
    const { address, port } = target;
    // Elsewhere only 127.0.0.1 is there without being root.
    if (platform !== 'linux')
      return this.#openAnywhere(
        '127.0.0.1',
        sharedPort(target),
        `This computer doesn't have the address ${address}.`,
      );
    const code = await this.#listen(address, port);
    if (code === null) return { target, at: { host: address, port } };
    if (code === 'EACCES')
      return this.#openAnywhere(address, 8000 + port, `Only root can listen on port ${port} here.`);
    const why =
      code === 'EADDRINUSE'
        ? `port ${port} on ${address} is in use by another program, possibly another workspace's cluster`
        : `${address} isn't available (${code})`;
    return { target, at: null, problem: `${target.name} is unreachable: ${why}.` };
  }

  /** Closes it, with its connections. */
  close(): void {
    this.#server?.close();
    for (const stream of this.#streams) stream.destroy();
  }

  /** On the port `near`, or else on any. */
  async #openAnywhere(host: string, near: number, reason: string): Promise<Reachable> {
    const target = this.#target;
    const why = `${target.name}: ${reason}`;
    const code = (await this.#listen(host, near)) && (await this.#listen(host, 0));
    if (code !== null) return { target, at: null, problem: `${why} No other port is free.` };
    const { port } = this.#server!.address() as { port: number };
    return { target, at: { host, port }, problem: `${why} Use ${host}:${port} instead.` };
  }

  /** Null when it listens, else the error's code. */
  #listen(host: string, port: number): Promise<string | null> {
    const server = createServer({ allowHalfOpen: true }, (stream) => this.#take(stream));
    return new Promise((resolve) => {
      server.once('error', ({ code = 'unknown' }: NodeJS.ErrnoException) => resolve(code));
      server.listen(port, host, () => {
        this.#server = server;
        resolve(null);
      });
    });
  }

  #take(stream: Socket): void {
    this.#streams.add(stream);
    stream.once('close', () => this.#streams.delete(stream));
    joinStreams(stream, this.#connect(this.#target, stream));
  }
}
