import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CoreResponse, Interference } from '../../kubernetes/live/exchange.ts';
import type { StopOptions } from '../lock-holder.ts';
import type { OpenCluster } from '../open-cluster.ts';
import { accessContainer } from './access-container.ts';
import type { ClusterView } from './cluster-view.ts';
import type { ControlLine, ControlRequest } from './control-messages.ts';
import { getClusterView } from './get-cluster-view.ts';

/** How often to check for changes to send to a `follow` client. */
const followIntervalMs = 250;

/** Begins the shutdown, and resolves to the containers that didn't exit in time. */
type Stop = (options: StopOptions) => Promise<readonly string[]>;

/** Serves CLI commands on a Unix socket that only the current user can access. */
export class ControlServer {
  readonly #cluster: OpenCluster;
  readonly #path: string;
  readonly #stop: Stop;
  readonly #server: Server;

  /** `stop` is called when a client requests a shutdown. */
  constructor(cluster: OpenCluster, path: string, stop: Stop) {
    this.#cluster = cluster;
    this.#path = path;
    this.#stop = stop;
    this.#server = createServer((socket) => this.#serve(socket));
  }

  async open(): Promise<void> {
    await once(this.#server.listen(this.#path), 'listening');
  }

  /** Recreates the socket if it has been deleted, for example by a cleanup tool. */
  repair(): void {
    if (existsSync(this.#path)) return;
    mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
    this.#server.close();
    this.#server.listen(this.#path);
  }

  /** Stops accepting new connections. */
  close(): void {
    this.#server.close();
  }

  #serve(socket: Socket): void {
    socket.on('error', () => {});
    const lines = createInterface({ input: socket });
    // readline re-emits the socket's errors.
    lines.on('error', () => {});
    lines.once('line', (line) => void this.#handleRequest(line, socket));
  }

  async #handleRequest(line: string, socket: Socket): Promise<void> {
    const send = (message: ControlLine) => socket.write(`${JSON.stringify(message)}\n`);
    try {
      const request = JSON.parse(line) as ControlRequest;
      if (request.ask === 'follow') await this.#follow(socket, (value) => send({ value }));
      else send({ value: (await this.#execute(request)) ?? null });
    } catch (error) {
      send({ problem: (error as Error).message });
    }
    socket.end();
  }

  #execute(request: Exclude<ControlRequest, { ask: 'follow' }>): unknown {
    const { machines, admin } = this.#cluster;
    switch (request.ask) {
      case 'view':
        return getClusterView(this.#cluster);
      case 'places':
        return machines.reachable;
      case 'get':
        return admin.get(request.url, request.accept);
      case 'request':
        return 'deed' in request.request
          ? this.#interfere(request.request.deed)
          : admin.send(request.request);
      case 'inside':
        return accessContainer(machines, request.request);
      case 'use':
        return this.#cluster.parts.use(request.exercises);
      case 'trust':
        return this.#cluster.consent.trustNamespaces(request.prefix);
      case 'stop':
        return this.#stop(request);
      case 'interfere':
        return this.#interfere(request.deed).then(() => null);
    }
  }

  async #interfere(action: Interference): Promise<CoreResponse> {
    const { core, etcd } = this.#cluster;
    if (action.do === 'stop-member') etcd.stopMember(action.member);
    if (action.do === 'start-member') await etcd.startMember(action.member);
    await core.interfere(action);
    return { id: 0, done: true };
  }

  /** Sends a new view after every change, until the client disconnects. */
  async #follow(socket: Socket, send: (view: ClusterView) => void): Promise<void> {
    let previous = '';
    while (!socket.destroyed) {
      const view = await getClusterView(this.#cluster);
      const { at: _, objects, ...rest } = view;
      const current = JSON.stringify([rest, objects.map(({ ageMs: __, ...object }) => object)]);
      if (current !== previous) send(view);
      previous = current;
      await sleep(followIntervalMs);
    }
  }
}
