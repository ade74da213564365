import type { Pod, PodSpec, ProbeType } from 'course/kit';
import { describe, expect, it, vi } from 'vitest';
import * as actions from '#reference/kubelet/compute-pod-actions';
import * as status from '#reference/kubelet/pod-phase-and-conditions';
import * as probes from '#reference/kubelet/probe-worker';
import { SmallCluster } from '../small-cluster.ts';
import { type ContainerPlan, FakeRuntime } from './fake-runtime.ts';
import { postReports } from './post-reports.ts';
import { SmallKubelet } from './small-kubelet.ts';

/** One node with one Pod, `web`, and what is seen of it. */
class Node {
  readonly cluster = new SmallCluster();
  readonly runtime: FakeRuntime;
  readonly failing = new Set<ProbeType>();
  kubelet: SmallKubelet;

  constructor(spec: Partial<PodSpec>, plans: Record<string, ContainerPlan> = {}) {
    const { cluster } = this;
    this.runtime = new FakeRuntime(cluster.clock, (_pod, { name }) => plans[name] ?? {});
    this.kubelet = this.start();
    const containers = [{ name: 'app' }];
    cluster.server.place('pods', {
      metadata: { name: 'web' },
      spec: { nodeName: 'n1', containers, ...spec },
    });
  }

  /** A kubelet that knows nothing but what the runtime and the apiserver tell it. */
  start(): SmallKubelet {
    const answers = (_pod: Pod, _container: unknown, type: ProbeType) =>
      this.failing.has(type) ? 'failure' : 'success';
    this.kubelet = new SmallKubelet(
      { actions, status, probes },
      this.cluster.clock,
      this.runtime,
      answers,
    );
    return this.kubelet;
  }

