import { type Container, type PodSpec, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import * as actions from '#reference/kubelet/compute-pod-actions';
import * as status from '#reference/kubelet/pod-phase-and-conditions';
import * as probes from '#reference/kubelet/probe-worker';
import { ContainerPreparer } from '../../../../exercises/small-cluster/node/mounts-and-environment/container-preparer.ts';
import { postReports } from '../../../../exercises/small-cluster/node/post-reports.ts';
import { SmallKubelet } from '../../../../exercises/small-cluster/node/small-kubelet.ts';
import { SmallCluster } from '../../../../exercises/small-cluster/small-cluster.ts';
import { FakeMachine } from './fake-machine.ts';
import { RemoteRuntime } from './remote-runtime.ts';

/** One node whose containers are started elsewhere, with the Pod `web`. */
class Node {
  readonly cluster = new SmallCluster();
  readonly machine = new FakeMachine(this.cluster.clock);
  readonly allocatable = { pods: '2', cpu: '1' };
  runtime = this.#startRuntime();
  kubelet = this.#startKubelet();

  constructor(app: Partial<Container> = {}, spec: Partial<PodSpec> = {}) {
    this.place('web', { ...spec, containers: [{ name: 'app', image: 'web', ...app }] });
  }

  place(name: string, spec: PodSpec): void {
    this.cluster.server.place('pods', { metadata: { name }, spec: { nodeName: 'n1', ...spec } });
  }

  /** Kubelet and runtime are new, and have only what was saved. */
  restart(): void {
    this.runtime = this.#startRuntime(this.runtime.save());
    this.kubelet = this.#startKubelet();
  }

  /** Lets seconds pass, with one round in each. Gives the Events that people see. */
  pass(seconds: number): string[] {
    return Array.from({ length: seconds }, () => {
      this.cluster.clock.advance(1000);
      this.runtime.handleEvents(this.machine.takeEvents());
      const reports = this.kubelet.work(this.cluster.server.list('pods').items);
      postReports(this.cluster.server, reports);
      this.machine.carryOut(this.runtime.takeCommands());
      const shown = reports.flatMap(({ events }) => events.flatMap((event) => event.apiEvents));
      return shown.map(({ reason, message }) => `${reason}: ${message}`);
    }).flat();
  }

  get pod() {
    return this.cluster.server.get('pods', 'default', 'web');
  }

  /** The state of `app` as `kubectl get pods` shows it. */
  get state(): string {
    const [app] = this.pod.status!.containerStatuses!;
    const { waiting, running, terminated } = app!.state!;
    const ready = running && (app!.ready ? 'ready' : 'running');
    return waiting?.reason ?? terminated?.reason ?? ready ?? '';
  }

  #startRuntime(saved?: string): RemoteRuntime {
    const { clock } = this.cluster;
    const random = seededRandom(clock.now());
    const network = '127.244.1';
    return new RemoteRuntime({ clock, random, network, ...(saved && { saved }) });
  }

  #startKubelet(): SmallKubelet {
    const { server, clock } = this.cluster;
    const { allocatable, runtime } = this;
    const preparer = new ContainerPreparer({
      configMap: (namespace, name) =>
        server.list('configmaps', namespace).items.find((each) => each.metadata.name === name),
      secret: () => undefined,
      claim: () => undefined,
      services: () => [],
      allocatable: () => allocatable,
    });
    const provisions = { preparer, allocatable, hostIP: '127.0.0.1' };
    const parts = { actions, status, probes };
    return new SmallKubelet(parts, clock, runtime, runtime.runProbe, provisions);
  }
}

it('a container is being created until it runs, and people read what was done', () => {
  const node = new Node();
  node.machine.isStalled = true;
  expect(node.pass(3)).toEqual([]);
  expect(node.state).toBe('ContainerCreating');
  node.machine.isStalled = false;
  expect(node.pass(2)).toEqual([
    'Created: Created container: app',
    'Started: Started container app',
  ]);
  expect(node.state).toBe('ready');
  expect(node.pod.status).toMatchObject({ podIP: '127.244.1.1', hostIP: '127.0.0.1' });
  expect(node.machine.ordered('start-container')).toHaveLength(1);
});

it('a kubelet that starts again leaves alone what runs, and what is on its way', () => {
  const node = new Node();
  node.pass(1);
  node.restart();
  node.pass(3);
  expect(node.state).toBe('ready');
  node.restart();
  expect(node.pass(5)).toEqual([]);
  expect(node.machine.orders.map((order) => order.do)).toEqual(['run-sandbox', 'start-container']);
});

