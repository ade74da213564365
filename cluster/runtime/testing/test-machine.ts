import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Container } from 'course/kit';
import type {
  MachineCommand,
  MachineEvent,
  PodSandboxConfig,
} from '../../../exercises/small-cluster/node/machine.ts';
import { type MachineOptions, openMachine } from '../local-machine.ts';
import type { Machine } from '../machine.ts';
import { PodNetwork } from '../network/pod-network.ts';

/** A machine for tests that remembers all news, and starts Pods of one container in one line. */
export class TestMachine {
  readonly folder = mkdtempSync(join(tmpdir(), 'machine-'));
  readonly machine: Machine;
  readonly news: MachineEvent[] = [];
  #pods = 0;

  readonly network: PodNetwork;

  constructor(options: Partial<MachineOptions> = {}) {
    this.network =
      options.network ?? new PodNetwork(() => Promise.reject(new Error('there is no Service')));
    this.machine = openMachine({
      node: 'node-1',
      folder: this.folder,
      network: this.network,
      ...options,
    });
  }

  /** Starts a Pod and gives its uid; its container is called `app` and has the id `UID-0`. */
  run(
    container: Partial<Container>,
    more: Partial<StartOrder> = {},
    wishes: PodSandboxConfig = {},
  ): string {
    const uid = `pod-${++this.#pods}`;
    const pod = { namespace: 'default', name: `web-${this.#pods}`, uid };
    const ip = `127.244.1.${this.#pods}`;
    this.machine.execute([{ do: 'run-sandbox', sandbox: `sandbox-${uid}`, pod, ip, ...wishes }]);
    this.start(uid, container, more);
    return uid;
  }

  /** Starts a container in a Pod that runs. */
  start(uid: string, container: Partial<Container>, more: Partial<StartOrder> = {}): void {
    const pod = { namespace: 'default', name: uid.replace('pod', 'web'), uid };
    const restartCount = more.restartCount ?? 0;
    const name = container.name ?? 'app';
    this.machine.execute([
      {
        do: 'start-container',
        id: `${uid}-${restartCount}`,
        sandbox: `sandbox-${uid}`,
        pod,
        restartCount,
        files: [],
        shared: {},
        ...more,
        container: { image: 'busybox', ...container, name },
      },
    ]);
  }

  /** Waits for news that fits. */
  async hear<Kind extends MachineEvent['news']>(
    kind: Kind,
    id?: string,
  ): Promise<Extract<MachineEvent, { news: Kind }>> {
    for (;;) {
      this.news.push(...this.machine.takeEvents());
      const found = this.news.find(
        (each) => each.news === kind && (id === undefined || ('id' in each && each.id === id)),
      );
      if (found) return found as Extract<MachineEvent, { news: Kind }>;
      await new Promise<void>((resolve) => {
        this.machine.onEvents = resolve;
      });
    }
  }

  /** The whole log of a container. */
  async log(uid: string, wish: object = {}, container = 'app'): Promise<string> {
    const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container };
    const plain = { follow: false, previous: false, timestamps: false };
    return text(await this.machine.readLog({ to: 'log', at, ...plain, ...wish }));
  }

  /** What a web server in a Pod answers; asks again while nobody listens yet. */
  async get(uid: string, port: number, path = '/'): Promise<string> {
    for (const end = performance.now() + 60_000; ; ) {
      try {
        const connection = await this.machine.dialPort(uid, port);
        connection.end(`GET ${path} HTTP/1.0\r\n\r\n`);
        return await text(connection);
      } catch (error) {
        if (performance.now() > end) throw error;
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
    }
  }

  async close(): Promise<void> {
    await this.machine.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

type StartOrder = Extract<MachineCommand, { do: 'start-container' }>;
