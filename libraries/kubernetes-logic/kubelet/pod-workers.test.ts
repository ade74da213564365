import type { Pod, PodSpec, ProbeType } from 'course/kit';
import { describe, expect, it, vi } from 'vitest';
import * as actions from '#reference/kubelet/compute-pod-actions';
import * as status from '#reference/kubelet/pod-phase-and-conditions';
import * as probes from '#reference/kubelet/probe-worker';
import { type ContainerPlan, FakeRuntime } from '../../small-cluster/fake-runtime.ts';
import { SmallCluster } from '../../small-cluster/small-cluster.ts';
import { PodWorkers } from './pod-workers.ts';
import { postReports } from './post-reports.ts';

/** A test harness: one node with one Pod, `web`. */
class TestNode {
  readonly cluster = new SmallCluster();
  readonly runtime: FakeRuntime;
  readonly failing = new Set<ProbeType>();
  kubelet: PodWorkers;

  constructor(spec: Partial<PodSpec>, plans: Record<string, ContainerPlan> = {}) {
    const { cluster } = this;
    this.runtime = new FakeRuntime(cluster.clock, (_pod, { name }) => plans[name] ?? {});
    this.kubelet = this.startKubelet();
    const containers = [{ name: 'app' }];
    cluster.server.place('pods', {
      metadata: { name: 'web' },
      spec: { nodeName: 'n1', containers, ...spec },
    });
  }

  /** Starts a new kubelet, which knows only what the runtime and the apiserver report. */
  startKubelet(): PodWorkers {
    const runProbe = (_pod: Pod, _container: unknown, type: ProbeType) =>
      this.failing.has(type) ? 'failure' : 'success';
    this.kubelet = new PodWorkers(
      { actions, status, probes },
      this.cluster.clock,
      this.runtime,
      runProbe,
    );
    return this.kubelet;
  }

  /** Advances the clock, running one round per second. Returns the event messages. */
  advance(seconds: number): string[] {
    return Array.from({ length: seconds }, () => {
      this.cluster.clock.advance(1000);
      const reports = this.kubelet.work(this.cluster.server.list('pods').items);
      postReports(this.cluster.server, reports);
      return reports.flatMap(({ events }) => events.map(({ message }) => message));
    }).flat();
  }

  get pod() {
    return this.cluster.server.get('pods', 'default', 'web');
  }

  /** The Pod's phase and Ready status, such as `Running True`. */
  get state(): string {
    const { phase, conditions } = this.pod.status ?? {};
    return `${phase} ${conditions?.find(({ type }) => type === 'Ready')?.status}`;
  }

  get runningContainers(): string[] {
    return this.runtime
      .podStatus(this.pod.metadata.uid)
      .containers.filter(({ state }) => state === 'Running')
      .map(({ name, restartCount }) => `${name} ${restartCount}`);
  }
}

