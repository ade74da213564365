import type { Service, Stored } from 'course/kit';
import type { WebRequest } from '../../../kubernetes/http/web-request.ts';
import type { Answer, Input, Output } from '../../../kubernetes/live/exchange.ts';
import { LiveCluster } from '../../../kubernetes/live/live-cluster.ts';
import type { ClusterParts } from '../../../kubernetes/parts.ts';
import { testAccess } from '../../../kubernetes/testing/test-access.ts';
import type { GoalConnection, GoalRequest } from '../goal-cluster.ts';
import { VillageMachine } from './village-machine.ts';

const machine = {
  operatingSystem: 'linux',
  architecture: 'amd64',
  kernelVersion: '6.18.0',
  osImage: 'Paper',
  images: [],
};
const stepMs = 250;
const nodes = ['node-1', 'node-2'];
/** A customer tries again for a second. */
const mostMisses = 4;

/** A living cluster with two made-up machines, for tests of goals. Time passes only when somebody pauses. */
export class Village implements GoalConnection {
  /** Called at each step: the controllers and scripts of a player. */
  meanwhile: () => Promise<void> = async () => {};
  readonly #cluster: LiveCluster;
  readonly #machines = new Map(nodes.map((node) => [node, new VillageMachine()]));
  #now = Date.UTC(2026, 0, 1);
  readonly #misses = new Map<string, number>();
  #ids = 0;
  #isBusy = false;

  constructor(parts: ClusterParts) {
    const beginning = {
      now: this.#now,
      seed: 1,
      nodes: nodes.length,
      machine,
      rebooted: false,
      saved: { snapshot: [], log: [] },
      books: {},
    };
    this.#cluster = new LiveCluster(parts, { ...beginning, access: testAccess });
  }

  readonly ask = async (request: GoalRequest): Promise<Answer> =>
    this.#answer('web' in request ? { web: asYou(request.web) } : request);

  /** Half a second, in which everybody has turns. */
  readonly pause = async (): Promise<void> => {
    for (const _ of nodes) this.#step();
    if (this.#isBusy) return;
    this.#isBusy = true;
    await this.meanwhile();
    this.#isBusy = false;
  };

  async pass(seconds: number): Promise<void> {
    for (let ms = 0; ms < seconds * 1000; ms += nodes.length * stepMs) await this.pause();
  }

  #step(): void {
    this.#now += stepMs;
    this.#exchange({ turns: 'all' });
    this.#sendCustomers();
  }

  /** Containers named `customer` ask the Service of their namespace, as their script does, and end when they get no answer. */
  #sendCustomers(): void {
    for (const machine of this.#machines.values())
      for (const { id, pod } of machine.find('customer')) {
        // Whoever has not been served yet waits until the Service opens.
        const before = this.#misses.get(id);
        const misses = this.#isServed(pod.namespace) ? 0 : (before ?? Number.NaN) + 1;
        this.#misses.set(id, misses);
        if (misses > mostMisses) machine.fail(id, this.#now);
      }
  }

  #isServed(namespace: string): boolean {
    const url = `/api/v1/namespaces/${namespace}/services`;
    const { web } = this.#answer({ web: asYou({ method: 'GET', url, headers: {}, body: '' }) }) as {
      web: { body: string };
    };
    const [service] = (JSON.parse(web.body) as { items: Stored<Service>[] }).items;
    const { clusterIP = '', ports = [] } = service?.spec ?? {};
    const answer = this.#answer({ dial: { address: clusterIP, port: ports[0]?.port } });
    const end = 'dial' in answer ? answer.dial : 'dropped';
    if (typeof end === 'string') return false;
    return [...this.#machines.values()].some((machine) => machine.listens(end.address, end.port));
  }

  #answer(request: object): Answer {
    const { answers } = this.#exchange({ requests: [{ id: ++this.#ids, ...request }] as never });
    return answers[0]!;
  }

  #exchange(input: Partial<Input>): Output {
    const news = Object.fromEntries(
      Array.from(this.#machines, ([node, machine]) => [node, machine.takeNews()]),
    );
    const output = this.#cluster.exchange({
      now: this.#now,
      requests: [],
      turns: [],
      news,
      ...input,
    });
    for (const [node, orders] of Object.entries(output.orders))
      this.#machines.get(node)!.carryOut(orders, this.#now);
    for (const { component, error } of output.faults) throw new Error(`${component}: ${error}`);
    return output;
  }
}

/** An admin of the test's cluster. */
function asYou(request: WebRequest): WebRequest {
  return { ...request, headers: { ...request.headers, authorization: ['Bearer you'] } };
}
