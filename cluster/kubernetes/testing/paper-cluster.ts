import type { MachineNews } from '../../../exercises/small-cluster/node/machine.ts';
import type { SavedLines } from '../etcd/saved/saved-state.ts';
import type { Input, Output, Request } from '../live/exchange.ts';
import { LiveCluster } from '../live/live-cluster.ts';
import { SetClock } from '../live/set-clock.ts';
import { PaperMachine } from '../node/ordering/paper-machine.ts';
import type { ClusterParts } from '../parts.ts';
import { testAccess } from './test-access.ts';
import type { Workplace } from './work-script.ts';

/** As the daemon does it: soon again while something is going on. */
const busyMs = 10;

/** A living cluster with two machines on paper. Its time passes as fast as it can be computed. */
export class PaperCluster implements Workplace {
  readonly nodes = ['node-1', 'node-2'] as const;
  readonly machines: Readonly<Record<string, PaperMachine>>;
  readonly faults: Output['faults'][number][] = [];
  readonly #clock = new SetClock(Date.UTC(2026, 0, 1));
  readonly #living: LiveCluster;
  readonly #idleMs: number;
  #requests = 0;

  /** `idleMs`: how long it rests when nothing happens. `saved`: what an earlier one has left behind. */
  constructor(parts: ClusterParts, idleMs: number, saved: SavedLines = { snapshot: [], log: [] }) {
    this.#idleMs = idleMs;
    this.machines = {
      'node-1': new PaperMachine(this.#clock),
      'node-2': new PaperMachine(this.#clock),
    };
    this.#living = new LiveCluster(parts, {
      now: this.#clock.now(),
      seed: 1,
      nodes: 2,
      access: testAccess,
      saved,
      books: {},
      rebooted: false,
      machine: {
        operatingSystem: 'linux',
        architecture: 'amd64',
        kernelVersion: '6.18.0',
        osImage: 'paper',
        images: [],
      },
    });
  }

  /** The answer's object. Throws the apiserver's words if it refuses. */
  // biome-ignore lint/suspicious/noExplicitAny: tests look into all kinds of objects.
  ask(method: string, url: string, body?: object): any {
    const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json';
    const headers = { authorization: ['Bearer you'], 'content-type': [type] };
    const web = { method, url, headers, body: body ? JSON.stringify(body) : '' };
    const [answer] = this.#exchange({ requests: [{ id: ++this.#requests, web }] }).answers;
    if (!answer || !('web' in answer)) throw new Error(JSON.stringify(answer));
    const object = JSON.parse(answer.web.body);
    if (answer.web.status < 400) return object;
    throw new Error(`${method} ${url}: ${answer.web.status} ${object.message}`);
  }

  /** Lets time pass. */
  pass(seconds: number): void {
    for (const end = this.#clock.now() + seconds * 1000; this.#clock.now() < end; ) {
      const { busy } = this.#exchange({ turns: 'all' });
      this.#clock.set(this.#clock.now() + (busy ? busyMs : this.#idleMs));
    }
  }

  /** Time passes, and nobody has a turn: a debugger has stopped everything, or the computer slept. */
  standStill(seconds: number): void {
    this.#clock.set(this.#clock.now() + seconds * 1000);
  }

  /** Each by its node and its id. */
  get containers(): string[] {
    return this.nodes.flatMap((node) =>
      this.machines[node]!.running.map((container) => `${node} ${container}`),
    );
  }

  /** A container ends by itself. */
  kill(which: string): void {
    const [node = '', container = ''] = which.split(' ');
    this.#exchange({ news: { [node]: [this.machines[node]!.crash(container)] } });
  }

  #exchange(input: Partial<Input> & { requests?: readonly Request[] }): Output {
    const news = Object.fromEntries(
      Object.entries(this.machines)
        .map(([node, machine]) => [node, machine.takeNews()] as [string, MachineNews[]])
        .filter(([, each]) => each.length > 0),
    );
    const all = { now: this.#clock.now(), requests: [], turns: [], ...input };
    for (const [node, more] of Object.entries(input.news ?? {}))
      news[node] = [...(news[node] ?? []), ...more];
    const output = this.#living.exchange({ ...all, news });
    this.faults.push(...output.faults);
    for (const [node, orders] of Object.entries(output.orders))
      this.machines[node]!.carryOut(orders);
    return output;
  }
}
