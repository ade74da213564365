import {
  type Connect,
  type HostEndpoint,
  ServiceListener,
  type Target,
} from './service-listener.ts';

interface OpenListener {
  readonly listener: ServiceListener;
  readonly reachable: Promise<HostEndpoint>;
}

/** Makes the addresses of Services and Pods reachable from the host. */
export class ServiceListeners {
  readonly #connect: Connect;
  readonly #platform: string;
  readonly #opened = new Map<string, OpenListener>();

  constructor(connect: Connect, platform: string = process.platform) {
    this.#connect = connect;
    this.#platform = platform;
  }

  /**
   * Opens listeners for new targets and closes those for removed ones. Returns where each target is
   * reachable.
   */
  async sync(targets: readonly Target[]): Promise<HostEndpoint[]> {
    const wanted = new Map(targets.map((target) => [`${target.address}:${target.port}`, target]));
    for (const [key, { listener }] of this.#opened) {
      if (!wanted.has(key)) {
        listener.close();
        this.#opened.delete(key);
      }
    }
    for (const [key, target] of wanted) {
      if (!this.#opened.has(key)) this.#open(key, target);
    }
    return Promise.all(Array.from(this.#opened.values(), ({ reachable }) => reachable));
  }

  close(): void {
    for (const { listener } of this.#opened.values()) listener.close();
    this.#opened.clear();
  }

  #open(key: string, target: Target): void {
    const listener = new ServiceListener(target, this.#connect);
    this.#opened.set(key, { listener, reachable: listener.open(this.#platform) });
  }
}
