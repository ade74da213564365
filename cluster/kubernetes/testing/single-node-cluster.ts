import type { Container, Pod, PodSpec } from 'course/kit';
import { expect } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulatedClusterOptions } from '../../client/simulate-cluster.ts';
import { SimulatedBackend } from '../../client/simulated-backend.ts';
import { LiveCluster } from '../live/live-cluster.ts';
import type { LoadedImageName } from '../node/images/loaded-images.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

const parts = await loadReferences();
export const pods = '/api/v1/namespaces/default/pods';

/** A single-node live cluster that saves the same state as the daemon. */
export class SingleNodeCluster {
  runtimeStates: Record<string, string> = {};
  loadedImages: readonly LoadedImageName[] = [];
  readonly #log: string[] = [];
  #backend = this.#start(Date.UTC(2026, 0, 1));

  get backend(): SimulatedBackend<FakeMachine> {
    return this.#backend;
  }

  /** Simulates `cluster down` followed by `cluster up`. Without a reboot, only the core restarts. */
  async restart({ rebooted = true } = {}): Promise<void> {
    const { now, machines } = this.#backend;
    this.#backend = this.#start(now, rebooted);
    if (!rebooted) Object.assign(this.#backend.machines, machines);
    await this.#backend.advance(25);
  }

  async run(
    name: string,
    container: Partial<Container>,
    podSpec: Partial<PodSpec> = {},
  ): Promise<void> {
    await this.#backend.advance(2);
    const containers = [{ name: 'app', image: 'web', ...container }];
    await this.send('POST', pods, {
      metadata: { name },
      spec: { nodeName: 'node-1', containers, ...podSpec },
    });
  }

  async send(method: string, url: string, body: object): Promise<void> {
    const { status, text } = await this.#backend.send(method, url, { body });
    expect(status, text).toBeLessThan(300);
    await this.#backend.advance(12);
    expect(this.#backend.failures).toEqual([]);
  }

  async get<T>(url: string): Promise<T> {
    return JSON.parse((await this.#backend.send('GET', url, {})).text);
  }

  async events(name: string): Promise<string[]> {
    const url = `/api/v1/namespaces/default/events?fieldSelector=involvedObject.name%3D${name}`;
    const { items } = await this.get<{ items: { reason: string; message: string }[] }>(url);
    return items.map(({ reason, message }) => `${reason}: ${message}`);
  }

  async status(name: string) {
    return (await this.get<Pod>(`${pods}/${name}`)).status!.containerStatuses![0]!;
  }

  #start(now: number, rebooted = true): SimulatedBackend<FakeMachine> {
    const saved = { snapshot: [], log: [...this.#log] };
    const start = {
      now,
      nodes: 1,
      seed: now,
      runtimeStates: this.runtimeStates,
      rebooted,
      saved,
    };
    const core = new LiveCluster(parts, { ...simulatedClusterOptions, ...start });
    const exchange: LiveCluster['exchange'] = (input) => {
      const output = core.exchange({ ...input, loadedImages: this.loadedImages });
      Object.assign(this.runtimeStates, output.runtimeStates);
      this.#log.push(...output.log);
      return output;
    };
    const options = { ...start, adminToken: 'you', Machine: FakeMachine };
    return new SimulatedBackend({ exchange }, options);
  }
}
