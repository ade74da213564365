import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Container } from 'course/kit';
import type { MachineCommand, MachineEvent, PodSandboxConfig } from '#kubernetes-logic';
import { type MachineOptions, openMachine } from '../local-machine.ts';
import type { Machine } from '../machine.ts';
import { PodNetwork } from '../network/pod-network.ts';

/**
 * A test harness around a machine. It records all events and starts a single-container Pod in one
 * call.
 */
export class TestMachine {
  readonly folder = mkdtempSync(join(tmpdir(), 'machine-'));
  readonly machine: Machine;
  readonly events: MachineEvent[] = [];
  #podCount = 0;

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

  /** Starts a Pod and returns its UID. The container is named `app` and has the ID `UID-0`. */
  run(
    container: Partial<Container>,
    overrides: Partial<StartContainerCommand> = {},
    config: PodSandboxConfig = {},
  ): string {
    const uid = `pod-${++this.#podCount}`;
    const pod = { namespace: 'default', name: `web-${this.#podCount}`, uid };
    const ip = `127.244.1.${this.#podCount}`;
    this.machine.execute([{ type: 'run-sandbox', sandbox: `sandbox-${uid}`, pod, ip, ...config }]);
    this.start(uid, container, overrides);
    return uid;
  }

  /** Starts a container in a running Pod. */
  start(
    uid: string,
    container: Partial<Container>,
    overrides: Partial<StartContainerCommand> = {},
  ): void {
    const pod = { namespace: 'default', name: uid.replace('pod', 'web'), uid };
    const restartCount = overrides.restartCount ?? 0;
    const name = container.name ?? 'app';
    this.machine.execute([
      {
        type: 'start-container',
        id: `${uid}-${restartCount}`,
        sandbox: `sandbox-${uid}`,
        pod,
        restartCount,
        files: [],
        shared: {},
        ...overrides,
        container: { image: 'busybox', ...container, name },
      },
    ]);
  }

  /** Waits for the first event of this type, optionally for a specific container ID. */
  async waitForEvent<Kind extends MachineEvent['type']>(
    kind: Kind,
    id?: string,
  ): Promise<Extract<MachineEvent, { type: Kind }>> {
    for (;;) {
      this.events.push(...this.machine.takeEvents());
      const event = this.events.find(
        (each) => each.type === kind && (id === undefined || ('id' in each && each.id === id)),
      );
      if (event) return event as Extract<MachineEvent, { type: Kind }>;
      await new Promise<void>((resolve) => {
        this.machine.onEvents = resolve;
      });
    }
  }

  /** Reads a container's whole log. */
  async log(uid: string, options: object = {}, container = 'app'): Promise<string> {
    const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container };
    const defaults = { follow: false, previous: false, timestamps: false };
    return text(await this.machine.readLog({ to: 'log', at, ...defaults, ...options }));
  }

  /**
   * Sends a GET request to a Pod and returns the raw response. Retries until the server is
   * listening.
   */
  async get(uid: string, port: number, path = '/'): Promise<string> {
    for (const deadline = performance.now() + 60_000; ;) {
      try {
        const connection = await this.machine.dialPort(uid, port);
        connection.end(`GET ${path} HTTP/1.0\r\n\r\n`);
        return await text(connection);
      } catch (error) {
        if (performance.now() > deadline) throw error;
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
    }
  }

  async close(): Promise<void> {
    await this.machine.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

type StartContainerCommand = Extract<MachineCommand, { type: 'start-container' }>;