  /** Lets seconds pass, one round in each. Gives what happened. */
  pass(seconds: number): string[] {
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

  /** As `kubectl get pods` tells it: `Running true`. */
  get state(): string {
    const { phase, conditions } = this.pod.status ?? {};
    return `${phase} ${conditions?.find(({ type }) => type === 'Ready')?.status}`;
  }

  get runs(): string[] {
    return this.runtime
      .podStatus(this.pod.metadata.uid)
      .containers.filter(({ state }) => state === 'Running')
      .map(({ name, restartCount }) => `${name} ${restartCount}`);
  }
}

describe('a Pod on its node', () => {
  it('gets a sandbox, then its init containers and sidecars in turn, then its containers', () => {
    const node = new Node(
      {
        initContainers: [{ name: 'init' }, { name: 'proxy', restartPolicy: 'Always' }],
        containers: [{ name: 'app' }, { name: 'log' }],
      },
      { init: { endsAfterMs: 2000 } },
    );
    expect(node.pass(1)).toEqual([
      'Sandbox 0 is created with IP address 10.244.1.1.',
      'init starts.',
    ]);
    expect(node.state).toBe('Pending False');
    expect(node.pass(10)).toEqual([
      'init has exited with code 0.',
      'proxy starts.',
      'app starts.',
      'log starts.',
    ]);
    expect(node.state).toBe('Running True');
    expect(node.pod.status).toMatchObject({ podIP: '10.244.1.1' });
  });

  it('is ready when its readiness probe says so, and runs on when it does not', () => {
    const readinessProbe = { periodSeconds: 5 };
    const node = new Node({ containers: [{ name: 'app', readinessProbe }] });
    node.pass(3);
    expect(node.state).toBe('Running True');
    node.failing.add('readiness');
    node.pass(15);
    expect([node.state, node.runs]).toEqual(['Running False', ['app 0']]);
  });

  it('ends when its deadline is over, and does not fail if it was done before', () => {
    const late = new Node({ activeDeadlineSeconds: 5, restartPolicy: 'Always' });
    late.pass(4);
    expect(late.state).toBe('Running True');
    late.pass(4);
    const reason = 'DeadlineExceeded';
    expect([late.pod.status, late.runs]).toMatchObject([{ phase: 'Failed', reason }, []]);
    late.pass(5);
    expect(late.pod.status).toMatchObject({ phase: 'Failed', reason });
    const done = new Node(
      { activeDeadlineSeconds: 5, restartPolicy: 'Never' },
      { app: { endsAfterMs: 2000 } },
    );
    done.pass(10);
    expect(done.state).toBe('Succeeded False');
  });

  it('has a container started again whose liveness probe fails, once it has stopped', () => {
    const livenessProbe = { periodSeconds: 1, failureThreshold: 2 };
    const node = new Node(
      { containers: [{ name: 'app', livenessProbe }] },
      { app: { stopsAfterMs: 3000 } },
    );
    node.pass(3);
    node.failing.add('liveness');
    expect(node.pass(3).at(-1)).toBe('The kubelet stops app: its liveness probe failed.');
    node.failing.clear();
    expect(node.runs).toEqual(['app 0']);
    expect(node.pass(3)).toEqual([
      'app has exited with code 143.',
      'app starts again (restart 1).',
    ]);
  });

  it('waits longer and longer before a container that keeps ending', () => {
    const node = new Node({}, { app: { endsAfterMs: 1000, exitCode: 1 } });
    const told = node.pass(30);
    expect(told.filter((line) => line.includes('waits'))).toEqual([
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

  it('begins anew with another address after its node was rebooted', () => {
    const node = new Node({ initContainers: [{ name: 'init' }] }, { init: { endsAfterMs: 1000 } });
    node.pass(5);
    node.runtime.reboot();
    node.start();
    expect(node.pass(5)).toEqual([
      'The sandbox is no longer usable, so everything in it is stopped and restarted.',
      'Sandbox 1 is created with IP address 10.244.1.2.',
      'init starts.',
      'init has exited with code 0.',
      'app starts again (restart 1).',
    ]);
  });

  it('has its work done: nothing is started again, sidecars stop', () => {
    const node = new Node(
      { restartPolicy: 'Never', initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] },
      { app: { endsAfterMs: 2000 } },
    );
    node.pass(20);
    expect([node.state, node.runs]).toEqual(['Succeeded False', []]);
  });

  it('that is deleted may end in peace, within its grace period', () => {
    const node = new Node(
      {
        initContainers: [{ name: 'proxy', restartPolicy: 'Always' }],
        containers: [{ name: 'app' }, { name: 'stubborn' }],
        terminationGracePeriodSeconds: 5,
      },
      { app: { stopsAfterMs: 2000 }, stubborn: { stopsAfterMs: 60_000 } },
    );
    node.pass(3);
    node.cluster.server.delete('pods', 'default', 'web');
    expect(node.pass(1)).toEqual([
      'The kubelet stops everything still running: the Pod is being deleted.',
    ]);
    expect(node.pass(4)).toEqual(['app has exited with code 143.']);
    expect(node.pass(1)).toEqual([
      'stubborn has exited with code 137.',
      'proxy has exited with code 143.',
    ]);
    expect(node.cluster.server.list('pods').items).toEqual([]);
    node.pass(1);
    expect(node.runtime.pods()).toEqual([]);
  });
});

it('a container that ends by itself is started again at once, the first time', () => {
  const node = new Node({});
  node.pass(3);
  node.runtime.exit(node.pod.metadata.uid, 'app', 1);
  expect(node.pass(1)).toEqual(['app has exited with code 1.', 'app starts again (restart 1).']);
});

it('a Pod that is never restarted goes on when its image changes', () => {
  const node = new Node({ restartPolicy: 'Never' });
  node.pass(3);
  const { podStatus } = node.runtime;
  // As with real containers, a start takes a moment.
  vi.spyOn(node.runtime, 'podStatus').mockImplementation((uid) => {
    const { sandboxes, containers } = podStatus.call(node.runtime, uid);
    const isYoung = (createdAt: number) => createdAt === node.cluster.clock.now();
    const seen = containers.map((each) =>
      isYoung(each.createdAt) ? { ...each, state: 'Created' as const } : each,
    );
    return { sandboxes, containers: seen };
  });
  const changed = { ...node.pod.spec, containers: [{ name: 'app', image: 'nginx:2' }] };
  node.cluster.server.update('pods', { ...node.pod, spec: changed });
  const phases = [1, 2, 3].map(() => node.pass(1) && node.pod.status?.phase);
  expect([phases, node.runs]).toEqual([['Running', 'Running', 'Running'], ['app 1']]);
});

it('a kubelet that was restarted leaves alone what runs', () => {
  const node = new Node({});
  node.pass(3);
  node.start();
  expect(node.pass(5)).toEqual([]);
  expect(node.runs).toEqual(['app 0']);
});
