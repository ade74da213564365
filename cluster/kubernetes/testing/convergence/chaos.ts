import type { ResourceName } from 'course/kit';
import type { Json } from '../../../client/cluster-client.ts';
import { components } from '../../components.ts';
import type { Chance } from './chance.ts';
import { deviceSpecs, images, policies, type Workload, workloadSpecs } from './manifests.ts';
import { nameOf, type Session } from './session.ts';
import type { TimedMachine } from './timed-machine.ts';

/** All workloads live in these namespaces. */
export const namespaces = ['red', 'blue'];

const nodes = ['node-1', 'node-2'];
const scalable = ['deployments', 'statefulsets', 'replicasets', 'replicationcontrollers'] as const;
const controllers = components.filter((each) => 'start' in each).map(({ name }) => name);
const holdFinalizer = 'example.com/hold';
const settings = (namespace: string) => ({ metadata: { namespace, name: 'settings' } });
const claimTemplate = (namespace: string) => ({
  metadata: { namespace, name: 'device' },
  spec: deviceSpecs.template,
});
const named = (name: string) => ({ metadata: { name } });

/**
 * Applies random changes and faults to a simulated cluster, to test that it converges. Call
 * `setUp`, then `act` any number of times, then `revertFaults`, after which the cluster should
 * recover by itself. A machine is the fake host that runs one node's containers.
 */
export class Chaos {
  readonly #session: Session;
  readonly #chance: Chance;
  readonly #workloads: readonly Workload[];
  readonly #stopped = new Set<string>();
  /** The last spec of each workload, by namespace and name. */
  readonly #specs = new Map<string, object>();

  constructor(session: Session, chance: Chance, workloads: readonly Workload[]) {
    this.#workloads = workloads;
    this.#session = session;
    this.#chance = chance;
  }

  async setUp(): Promise<void> {
    this.#session.note('no node can pull web:2');
    for (const node of nodes) {
      this.#repairMachine(node);
      this.#session.backend.machines[node]!.images.delete('web:2');
    }
    for (const name of namespaces) await this.#session.create('namespaces', named(name));
    await this.#session.create('priorityclasses', { ...named('urgent'), value: 1000 });
    await this.#session.create('configmaps', settings('red'));
    await this.#session.create('deviceclasses', { ...named('any'), spec: {} });
    await this.#session.create('resourceslices', { ...named('all'), spec: deviceSpecs.slice });
    await this.#session.create('resourceclaimtemplates', claimTemplate('red'));
    for (let count = 0; count < 3; count++) await this.#createWorkload();
  }