it('without its image a container waits longer and longer, and its status says which there are', () => {
  const node = new Node({ image: 'wbe' });
  expect(node.pass(2)).toEqual([
    'Pulling: Pulling image "wbe"',
    'Failed: Failed to pull image "wbe": available images: web',
    'Failed: Error: ErrImagePull',
  ]);
  expect(node.state).toBe('ErrImagePull');
  expect(node.pass(3)).toEqual([
    'BackOff: Back-off pulling image "wbe"',
    'Failed: Error: ImagePullBackOff',
  ]);
  expect(node.pod.status!.containerStatuses![0]!.state!.waiting).toEqual({
    reason: 'ImagePullBackOff',
    message: 'Back-off pulling image "wbe": ErrImagePull: available images: web',
  });
  const states = Array.from({ length: 55 }, () => node.pass(1) && node.state);
  expect([...new Set(states)]).toEqual(['ImagePullBackOff', 'ErrImagePull']);
  expect(node.machine.ordered('start-container')).toHaveLength(3);
  node.machine.images.add('wbe');
  node.pass(30);
  expect(node.state).toBe('ready');
});

it('a probe is asked for real, and its failure counts once', () => {
  const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 5, failureThreshold: 2 };
  const node = new Node({ readinessProbe });
  node.pass(2);
  expect(node.state).toBe('running');
  node.pass(2);
  expect(node.state).toBe('ready');
  node.machine.probeFailure = 'connection refused';
  expect(node.pass(6)).toEqual(['Unhealthy: Readiness probe failed: connection refused']);
  expect(node.state).toBe('ready');
  expect(node.pass(5)).toHaveLength(1);
  expect(node.state).toBe('running');
  expect(node.machine.ordered('probe')).toHaveLength(3);
});

it('a container without its ConfigMap starts as soon as that is there', () => {
  const node = new Node({ envFrom: [{ configMapRef: { name: 'settings' } }] });
  expect(node.pass(3)).toEqual(['Failed: Error: configmap "settings" not found']);
  expect(node.state).toBe('CreateContainerConfigError');
  node.cluster.server.create('configmaps', {
    metadata: { name: 'settings', namespace: 'default' },
    data: { COLOR: 'red' },
  });
  node.pass(3);
  expect(node.state).toBe('ready');
  const [order] = node.machine.ordered('start-container');
  expect(order!.container.env).toEqual([{ name: 'COLOR', value: 'red' }]);
});

it('a Pod whose volume cannot be filled is not begun', () => {
  const volumes = [{ name: 'conf', configMap: { name: 'settings' } }];
  const node = new Node({}, { volumes });
  expect(node.pass(5)).toEqual([
    'FailedMount: MountVolume.SetUp failed for volume "conf" : configmap "settings" not found',
  ]);
  expect([node.state, node.machine.orders]).toEqual(['ContainerCreating', []]);
});

it('a container waits until the disk has what its volume wants', () => {
  const node = new Node();
  node.machine.isStalled = true;
  node.pass(1);
  const { id } = node.machine.ordered('start-container')[0]!;
  const message = 'MountVolume.SetUp failed for volume "data" : /data is not a directory';
  const ended = { news: 'ended', id, at: 0, exitCode: 128, reason: 'StartError', message } as const;
  node.runtime.handleEvents([ended]);
  expect(node.pass(1)).toEqual([`FailedMount: ${message}`]);
  expect(node.state).toBe('ContainerCreating');
  node.machine.isStalled = false;
  node.pass(3);
  expect(node.state).toBe('ready');
});

it('a node refuses Pods for which it has no room', () => {
  const node = new Node();
  const containers = [{ name: 'app', image: 'web' }];
  node.pass(3);
  node.place('large', {
    containers: [{ name: 'app', image: 'web', resources: { requests: { cpu: '2' } } }],
  });
  node.place('second', { containers });
  node.pass(3);
  node.place('third', { containers });
  expect(node.pass(3)).toEqual([
    "OutOfpods: Node didn't have enough resource: pods, requested: 1, used: 2, capacity: 2",
  ]);
  const { items } = node.cluster.server.list('pods');
  const reasons = items.map(({ metadata, status }) => [metadata.name, status?.reason]);
  expect(Object.fromEntries(reasons)).toEqual({
    web: undefined,
    large: 'OutOfcpu',
    second: undefined,
    third: 'OutOfpods',
  });
  node.restart();
  expect(node.pass(3)).toEqual([]);
});

it('a Pod that is deleted while its container is on its way ends, and nothing is left', () => {
  const node = new Node();
  node.pass(1);
  node.cluster.server.delete('pods', 'default', 'web');
  expect(node.pass(1)).toContain('Killing: Stopping container app');
  node.pass(3);
  expect(node.cluster.server.list('pods').items).toEqual([]);
  expect(node.machine.orders.map((order) => order.do)).toEqual([
    'run-sandbox',
    'start-container',
    'stop-container',
    'stop-sandbox',
    'remove-pod',
  ]);
});

it("a Pod that never restarts fails if its image is changed to one that can't be pulled", () => {
  const node = new Node({}, { restartPolicy: 'Never' });
  node.pass(5);
  const { pod } = node;
  const containers = [{ name: 'app', image: 'typo' }];
  node.cluster.server.update('pods', { ...pod, spec: { ...pod.spec, containers } });
  node.pass(10);
  expect(node.pod.status?.phase).toBe('Failed');
});
