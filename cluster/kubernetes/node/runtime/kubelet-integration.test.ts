import { type Container, type PodSpec, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { ContainerPreparer, PodWorkers, postReports } from '#kubernetes-logic';
import * as actions from '#reference/kubelet/compute-pod-actions';
import * as status from '#reference/kubelet/pod-phase-and-conditions';
import * as probes from '#reference/kubelet/probe-worker';
import { SmallCluster } from '../../../../libraries/small-cluster/small-cluster.ts';
import { FakeMachine } from './fake-machine.ts';
import { RemoteRuntime } from './remote-runtime.ts';

/** A kubelet with a RemoteRuntime and a fake machine, and a Pod named `web`. */
class TestNode {
  readonly cluster = new SmallCluster();
  readonly machine = new FakeMachine(this.cluster.clock);
  readonly allocatable = { pods: '2', cpu: '1' };
  runtime = this.#startRuntime();
  kubelet = this.#startKubelet();

  constructor(app: Partial<Container> = {}, spec: Partial<PodSpec> = {}) {
    this.addPod('web', { ...spec, containers: [{ name: 'app', image: 'web', ...app }] });
  }

  addPod(name: string, spec: PodSpec): void {
    this.cluster.server.place('pods', { metadata: { name }, spec: { nodeName: 'n1', ...spec } });
  }

  /** Recreates the kubelet and the runtime from saved state. */
  restart(): void {
    this.runtime = this.#startRuntime(this.runtime.save());
    this.kubelet = this.#startKubelet();
  }

  /** Advances time with one sync per second, and returns the resulting Events. */
  advance(seconds: number): string[] {
    return Array.from({ length: seconds }, () => {
      this.cluster.clock.advance(1000);
      this.runtime.handleEvents(this.machine.takeEvents());
      const reports = this.kubelet.work(this.cluster.server.list('pods').items);
      postReports(this.cluster.server, reports);
      this.machine.execute(this.runtime.takeCommands());
      const apiEvents = reports.flatMap(({ events }) => events.flatMap((event) => event.apiEvents));
      return apiEvents.map(({ reason, message }) => `${reason}: ${message}`);
    }).flat();
  }

  get pod() {
    return this.cluster.server.get('pods', 'default', 'web');
  }

  /** The state of container `app`, as `kubectl get pods` shows it. */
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

  #startKubelet(): PodWorkers {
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
    const nodeOptions = { preparer, allocatable, hostIP: '127.0.0.1' };
    const parts = { actions, status, probes };
    return new PodWorkers(parts, clock, runtime, runtime.runProbe, nodeOptions);
  }
}

it('shows ContainerCreating until the container runs, then emits Events', () => {
  const node = new TestNode();
  node.machine.isStalled = true;
  expect(node.advance(3)).toEqual([]);
  expect(node.state).toBe('ContainerCreating');
  node.machine.isStalled = false;
  expect(node.advance(2)).toEqual([
    'Created: Created container: app',
    'Started: Started container app',
  ]);
  expect(node.state).toBe('ready');
  expect(node.pod.status).toMatchObject({ podIP: '127.244.1.1', hostIP: '127.0.0.1' });
  expect(node.machine.commandsOfType('start-container')).toHaveLength(1);
});

it("doesn't restart running or starting containers when the kubelet restarts", () => {
  const node = new TestNode();
  node.advance(1);
  node.restart();
  node.advance(3);
  expect(node.state).toBe('ready');
  node.restart();
  expect(node.advance(5)).toEqual([]);
  expect(node.machine.commands.map((command) => command.type)).toEqual([
    'run-sandbox',
    'start-container',
  ]);
});

it.each([
  ['wbe', 'ErrImagePull'],
  ['web', 'CreateContainerConfigError'],
])('reports the image %s as %s if it must not run as root', (image, state) => {
  const node = new TestNode({ image, securityContext: { runAsNonRoot: true } });
  node.advance(2);
  expect(node.state).toBe(state);
  node.advance(5);
  expect(node.machine.commands.filter(({ type }) => type === 'start-container')).toHaveLength(1);
});

it('backs off on a missing image, and lists the available images in the status', () => {
  const node = new TestNode({ image: 'wbe' });
  expect(node.advance(2)).toEqual([
    'Pulling: Pulling image "wbe"',
    'Failed: Failed to pull image "wbe": available images: web',
    'Failed: Error: ErrImagePull',
  ]);
  expect(node.state).toBe('ErrImagePull');
  expect(node.advance(3)).toEqual([
    'BackOff: Back-off pulling image "wbe"',
    'Failed: Error: ImagePullBackOff',
  ]);
  expect(node.pod.status!.containerStatuses![0]!.state!.waiting).toEqual({
    reason: 'ImagePullBackOff',
    message: 'Back-off pulling image "wbe": ErrImagePull: available images: web',
  });
  const states = Array.from({ length: 55 }, () => node.advance(1) && node.state);
  expect([...new Set(states)]).toEqual(['ImagePullBackOff', 'ErrImagePull']);
  expect(node.machine.commandsOfType('start-container')).toHaveLength(3);
  node.machine.images.add('wbe');
  node.advance(30);
  expect(node.state).toBe('ready');
});

