import { createServer, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { joinStreams } from '../../runtime/network/join-streams.ts';

/** A cluster address that should be reachable from the host. */
export interface Target {
  /** A label for messages: `Service default/web`. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

/** Where a target is reachable on the host. */
export interface HostEndpoint {
  readonly target: Target;
  /** Null if it's unreachable. */
  readonly at: { readonly host: string; readonly port: number } | null;
  /** Explains why the address differs from the target's or is missing, and what to do. */
  readonly problem?: string;
}

/**
 * Connects a client to whatever is behind a cluster address. Rejects if the connection isn't
 * allowed.
 */
export type Connect = (target: Target, client: Socket) => Promise<Duplex>;

/**
 * Picks the preferred port on 127.0.0.1 for a target. Ports below 10000 are left free for
 * `kubectl port-forward` and the user's own servers.
 */
function pickLoopbackPort({ name, port }: Target): number {
  if (name.startsWith('Pod ')) return 0;
  return port < 10_000 ? 20_000 + port : port;
}

/** Listens on the host for one target. */
export class ServiceListener {
  readonly #connect: Connect;
  readonly #target: Target;
  readonly #streams = new Set<Socket>();
  #server: Server | undefined;

  constructor(target: Target, connect: Connect) {
    this.#target = target;
    this.#connect = connect;
  }

  /** Starts listening, on a different port if necessary. Never rejects. */
  async open(platform: string = process.platform): Promise<HostEndpoint> {
    const target = this.#target;
    const { address, port } = target;
    // On other systems, only 127.0.0.1 is available without root.
    if (platform !== 'linux')
      return this.#openFallback(
        '127.0.0.1',
        pickLoopbackPort(target),
        `This computer doesn't have the address ${address}.`,
      );
    const code = await this.#listen(address, port);
    if (code === null) return { target, at: { host: address, port } };
    if (code === 'EACCES')
      return this.#openFallback(address, 8000 + port, `Only root can listen on port ${port} here.`);
    const explanation =
      code === 'EADDRINUSE'
        ? `port ${port} on ${address} is in use by another program, possibly another workspace's cluster`
        : `${address} isn't available (${code})`;
    return { target, at: null, problem: `${target.name} is unreachable: ${explanation}.` };
  }

  /** Closes the listener and its connections. */
  close(): void {
    this.#server?.close();
    for (const stream of this.#streams) stream.destroy();
  }

  /** Listens on `preferredPort`, or else on any free port. */
  async #openFallback(host: string, preferredPort: number, reason: string): Promise<HostEndpoint> {
    const target = this.#target;
    const explanation = `${target.name}: ${reason}`;
    const code = (await this.#listen(host, preferredPort)) && (await this.#listen(host, 0));
    if (code !== null)
      return { target, at: null, problem: `${explanation} No other port is free.` };
    const { port } = this.#server!.address() as { port: number };
    return { target, at: { host, port }, problem: `${explanation} Use ${host}:${port} instead.` };
  }

  /** Resolves with null on success, or with the error code. */
  #listen(host: string, port: number): Promise<string | null> {
    const server = createServer({ allowHalfOpen: true }, (stream) => this.#accept(stream));
    return new Promise((resolve) => {
      server.once('error', ({ code = 'unknown' }: NodeJS.ErrnoException) => resolve(code));
      server.listen(port, host, () => {
        this.#server = server;
        resolve(null);
      });
    });
  }

  #accept(stream: Socket): void {
    this.#streams.add(stream);
    stream.once('close', () => this.#streams.delete(stream));
    joinStreams(stream, this.#connect(this.#target, stream));
  }
}
