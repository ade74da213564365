import type { Client, Clock, Container, EventRecorder, Pod, Stored } from 'course/kit';
import type { ContainerRuntime, ContainerSources, NodeOptions, PodEvent } from '#small-cluster';
import { ContainerPreparer, type ProbeRunner, postReports, SmallKubelet } from '#small-cluster';
import type { Component } from '../../component.ts';
import type { Caches } from '../../manager/caches.ts';
import { ImageManager } from '../../node/images/image-manager.ts';
import type { RuntimeState } from '../../node/runtime/runtime-state.ts';
import type { ClusterParts } from '../../parts.ts';
import { FileRefresher } from './file-refresher.ts';
import { GuestContainers } from './guest-containers.ts';
import { describeNode, type MachineDescription, nodeLabels } from './node-description.ts';

const heartbeatMs = 10_000;

type NodeHeartbeat = ClusterParts['kubelet/node-registration-heartbeat']['NodeHeartbeat'];

/** What is known of a machine, as NodeHeartbeat asks for it. */
export type MachineFacts = ReturnType<ConstructorParameters<NodeHeartbeat>[0]['machine']>;

/** Asks a kubelet which variables a container of the Pod with this uid got at its last start. */
export interface VariablesQuestion {
  readonly uid: string;
  readonly container: string;
}

/** What a kubelet is given. */
export interface KubeletSurroundings {
  readonly parts: ClusterParts;
  /** The name of its node: `node-1`. */
  readonly node: string;
  readonly client: Client;
  readonly caches: Caches;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly runtime: ContainerRuntime;
  readonly answers: ProbeRunner;
  readonly machine: () => MachineFacts;
  /** For real containers: what they are given. Then the node also refuses Pods for which it has no room. */
  readonly sources?: ContainerSources;
  /** For real containers: where the node's images are noted. */
  readonly books?: RuntimeState;
  /** What else the Node tells of its machine. */
  readonly description?: () => MachineDescription;
  /** Whether the apiserver has a seat for the renewal of the lease, with which the status goes. Absent: always. */
  readonly mayRenew?: () => boolean;
}

/** The kubelet of one node: looks after its Pods, and says that the node is there. */
export class Kubelet implements Component {
  readonly name: string;
  readonly #given: KubeletSurroundings;
  readonly #pods: SmallKubelet;
  readonly #heartbeat: InstanceType<NodeHeartbeat>;
  readonly #refresher: FileRefresher | undefined;
  readonly #guests: GuestContainers | undefined;
  readonly #images: ImageManager | undefined;
  #isCut = false;
  #beatAt = Number.NEGATIVE_INFINITY;

  constructor(given: KubeletSurroundings) {
    const { parts, node, client, clock, runtime, answers, machine } = given;
    this.name = node;
    this.#given = given;
    const own = {
      actions: parts['kubelet/compute-pod-actions'],
      status: parts['kubelet/pod-phase-and-conditions'],
      probes: parts['kubelet/probe-worker'],
    };
    this.#images =
      given.books && new ImageManager(parts['kubelet/image-store'], given.books, clock);
    const provisions: NodeOptions = {
      ...(given.sources && provide(given.sources, machine())),
      ...(this.#images && { images: this.#images }),
    };
    const { preparer } = provisions;
    this.#refresher = preparer && new FileRefresher(runtime, { ...provisions, preparer }, clock);
    this.#guests = preparer && new GuestContainers(runtime, { ...provisions, preparer });
    this.#pods = new SmallKubelet(own, clock, runtime, answers, provisions);
    this.#heartbeat = new parts['kubelet/node-registration-heartbeat'].NodeHeartbeat({
      client,
      clock,
      registerNode: true,
      reservations: {},
      machine,
      node: { metadata: { name: node, labels: nodeLabels(node, given.description?.()) } },
    });
  }

  turn(): void {
    const { caches, client, clock, description } = this.#given;
    const pods = caches.of('pods');
    if (!this.#isCut) caches.poll();
    const own = pods.list().filter(({ spec }) => spec?.nodeName === this.name);
    const pulls = own.map((pod) => ({ pod, events: this.#images?.recordPulls(pod) ?? [] }));
    this.#images?.collectGarbage();
    // As long as it does not know its Pods, it must not take those that run for unwanted.
    const reports = pods.hasSynced() ? this.#pods.work(own) : [];
    this.#refresher?.refresh(own);
    if (this.#isCut) return;
    for (const { pod, events } of pulls) this.#tellEvents(pod, events);
    for (const { pod, events } of reports)
      this.#tellEvents(
        pod,
        events.flatMap(({ apiEvents }) => apiEvents),
      );
    const told = reports.map((report) => ({
      ...report,
      status: this.#guests?.join(report.pod, report.status) ?? report.status,
    }));
    postReports(client, told);
    if (clock.now() - this.#beatAt < heartbeatMs || this.#given.mayRenew?.() === false) return;
    this.#beatAt = clock.now();
    this.#heartbeat.syncStatus();
    if (description)
      describeNode(client, this.name, description(), this.#images?.getNodeImages() ?? []);
    this.#heartbeat.renewLease();
  }

  /** Undefined if the container's spec has all values. */
  answer({ uid, container }: VariablesQuestion): Container['env'] {
    return this.#given.books?.find(uid)?.runs.find(({ name }) => name === container)?.env;
  }

  #tellEvents(pod: Stored<Pod>, events: readonly PodEvent[]): void {
    for (const { type, reason, message } of events)
      this.#given.events.event(pod, type, reason, message);
  }

  /** Nobody hears of it, and it hears of nobody. It goes on with what it knows. */
  cut(): void {
    this.#isCut = true;
  }

  /** Its watches have broken: it begins with new lists. */
  reconnect(): void {
    this.#isCut = false;
    this.#given.caches.poll('all');
  }
}

function provide(sources: ContainerSources, { addresses, capacity }: MachineFacts): NodeOptions {
  const hostIP = addresses.find(({ type }) => type === 'InternalIP')?.address;
  const preparer = new ContainerPreparer(sources);
  return { preparer, allocatable: capacity, ...(hostIP !== undefined && { hostIP }) };
}