describe('a Pod’s lifecycle', () => {
  it('creates a sandbox, starts init containers and sidecars in order, then starts the containers', () => {
    const node = new TestNode(
      {
        initContainers: [{ name: 'init' }, { name: 'proxy', restartPolicy: 'Always' }],
        containers: [{ name: 'app' }, { name: 'log' }],
      },
      { init: { endsAfterMs: 2000 } },
    );
    expect(node.advance(1)).toEqual([
      'Sandbox 0 is created with IP address 10.244.1.1.',
      'init starts.',
    ]);
    expect(node.state).toBe('Pending False');
    expect(node.advance(10)).toEqual([
      'init has exited with code 0.',
      'proxy starts.',
      'app starts.',
      'log starts.',
    ]);
    expect(node.state).toBe('Running True');
    expect(node.pod.status).toMatchObject({ podIP: '10.244.1.1' });
  });

  it('follows the readiness probe, and keeps the container running when it fails', () => {
    const readinessProbe = { periodSeconds: 5 };
    const node = new TestNode({ containers: [{ name: 'app', readinessProbe }] });
    node.advance(3);
    expect(node.state).toBe('Running True');
    node.failing.add('readiness');
    node.advance(15);
    expect([node.state, node.runningContainers]).toEqual(['Running False', ['app 0']]);
  });

  it('fails a Pod at its active deadline, unless it has already finished', () => {
    const late = new TestNode({ activeDeadlineSeconds: 5, restartPolicy: 'Always' });
    late.advance(4);
    expect(late.state).toBe('Running True');
    late.advance(4);
    const reason = 'DeadlineExceeded';
    expect([late.pod.status, late.runningContainers]).toMatchObject([
      { phase: 'Failed', reason },
      [],
    ]);
    late.advance(5);
    expect(late.pod.status).toMatchObject({ phase: 'Failed', reason });
    const done = new TestNode(
      { activeDeadlineSeconds: 5, restartPolicy: 'Never' },
      { app: { endsAfterMs: 2000 } },
    );
    done.advance(10);
    expect(done.state).toBe('Succeeded False');
  });

  it('restarts a container that fails its liveness probe, once it has stopped', () => {
    const livenessProbe = { periodSeconds: 1, failureThreshold: 2 };
    const node = new TestNode(
      { containers: [{ name: 'app', livenessProbe }] },
      { app: { stopsAfterMs: 3000 } },
    );
    node.advance(3);
    node.failing.add('liveness');
    expect(node.advance(3).at(-1)).toBe('The kubelet stops app: its liveness probe failed.');
    node.failing.clear();
    expect(node.runningContainers).toEqual(['app 0']);
    expect(node.advance(3)).toEqual([
      'app has exited with code 143.',
      'app starts again (restart 1).',
    ]);
  });

  it('backs off exponentially for a container that keeps exiting', () => {
    const node = new TestNode({}, { app: { endsAfterMs: 1000, exitCode: 1 } });
    const messages = node.advance(30);
    expect(messages.filter((line) => line.includes('waits'))).toEqual([
      'app keeps exiting, so the kubelet waits 10 s before restarting it.',
      'app keeps exiting, so the kubelet waits 20 s before restarting it.',
    ]);
    const [app] = node.pod.status!.containerStatuses!;
    expect(app).toMatchObject({
      restartCount: 2,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 1 } },
    });
    expect(node.state).toBe('Running False');
  });

  it('restarts the Pod with a new IP address after a node reboot', () => {
    const node = new TestNode(
      { initContainers: [{ name: 'init' }] },
      { init: { endsAfterMs: 1000 } },
    );
    node.advance(5);
    node.runtime.reboot();
    node.startKubelet();
    expect(node.advance(5)).toEqual([
      'The sandbox is no longer usable, so everything in it is stopped and restarted.',
      'Sandbox 1 is created with IP address 10.244.1.2.',
      'init starts.',
      'init has exited with code 0.',
      'app starts again (restart 1).',
    ]);
  });

  it('stops the sidecars and restarts nothing once the Pod has succeeded', () => {
    const node = new TestNode(
      { restartPolicy: 'Never', initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] },
      { app: { endsAfterMs: 2000 } },
    );
    node.advance(20);
    expect([node.state, node.runningContainers]).toEqual(['Succeeded False', []]);
  });

  it('shuts a deleted Pod down gracefully, and kills what remains after the grace period', () => {
    const node = new TestNode(
      {
        initContainers: [{ name: 'proxy', restartPolicy: 'Always' }],
        containers: [{ name: 'app' }, { name: 'stubborn' }],
        terminationGracePeriodSeconds: 5,
      },
      { app: { stopsAfterMs: 2000 }, stubborn: { stopsAfterMs: 60_000 } },
    );
    node.advance(3);
    node.cluster.server.delete('pods', 'default', 'web');
    expect(node.advance(1)).toEqual([
      'The kubelet stops everything still running: the Pod is being deleted.',
    ]);
    expect(node.advance(4)).toEqual(['app has exited with code 143.']);
    expect(node.advance(1)).toEqual([
      'stubborn has exited with code 137.',
      'proxy has exited with code 143.',
    ]);
    expect(node.cluster.server.list('pods').items).toEqual([]);
    node.advance(1);
    expect(node.runtime.pods()).toEqual([]);
  });
});

it('makes a sidecar share the grace period, but gives it two seconds after its signal', () => {
  const stubborn = { stopsAfterMs: 60_000 };
  const initContainers = [{ name: 'proxy', restartPolicy: 'Always' }];
  const node = new TestNode(
    { initContainers, terminationGracePeriodSeconds: 5 },
    { app: stubborn, proxy: stubborn },
  );
  node.advance(3);
  node.cluster.server.delete('pods', 'default', 'web');
  expect(node.advance(7).at(-1)).toBe('app has exited with code 137.');
  expect(node.advance(1)).toEqual(['proxy has exited with code 137.']);
});

it('restarts a container immediately after its first exit', () => {
  const node = new TestNode({});
  node.advance(3);
  node.runtime.exit(node.pod.metadata.uid, 'app', 1);
  expect(node.advance(1)).toEqual(['app has exited with code 1.', 'app starts again (restart 1).']);
});

it('keeps a Pod with restartPolicy Never running when its image changes', () => {
  const node = new TestNode({ restartPolicy: 'Never' });
  node.advance(3);
  const { podStatus } = node.runtime;
  // Make a start take a moment, as it does with real containers.
  vi.spyOn(node.runtime, 'podStatus').mockImplementation((uid) => {
    const { sandboxes, containers } = podStatus.call(node.runtime, uid);
    const isJustCreated = (createdAt: number) => createdAt === node.cluster.clock.now();
    const delayed = containers.map((each) =>
      isJustCreated(each.createdAt) ? { ...each, state: 'Created' as const } : each,
    );
    return { sandboxes, containers: delayed };
  });
  const changed = { ...node.pod.spec, containers: [{ name: 'app', image: 'nginx:2' }] };
  node.cluster.server.update('pods', { ...node.pod, spec: changed });
  const phases = [1, 2, 3].map(() => node.advance(1) && node.pod.status?.phase);
  expect([phases, node.runningContainers]).toEqual([['Running', 'Running', 'Running'], ['app 1']]);
});

it('leaves running containers alone after a kubelet restart', () => {
  const node = new TestNode({});
  node.advance(3);
  node.startKubelet();
  expect(node.advance(5)).toEqual([]);
  expect(node.runningContainers).toEqual(['app 0']);
});