  /** Performs one random action. */
  async act(): Promise<void> {
    const weighted: [weight: number, action: () => unknown][] = [
      [10, () => this.#createWorkload()],
      [3, () => this.#createCompanion()],
      [3, () => this.#scale()],
      [4, () => this.#rollOut()],
      [2, () => this.#changePolicy()],
      [1, () => this.#suspend()],
      [8, () => this.#deletePod()],
      [3, () => this.#deleteWorkload()],
      [2, () => this.#deleteDependency()],
      [2, () => this.#detachPod()],
      [2, () => this.#holdPod()],
      [1, () => this.#session.delete('namespaces', named('blue'))],
      [1, () => this.#preempt()],
      [4, () => this.#disturbMachine()],
      [4, () => this.#disturbNode()],
      [2, () => this.#toggleComponent()],
    ];
    await this.#chance.pick(weighted.flatMap(([weight, action]) => Array(weight).fill(action)))();
  }

  /** Reverts all faults, without repairing anything that Kubernetes should repair by itself. */
  async revertFaults(): Promise<void> {
    const session = this.#session;
    for (const component of this.#stopped)
      await session.interfere({ do: 'start-component', component });
    for (const node of nodes) {
      this.#repairMachine(node);
      await this.#repairNode(node);
    }
    for (const namespace of namespaces) {
      await session.create('configmaps', settings(namespace));
      await session.create('resourceclaimtemplates', claimTemplate(namespace));
    }
    const patchAll = async (resource: ResourceName, spec: object) => {
      for (const each of await session.list(resource))
        await session.patch(resource, each, { spec });
    };
    await patchAll('resourcequotas', { hard: { pods: '100' } });
    await patchAll('deployments', { paused: false });
    await patchAll('jobs', { suspend: false });
    // Otherwise the cluster would never be idle.
    await patchAll('cronjobs', { suspend: true });
    for (const pod of await session.list('pods')) {
      const index = pod.metadata.finalizers?.indexOf(holdFinalizer) ?? -1;
      if (index >= 0)
        await session.patch('pods', pod, [{ op: 'remove', path: `/metadata/finalizers/${index}` }]);
      // A Pod without labels either occupies a whole node or may hold a name that its former
      // StatefulSet needs.
      if (!pod.metadata.labels) await session.delete('pods', pod);
    }
  }

  /** Names and specs repeat, so a new workload often runs into the leftovers of an earlier one. */
  async #createWorkload(): Promise<void> {
    const resource = this.#chance.pick(this.#workloads);
    const namespace = this.#chance.pick(namespaces);
    const name =
      resource.slice(0, -1) + (resource === 'pods' ? this.#chance.pick(['-a', '-b']) : '');
    const key = `${namespace}/${name}`;
    const fresh = workloadSpecs[resource](this.#chance, name);
    const spec = this.#chance.pick([fresh, this.#specs.get(key) ?? fresh]);
    if ((await this.#session.list(resource)).some((each) => nameOf(each) === key)) return;
    this.#specs.set(key, spec);
    if (namespace === 'blue') await this.#session.create('namespaces', named(namespace));
    await this.#session.create(resource, {
      metadata: { namespace, name, labels: { app: name } },
      spec,
    });
  }

  /** Creates a Service, disruption budget, quota or autoscaler for a random workload. */
  #createCompanion(): Promise<void> {
    return this.#withAny(scalable, (_, { apiVersion, kind, metadata: { namespace, labels } }) => {
      const selector = { app: labels.app };
      const target = { type: 'AverageValue', averageValue: this.#chance.pick(['10Mi', '1Gi']) };
      const budget = this.#chance.pick([{ minAvailable: 1 }, { maxUnavailable: 1 }]);
      const autoscaler = {
        // Never the ReplicaSet of a Deployment: as in Kubernetes, the two would fight over it forever.
        scaleTargetRef: { apiVersion, kind, name: labels.app },
        minReplicas: 2,
        maxReplicas: 3,
        metrics: [{ type: 'Resource', resource: { name: 'memory', target } }],
      };
      const [resource, spec] = this.#chance.pick([
        ['services', { selector, ports: [{ port: 80 }] }],
        ['poddisruptionbudgets', { selector: { matchLabels: selector }, ...budget }],
        ['resourcequotas', { hard: { pods: this.#chance.pick(['0', '4']) } }],
        ['horizontalpodautoscalers', autoscaler],
      ]);
      return this.#session.create(resource, { metadata: { namespace, name: labels.app }, spec });
    });
  }

  #scale(): Promise<void> {
    return this.#patchAny(scalable, () => ({
      spec: { replicas: this.#chance.pick([0, 1, 2, 4]) },
    }));
  }

  #rollOut(): Promise<void> {
    return this.#patchAny(['deployments', 'statefulsets', 'daemonsets', 'pods'], (resource) => {
      const path = `${resource === 'pods' ? '' : '/spec/template'}/spec/containers/0/image`;
      return [{ op: 'replace', path, value: this.#chance.pick(['web:1', 'web:2', 'web:3']) }];
    });
  }

  #changePolicy(): Promise<void> {
    const resources = Object.keys(policies) as (keyof typeof policies)[];
    return this.#patchAny(resources, (resource) => ({ spec: policies[resource](this.#chance) }));
  }

  #suspend(): Promise<void> {
    return this.#patchAny(['deployments', 'jobs', 'cronjobs'], (resource, { spec }) => {
      const field = resource === 'deployments' ? 'paused' : 'suspend';
      return { spec: { [field]: !spec[field] } };
    });
  }

  #detachPod(): Promise<void> {
    const field = this.#chance.pick(['labels', 'ownerReferences']);
    return this.#patchAny(['pods'], () => ({ metadata: { [field]: null } }));
  }

  #holdPod(): Promise<void> {
    return this.#withAny(['pods'], async (_, pod) => {
      const { deletionTimestamp, finalizers = [] } = pod.metadata;
      if (deletionTimestamp || finalizers.includes(holdFinalizer)) return;
      await this.#session.patch('pods', pod, {
        metadata: { finalizers: [...finalizers, holdFinalizer] },
      });
    });
  }

  #deletePod(): Promise<void> {
    return this.#withAny(['pods'], (_, pod) => {
      const options = this.#chance.pick([{}, {}, { gracePeriodSeconds: 0 }, 'evict']);
      if (options === 'evict') return this.#session.evict(pod);
      return this.#session.delete('pods', pod, options);
    });
  }

