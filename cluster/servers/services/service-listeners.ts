import { type Connect, type Reachable, ServiceListener, type Target } from './service-listener.ts';

interface Opened {
  readonly door: ServiceListener;
  readonly reachable: Promise<Reachable>;
}

/** The addresses of Services and Pods, for programs of this computer. */
export class ServiceListeners {
  readonly #connect: Connect;
  readonly #platform: string;
  readonly #opened = new Map<string, Opened>();

  constructor(connect: Connect, platform: string = process.platform) {
    this.#connect = connect;
    this.#platform = platform;
  }

  /** Opens doors for targets that are new and closes those of targets that are gone. Tells where each can be reached. */
  async show(targets: readonly Target[]): Promise<Reachable[]> {
    const wanted = new Map(targets.map((target) => [`${target.address}:${target.port}`, target]));
    for (const [key, { door }] of this.#opened)
      if (!wanted.has(key)) {
        door.close();
        this.#opened.delete(key);
      }
    for (const [key, target] of wanted) if (!this.#opened.has(key)) this.#open(key, target);
    return Promise.all(Array.from(this.#opened.values(), ({ reachable }) => reachable));
  }

  /** Closes all doors. */
  close(): void {
    for (const { door } of this.#opened.values()) door.close();
    this.#opened.clear();
  }

  #open(key: string, target: Target): void {
    const door = new ServiceListener(target, this.#connect);
    this.#opened.set(key, { door, reachable: door.open(this.#platform) });
  }
}