it('runs probes on the machine and counts each failure once', () => {
  const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 5, failureThreshold: 2 };
  const node = new TestNode({ readinessProbe });
  node.advance(2);
  expect(node.state).toBe('running');
  node.advance(2);
  expect(node.state).toBe('ready');
  node.machine.probeFailure = 'connection refused';
  expect(node.advance(6)).toEqual(['Unhealthy: Readiness probe failed: connection refused']);
  expect(node.state).toBe('ready');
  expect(node.advance(5)).toHaveLength(1);
  expect(node.state).toBe('running');
  expect(node.machine.commandsOfType('probe')).toHaveLength(3);
});

it('starts a container as soon as its missing ConfigMap exists', () => {
  const node = new TestNode({ envFrom: [{ configMapRef: { name: 'settings' } }] });
  expect(node.advance(3)).toEqual(['Failed: Error: configmap "settings" not found']);
  expect(node.state).toBe('CreateContainerConfigError');
  node.cluster.server.create('configmaps', {
    metadata: { name: 'settings', namespace: 'default' },
    data: { COLOR: 'red' },
  });
  node.advance(3);
  expect(node.state).toBe('ready');
  const [command] = node.machine.commandsOfType('start-container');
  expect(command!.container.env).toEqual([{ name: 'COLOR', value: 'red' }]);
});

it("doesn't start a Pod whose volume refers to a missing ConfigMap", () => {
  const volumes = [{ name: 'conf', configMap: { name: 'settings' } }];
  const node = new TestNode({}, { volumes });
  expect(node.advance(5)).toEqual([
    'FailedMount: MountVolume.SetUp failed for volume "conf" : configmap "settings" not found',
  ]);
  expect([node.state, node.machine.commands]).toEqual(['ContainerCreating', []]);
});

it('retries a container whose volume failed to mount', () => {
  const node = new TestNode();
  node.machine.isStalled = true;
  node.advance(1);
  const { id } = node.machine.commandsOfType('start-container')[0]!;
  const message = 'MountVolume.SetUp failed for volume "data" : /data is not a directory';
  const ended = { type: 'ended', id, at: 0, exitCode: 128, reason: 'StartError', message } as const;
  node.runtime.handleEvents([ended]);
  expect(node.advance(1)).toEqual([`FailedMount: ${message}`]);
  expect(node.state).toBe('ContainerCreating');
  node.machine.isStalled = false;
  node.advance(3);
  expect(node.state).toBe('ready');
});

it("rejects Pods that don't fit on the node", () => {
  const node = new TestNode();
  const containers = [{ name: 'app', image: 'web' }];
  node.advance(3);
  node.addPod('large', {
    containers: [{ name: 'app', image: 'web', resources: { requests: { cpu: '2' } } }],
  });
  node.addPod('second', { containers });
  node.advance(3);
  node.addPod('third', { containers });
  expect(node.advance(3)).toEqual([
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
  expect(node.advance(3)).toEqual([]);
});

it('stops and cleans up a Pod that is deleted while its container is starting', () => {
  const node = new TestNode();
  node.advance(1);
  node.cluster.server.delete('pods', 'default', 'web');
  expect(node.advance(1)).toContain('Killing: Stopping container app');
  node.advance(3);
  expect(node.cluster.server.list('pods').items).toEqual([]);
  expect(node.machine.commands.map((command) => command.type)).toEqual([
    'run-sandbox',
    'start-container',
    'stop-container',
    'stop-sandbox',
    'remove-pod',
  ]);
});

it("fails a Pod with restartPolicy Never if its image is changed to one that can't be pulled", () => {
  const node = new TestNode({}, { restartPolicy: 'Never' });
  node.advance(5);
  const { pod } = node;
  const containers = [{ name: 'app', image: 'typo' }];
  node.cluster.server.update('pods', { ...pod, spec: { ...pod.spec, containers } });
  node.advance(10);
  expect(node.pod.status?.phase).toBe('Failed');
});

it('fails an evicted Pod for good, even after the kubelet restarts', () => {
  const node = new TestNode({}, { restartPolicy: 'Always' });
  node.advance(3);
  const { uid } = node.pod.metadata;
  const { id } = node.runtime.podStatus(uid).containers[0]!;
  const at = node.cluster.clock.now();
  const message = 'The node was low on resource: ephemeral-storage. ';
  node.runtime.handleEvents([
    { type: 'evicted', uid, eviction: { message, at, isNodePressure: true } },
    { type: 'ended', id, at, exitCode: 137, reason: 'Error' },
  ]);
  expect(node.runtime.takeEvents(uid)).toEqual([{ type: 'Warning', reason: 'Evicted', message }]);
  node.restart();
  node.advance(30);
  expect(node.pod.status).toMatchObject({ phase: 'Failed', reason: 'Evicted', message });
  expect(node.pod.status!.conditions).toContainEqual(
    expect.objectContaining({ type: 'DisruptionTarget', reason: 'TerminationByKubelet' }),
  );
  expect(node.machine.commandsOfType('start-container')).toHaveLength(1);
});
