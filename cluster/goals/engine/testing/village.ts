import type { Service, Stored } from 'course/kit';
import type { ClusterClient } from '../../../client/cluster-client.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import type { SimulatedBackend } from '../../../client/simulated-backend.ts';
import { serializeSnapshot } from '../../../kubernetes/etcd/saved/snapshot.ts';
import type { WebRequest } from '../../../kubernetes/http/web-request.ts';
import type { Mistake } from '../../../kubernetes/live/component-switches.ts';
import type { CoreResponse } from '../../../kubernetes/live/exchange.ts';
import type { ClusterParts } from '../../../kubernetes/parts.ts';
import { readSnapshotFile } from '../../../servers/etcd/snapshot/read-snapshot-file.ts';
import { saveSnapshot } from '../../../servers/etcd/snapshot/save-snapshot.ts';
import type { GoalConnection, GoalRequest, ThrowawayManager } from '../goal-cluster.ts';
import { GoalTestMachine } from './goal-test-machine.ts';

const stepSeconds = 0.25;
/** A customer tries again for a second. */
const mostMisses = 4;

/** A simulated cluster with customers, for tests of goals. Time passes only when somebody pauses. */
export class GoalHarness implements GoalConnection {
  /** Called at each step: the controllers and scripts of a player. */
  meanwhile: () => Promise<void> = async () => {};
  readonly #parts: ClusterParts;
  readonly #backups = new Map<string, Buffer>();
  #client!: ClusterClient;
  #backend!: SimulatedBackend<GoalTestMachine>;
  readonly #misses = new Map<string, number>();
  #isBusy = false;

  constructor(parts: ClusterParts) {
    this.#parts = parts;
    this.#begin();
  }

  /** A throwaway cluster takes the place of the one before. */
  readonly throwaway: ThrowawayManager = {
    start: async (_, mistake) => this.#begin([], mistake),
    remove: async () => false,
    backUp: async (name) => void this.#backups.set(name, await saveSnapshot(this.ask)),
  };

  /** `course cluster restore`, for a file that the goal has saved. */
  restore(name: string): void {
    const contents = readSnapshotFile(this.#backups.get(name)!)!;
    this.#begin(serializeSnapshot({ ...contents, term: 1, index: 1 }));
  }

  #begin(snapshot: readonly string[] = [], mistake?: Mistake): void {
    const client = simulateCluster(this.#parts, GoalTestMachine, { snapshot, log: [] }, mistake);
    this.#client = client;
    this.#backend = client.backend;
  }

  readonly ask = async (request: GoalRequest): Promise<CoreResponse> => {
    const sent = 'web' in request ? { web: asYou(request.web) } : request;
    const { responses } = await this.#backend.exchange([sent], []);
    this.#expectNoFault();
    return responses[0]!;
  };

  readonly accessContainer: NonNullable<GoalConnection['accessContainer']> = async (request) =>
    this.#backend.machines[request.at.node]?.accessContainer(request) ?? null;

  /** Half a second, in which everybody has turns. */
  readonly pause = async (): Promise<void> => {
    await this.#step();
    await this.#step();
    if (this.#isBusy) return;
    this.#isBusy = true;
    await this.meanwhile();
    this.#isBusy = false;
  };

  async pass(seconds: number): Promise<void> {
    for (let passed = 0; passed < seconds; passed += 2 * stepSeconds) await this.pause();
  }

  async #step(): Promise<void> {
    this.#backend.skipTime(stepSeconds);
    await this.#backend.exchange([], 'all');
    await this.#sendCustomers();
    this.#expectNoFault();
  }

  /** Containers named `customer` ask the Service of their namespace, as their script does, and end when they get no answer. */
  async #sendCustomers(): Promise<void> {
    for (const machine of Object.values(this.#backend.machines))
      for (const { id, pod } of machine.find('customer')) {
        // Whoever has not been served yet waits until the Service opens.
        const before = this.#misses.get(id);
        const misses = (await this.#isServed(pod.namespace)) ? 0 : (before ?? Number.NaN) + 1;
        this.#misses.set(id, misses);
        if (misses > mostMisses) machine.fail(id);
      }
  }

  async #isServed(namespace: string): Promise<boolean> {
    const url = `/api/v1/namespaces/${namespace}/services`;
    const [service] = (await this.#client.get<{ items: Stored<Service>[] }>(url)).items;
    const { clusterIP: address = '', ports = [] } = service?.spec ?? {};
    const dial = { address, port: ports[0]?.port ?? 0 };
    const { dial: end } = await this.#backend.callCore({ dial }, 'dial');
    if (typeof end === 'string') return false;
    return Object.values(this.#backend.machines).some((one) =>
      one.isListening(end.address, end.port),
    );
  }

  #expectNoFault(): void {
    const [fault] = this.#backend.failures.splice(0);
    if (fault) throw new Error(`${fault.component}: ${fault.error}`);
  }
}

/** An admin of the test's cluster. */
function asYou(request: WebRequest): WebRequest {
  return { ...request, headers: { ...request.headers, authorization: ['Bearer you'] } };
}