  #deleteWorkload(): Promise<void> {
    const propagationPolicy = this.#chance.pick(['Background', 'Foreground', 'Orphan']);
    return this.#withAny([...this.#workloads, 'replicasets', 'jobs'], (resource, object) =>
      this.#session.delete(resource, object, { propagationPolicy }),
    );
  }

  #deleteDependency(): Promise<void> {
    const resources = [
      'persistentvolumeclaims',
      'configmaps',
      'controllerrevisions',
      'services',
      'endpointslices',
    ] as const;
    return this.#withAny(resources, (resource, object) => this.#session.delete(resource, object));
  }

  /** Creates a Pod that needs a whole node. */
  #preempt(): Promise<void> {
    const containers = [{ name: 'main', image: 'web:1', resources: { requests: { cpu: '4' } } }];
    const metadata = { namespace: this.#chance.pick(namespaces), name: 'urgent' };
    return this.#session.create('pods', {
      metadata,
      spec: { containers, priorityClassName: 'urgent' },
    });
  }

  #disturbMachine(): unknown {
    const node = this.#chance.pick(nodes);
    const { backend } = this.#session;
    const machine = backend.machines[node]!;
    const image = this.#chance.pick(images);
    const crash = () =>
      backend.exchange([], [], { [node]: machine.running.map((id) => machine.crash(id)) });
    const [description, disturb] = this.#chance.pick<[string, (machine: TimedMachine) => unknown]>([
      [`can't pull ${image}`, () => machine.images.delete(image)],
      ["can't pull any image", () => machine.images.clear()],
      ['fails all probes and hooks', () => Object.assign(machine, { probeFailure: 'refused' })],
      ['fails all tasks', () => Object.assign(machine, { exitCode: 42 })],
      ['has a frozen runtime', () => Object.assign(machine, { isStalled: true })],
      ['crashes all containers', crash],
      ['is healthy again', () => this.#repairMachine(node)],
    ]);
    this.#session.note(`${node} ${description}`);
    return disturb(machine);
  }

  #repairMachine(node: string): void {
    const machine = this.#session.backend.machines[node]!;
    Object.assign(machine, { probeFailure: '', exitCode: 0, isStalled: false });
    for (const image of images) machine.images.add(image);
  }

  #disturbNode(): Promise<void> {
    const session = this.#session;
    // With both nodes down most of the time, few Pods would ever start.
    const node = this.#chance.pick(['node-1', 'node-2', 'node-2', 'node-2']);
    const taint = (key: string, effect: string) => () =>
      session.patch('nodes', named(node), { spec: { taints: [{ key, effect }] } });
    return this.#chance.pick([
      () => session.interfere({ do: 'cut-node', node }),
      () => session.delete('nodes', named(node)),
      () => session.patch('nodes', named(node), { spec: { unschedulable: true } }),
      taint('repair', this.#chance.pick(['NoSchedule', 'NoExecute'])),
      taint('node.kubernetes.io/out-of-service', 'NoExecute'),
      () => this.#repairNode(node),
      () => this.#repairNode(node),
    ])();
  }

  /** As in Kubernetes, a kubelet registers its deleted Node again only when it restarts. */
  async #repairNode(node: string): Promise<void> {
    const session = this.#session;
    await session.interfere({ do: 'reconnect-node', node });
    const nodeObject = (await session.list('nodes')).find(({ metadata }) => metadata.name === node);
    if (!nodeObject) return session.interfere({ do: 'start-component', component: node });
    const taints = nodeObject.spec.taints?.filter(
      ({ key }: Json) => !/repair|out-of-service/.test(key),
    );
    await session.patch('nodes', nodeObject, { spec: { unschedulable: false, taints } });
  }

  #toggleComponent(): Promise<void> {
    const component = this.#chance.pick(
      this.#chance.pick([
        controllers,
        ['scheduler', 'controllers', ...nodes],
        [...this.#stopped, 'scheduler'],
      ]),
    );
    if (this.#stopped.delete(component))
      return this.#session.interfere({ do: 'start-component', component });
    this.#stopped.add(component);
    return this.#session.interfere({ do: 'stop-component', component });
  }

  #patchAny<const R extends ResourceName>(
    resources: readonly R[],
    makePatch: (resource: R, object: Json) => object,
  ): Promise<void> {
    return this.#withAny(resources, (resource, object) =>
      this.#session.patch(resource, object, makePatch(resource, object)),
    );
  }

  /** Calls `action` with a random object of these resources, if there is one. */
  async #withAny<const R extends ResourceName>(
    resources: readonly R[],
    action: (resource: R, object: Json) => Promise<void>,
  ): Promise<void> {
    const choices: [R, Json[]][] = [];
    for (const resource of resources) {
      const all = await this.#session.list(resource);
      const objects = all.filter(({ metadata }) => namespaces.includes(metadata.namespace));
      if (objects.length > 0) choices.push([resource, objects]);
    }
    if (choices.length === 0) return;
    const [resource, objects] = this.#chance.pick(choices);
    await action(resource, this.#chance.pick(objects));
  }
}
