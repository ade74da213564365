import { manualClock, type Pod, type Stored, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { type MachineCommand, type MachineEvent, PodWorkers } from '#kubernetes-logic';
import * as actions from '#reference/kubelet/compute-pod-actions';
import * as status from '#reference/kubelet/pod-phase-and-conditions';
import * as probes from '#reference/kubelet/probe-worker';
import { RemoteRuntime } from '../../node/runtime/remote-runtime.ts';

/** A handler that exits with this code after this many seconds. */
const exec = (seconds: number, code = 0) => ({ exec: { command: [`${seconds}`, `${code}`] } });
const sidecar = { restartPolicy: 'Always' };

/** One Pod on a machine that logs its commands. The container `stubborn` ignores SIGTERM. */
class TestNode {
  readonly #clock = manualClock(0);
  readonly #runtime = new RemoteRuntime({
    clock: this.#clock,
    random: seededRandom(1),
    network: '127.244.1',
  });
  readonly #names = new Map<string, string>();
  readonly #events: { readonly at: number; readonly event: MachineEvent }[] = [];
  #workers = this.#createWorkers();
  readonly reasons: string[] = [];
  pod: Stored<Pod>;

  constructor(spec: object) {
    const metadata = { name: 'web', namespace: 'default', uid: 'web', resourceVersion: '1' };
    this.pod = { metadata, spec, status: {} } as Stored<Pod>;
  }

  restartKubelet(): void {
    this.#workers = this.#createWorkers();
  }

  delete(deletionGracePeriodSeconds: number): void {
    const deletion = { deletionTimestamp: '2025-01-01T00:00:00Z', deletionGracePeriodSeconds };
    this.pod = { ...this.pod, metadata: { ...this.pod.metadata, ...deletion } };
  }

  /** Runs one round per second. Returns the commands, each with its second. */
  advance(seconds: number): string[] {
    return Array.from({ length: seconds }, (_, second) => {
      const due = this.#events.filter(({ at }) => at === this.#clock.now());
      this.#runtime.handleEvents(due.map(({ event }) => event));
      const [report] = this.#workers.work([this.pod]);
      this.pod = { ...this.pod, status: report!.status };
      const events = report!.events.flatMap(({ apiEvents }) => apiEvents);
      for (const { reason } of [...events, ...this.#runtime.takeEvents('web')])
        this.reasons.push(reason);
      const lines = this.#runtime.takeCommands().flatMap((each) => this.#execute(each) ?? []);
      this.#clock.advance(1000);
      return lines.map((line) => `${second}: ${line}`);
    }).flat();
  }

  #createWorkers(): PodWorkers {
    const runtime = this.#runtime;
    return new PodWorkers({ actions, status, probes }, this.#clock, runtime, runtime.runProbe);
  }

  #execute(command: MachineCommand): string | undefined {
    const after = (seconds: number) => this.#clock.now() + seconds * 1000;
    if (command.type === 'start-container') {
      const { id, container } = command;
      this.#names.set(id, container.name);
      this.#events.push({ at: after(1), event: { type: 'started', id, at: after(1) } });
      return `start ${container.name}`;
    }
    if (command.type === 'stop-container') {
      const { id, gracePeriodSeconds } = command;
      const at = after(this.#names.get(id) === 'stubborn' ? gracePeriodSeconds : 1);
      this.#events.push({ at, event: { type: 'ended', id, at, exitCode: 143, reason: 'Error' } });
      return `signal ${this.#names.get(id)}, ${gracePeriodSeconds} s left`;
    }
    if (command.type !== 'probe') return undefined;
    const { probe, probeId, probeType, container } = command;
    const [seconds, code] = probe.exec!.command!.map(Number);
    const result = code === 0 ? 'success' : 'failure';
    const event = { type: 'probe-result', probeId, result, message: '' } as const;
    this.#events.push({ at: after(seconds!), event });
    return `${probeType} ${this.#names.get(container)}`;
  }
}

it('starts later containers, and probes, only after a postStart hook', () => {
  const proxy = { name: 'proxy', lifecycle: { postStart: exec(5) }, readinessProbe: exec(1) };
  const node = new TestNode({ containers: [{ name: 'log' }, proxy, { name: 'app' }] });
  expect(node.advance(6)).toEqual(['0: start log', '0: start proxy', '1: postStart proxy']);
  expect(node.pod.status).toMatchObject({ phase: 'Pending' });
  expect(node.advance(1)).toEqual(['0: readiness proxy', '0: start app']);
});

it('keeps waiting for a sleep hook after a kubelet restart', () => {
  const proxy = { name: 'proxy', lifecycle: { postStart: { sleep: { seconds: 5 } } } };
  const node = new TestNode({ containers: [proxy, { name: 'app' }] });
  expect(node.advance(3)).toEqual(['0: start proxy']);
  node.restartKubelet();
  expect(node.advance(9)).toEqual(['4: start app']);
});

it("stops a container whose postStart fails with the Pod's grace period, then starts the next", () => {
  const proxy = { name: 'proxy', lifecycle: { postStart: exec(1, 1), preStop: exec(2) } };
  const containers = [proxy, { name: 'app' }];
  const node = new TestNode({ containers, terminationGracePeriodSeconds: 10 });
  expect(node.advance(7)).toEqual([
    '0: start proxy',
    '1: postStart proxy',
    '2: preStop proxy',
    '4: signal proxy, 8 s left',
    '5: start app',
    '6: start proxy',
  ]);
  expect(node.reasons.join()).toMatch(/^[^F]*Started,FailedPostStartHook,Killing/);
});

it('runs preStop, and starts nothing more, if the Pod is deleted during postStart', () => {
  const proxy = { name: 'proxy', lifecycle: { postStart: exec(999), preStop: exec(2) } };
  const node = new TestNode({ containers: [proxy, { name: 'app' }] });
  node.advance(3);
  node.delete(30);
  expect(node.advance(9)).toEqual(['0: preStop proxy', '2: signal proxy, 28 s left']);
  expect(node.pod.status).toMatchObject({ phase: 'Failed' });
});

it('runs all preStop hooks at once, and signals the sidecars last, in reverse order', () => {
  const node = new TestNode({
    initContainers: [
      { name: 'proxy', ...sidecar, lifecycle: { preStop: exec(1) } },
      { name: 'log', ...sidecar, lifecycle: { preStop: exec(8) } },
    ],
    containers: [{ name: 'app', lifecycle: { preStop: exec(4) } }],
  });
  node.advance(5);
  node.delete(30);
  expect(node.advance(12)).toEqual([
    '0: preStop app',
    '0: preStop log',
    '0: preStop proxy',
    '4: signal app, 26 s left',
    '8: signal log, 22 s left',
    '9: signal proxy, 21 s left',
  ]);
});

it('signals a sidecar out of turn when the grace period runs out', () => {
  const node = new TestNode({
    initContainers: [{ name: 'proxy', ...sidecar }],
    containers: [{ name: 'stubborn', lifecycle: { preStop: exec(999) } }],
  });
  node.advance(5);
  node.delete(6);
  expect(node.advance(12)).toEqual([
    '0: preStop stubborn',
    '6: signal stubborn, 2 s left',
    '6: signal proxy, 2 s left',
  ]);
});

it('lets a preStop hook finish within a shortened grace period', () => {
  const node = new TestNode({ containers: [{ name: 'app', lifecycle: { preStop: exec(5) } }] });
  node.advance(3);
  node.delete(30);
  node.advance(1);
  node.delete(10);
  expect(node.advance(9)).toEqual(['4: signal app, 6 s left']);
});

it.each(['liveness', 'startup'])("runs preStop within a failed %s probe's grace period", (type) => {
  const probe = { ...exec(1, 1), failureThreshold: 1, terminationGracePeriodSeconds: 7 };
  const app = { name: 'app', [`${type}Probe`]: probe, lifecycle: { preStop: exec(3) } };
  expect(new TestNode({ containers: [app] }).advance(7).slice(-3)).toEqual([
    '2: preStop app',
    '5: signal app, 4 s left',
    '6: start app',
  ]);
});
