import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CoreResponse, Interference } from '../../kubernetes/live/exchange.ts';
import type { OpenCluster } from '../open-cluster.ts';
import type { ClusterView } from './cluster-view.ts';
import type { ControlLine, ControlRequest } from './control-messages.ts';
import { reachInside } from './reach-inside.ts';
import { viewCluster } from './view-cluster.ts';

/** So often a follower hears of changes. */
const paceMs = 250;

/** Answers the course's own commands on a socket that only its user can reach. */
export class ControlServer {
  readonly #cluster: OpenCluster;
  readonly #path: string;
  readonly #stop: () => void;
  readonly #server: Server;

  /** `stop` is called when somebody wants the cluster to end. */
  constructor(cluster: OpenCluster, path: string, stop: () => void) {
    this.#cluster = cluster;
    this.#path = path;
    this.#stop = stop;
    this.#server = createServer((socket) => this.#serve(socket));
  }

  async open(): Promise<void> {
    await once(this.#server.listen(this.#path), 'listening');
  }

  /** Makes the socket anew if something has deleted it, as programs do that clean up. */
  repair(): void {
    if (existsSync(this.#path)) return;
    mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
    this.#server.close();
    this.#server.listen(this.#path);
  }

  /** Nobody new is heard. */
  close(): void {
    this.#server.close();
  }

  #serve(socket: Socket): void {
    socket.on('error', () => {});
    const lines = createInterface({ input: socket });
    // It says again what the socket has said.
    lines.on('error', () => {});
    lines.once('line', (line) => void this.#answer(line, socket));
  }

  async #answer(line: string, socket: Socket): Promise<void> {
    const send = (message: ControlLine) => socket.write(`${JSON.stringify(message)}\n`);
    try {
      const request = JSON.parse(line) as ControlRequest;
      if (request.ask === 'follow') await this.#follow(socket, (value) => send({ value }));
      else send({ value: (await this.#carryOut(request)) ?? null });
    } catch (error) {
      send({ problem: (error as Error).message });
    }
    socket.end();
  }

  #carryOut(request: Exclude<ControlRequest, { ask: 'follow' }>): unknown {
    const { machines, admin } = this.#cluster;
    switch (request.ask) {
      case 'view':
        return viewCluster(this.#cluster);
      case 'places':
        return machines.reachable;
      case 'get':
        return admin.get(request.url, request.accept);
      case 'request':
        return 'deed' in request.request
          ? this.#interfere(request.request.deed)
          : admin.ask(request.request);
      case 'inside':
        return reachInside(machines, request.request);
      case 'use':
        return this.#cluster.parts.use(request.exercises);
      case 'stop':
        return setImmediate(this.#stop) && null;
      case 'interfere':
        return this.#interfere(request.deed).then(() => null);
    }
  }

  async #interfere(deed: Interference): Promise<CoreResponse> {
    const { core, etcd } = this.#cluster;
    if (deed.do === 'stop-member') etcd.stopMember(deed.member);
    if (deed.do === 'start-member') await etcd.startMember(deed.member);
    await core.interfere(deed);
    return { id: 0, done: true };
  }

  /** Tells every change, until the follower goes. */
  async #follow(socket: Socket, send: (view: ClusterView) => void): Promise<void> {
    let told = '';
    while (!socket.destroyed) {
      const view = await viewCluster(this.#cluster);
      const { at: _, objects, ...rest } = view;
      const seen = JSON.stringify([rest, objects.map(({ ageMs: __, ...object }) => object)]);
      if (seen !== told) send(view);
      told = seen;
      await sleep(paceMs);
    }
  }
}
