import { manualClock, type Pod, type Stored, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { NotAnsweredYet } from '#kubernetes-logic';
import { RemoteRuntime } from './remote-runtime.ts';

const clock = manualClock(1000);
const app = { name: 'app', image: 'web', readinessProbe: { tcpSocket: { port: 80 } } };

function podOf(uid: string): Stored<Pod> {
  const metadata = { name: uid, namespace: 'default', uid, resourceVersion: '1' };
  return {
    metadata: { ...metadata, creationTimestamp: '2025-01-01T00:00:00Z' },
    spec: { containers: [app] },
  };
}

function startRuntime(saved?: string, seed = 1): RemoteRuntime {
  const network = '127.244.1';
  return new RemoteRuntime({
    clock,
    random: seededRandom(seed),
    network,
    ...(saved && { saved }),
  });
}

/** Creates a runtime that has queued the start of container `app` in Pod `web`. */
function startWeb() {
  const runtime = startRuntime();
  const web = podOf('web');
  const sandbox = runtime.runSandbox(web, 0);
  const run = runtime.startContainer(web, app);
  return { runtime, web, sandbox, run, stateOf: () => runtime.podStatus('web').containers[0] };
}

it('reports a container as Created until the machine starts it, and as Exited once the machine says so', () => {
  const { runtime, run, stateOf, sandbox } = startWeb();
  expect(run.id).toMatch(/^containerd:\/\/[0-9a-f]{64}$/);
  expect(runtime.takeCommands()).toMatchObject([
    { type: 'run-sandbox', sandbox: sandbox.id, ip: '127.244.1.1', pod: { name: 'web' } },
    { type: 'start-container', id: run.id, sandbox: sandbox.id, container: app, restartCount: 0 },
  ]);
  expect(runtime.takeCommands()).toEqual([]);
  expect(stateOf()).toMatchObject({ state: 'Created' });
  runtime.handleEvents([{ type: 'started', id: run.id, at: 2000 }]);
  expect(stateOf()).toMatchObject({ state: 'Running', startedAt: 2000 });
  const ended = { type: 'ended', id: run.id, at: 3000, exitCode: 1, reason: 'Error' } as const;
  runtime.handleEvents([
    ended,
    { ...ended, exitCode: 2 },
    { type: 'started', id: run.id, at: 4000 },
  ]);
  expect(stateOf()).toMatchObject({ state: 'Exited', finishedAt: 3000, exitCode: 1 });
});

it('drops a container whose image is missing, and reports the reason', () => {
  const { runtime, web, run } = startWeb();
  const message = 'there are busybox and web';
  runtime.handleEvents([{ type: 'no-image', id: run.id, at: 2000, message }]);
  expect(runtime.podStatus('web').containers).toEqual([]);
  expect(runtime.startFailure(run.id)).toBe(message);
  expect(runtime.startContainer(web, app).restartCount).toBe(0);
  expect(runtime.startFailure(run.id)).toBeUndefined();
});

it('sends a second stop command only to shorten the grace period', () => {
  const { runtime, run } = startWeb();
  runtime.takeCommands();
  const commands = [30, 30, 60, 0].flatMap((seconds) => {
    runtime.stopContainer(run.id, seconds);
    return runtime.takeCommands();
  });
  expect(commands).toEqual([
    { type: 'stop-container', id: run.id, gracePeriodSeconds: 30 },
    { type: 'stop-container', id: run.id, gracePeriodSeconds: 2 },
  ]);
});

it('gives each running Pod a unique IP, and reuses the IPs of stopped Pods', () => {
  const runtime = startRuntime();
  const pods = Array.from({ length: 250 }, (_, index) => podOf(`pod-${index}`));
  const addresses = pods.map((pod) => runtime.runSandbox(pod, 0).ip);
  expect(new Set(addresses).size).toBe(250);
  expect(() => runtime.runSandbox(podOf('late'), 0)).toThrow('all 250 addresses');
  runtime.removePod('pod-6');
  runtime.stopSandboxes('pod-3');
  expect(runtime.runSandbox(podOf('late'), 0).ip).toBe('127.244.1.4');
  expect(runtime.runSandbox(podOf('later'), 0).ip).toBe('127.244.1.7');
});

it('requests a probe once and returns its result once', () => {
  const { runtime, web, run } = startWeb();
  runtime.handleEvents([{ type: 'started', id: run.id, at: 2000 }]);
  runtime.takeCommands();
  const probe = () => runtime.runProbe(web, app, 'readiness');
  expect(probe).toThrow(NotAnsweredYet);
  expect(probe).toThrow(NotAnsweredYet);
  const commands = runtime.takeCommands();
  expect(commands).toMatchObject([{ type: 'probe', container: run.id, probe: app.readinessProbe }]);
  const { probeId } = commands[0] as { probeId: string };
  runtime.handleEvents([
    { type: 'probe-result', probeId, result: 'failure', message: 'connection refused' },
  ]);
  expect(probe()).toEqual({ failure: 'connection refused' });
  expect(probe).toThrow(NotAnsweredYet);
  expect(runtime.takeCommands()).toHaveLength(1);
});

it('restores running containers from saved state without repeating commands', () => {
  const { runtime, run, sandbox } = startWeb();
  runtime.handleEvents([{ type: 'started', id: run.id, at: 2000 }]);
  runtime.takeCommands();
  const next = startRuntime(runtime.save(), 2);
  expect(next.takeCommands()).toEqual([]);
  expect(next.podStatus('web')).toEqual(runtime.podStatus('web'));
  expect(next.runSandbox(podOf('other'), 0).ip).not.toBe(sandbox.ip);
});

it('marks all sandboxes and containers as stopped after a reboot', () => {
  const { runtime, web, run } = startWeb();
  runtime.handleEvents([{ type: 'started', id: run.id, at: 2000 }]);
  runtime.startContainer(web, { name: 'slow' });
  runtime.reboot();
  const { sandboxes, containers } = runtime.podStatus('web');
  expect(sandboxes).toMatchObject([{ state: 'NotReady' }]);
  expect(containers).toMatchObject([{ name: 'app', state: 'Exited', exitCode: 255 }]);
});

it("keeps counting an init container's restarts through reboots", () => {
  const setup = { name: 'setup', image: 'busybox' };
  const web = { ...podOf('web'), spec: { initContainers: [setup], containers: [app] } };
  let runtime = startRuntime();
  for (const attempt of [0, 1, 2]) {
    runtime.runSandbox(web, attempt);
    const { id, restartCount } = runtime.startContainer(web, setup);
    expect(restartCount).toBe(attempt);
    runtime.handleEvents([{ type: 'started', id, at: 2000 }]);
    runtime = startRuntime(runtime.save(), attempt + 2);
    runtime.reboot();
  }
});

it('counts a run whose postStart hook was cut short by a reboot', () => {
  const { runtime, web } = startWeb();
  const container = { name: 'slow', lifecycle: { postStart: { exec: { command: ['hang'] } } } };
  const { id } = runtime.startContainer(web, container);
  runtime.handleEvents([{ type: 'started', id, at: 2000 }]);
  runtime.reboot();
  expect(runtime.startContainer(web, container).restartCount).toBe(1);
});

it('runs the preStop hook before stopping, and deducts its time from the grace period', () => {
  const runtime = startRuntime();
  const web = podOf('web');
  runtime.runSandbox(web, 0);
  const preStop = { exec: { command: ['save'] } };
  const { id } = runtime.startContainer(web, { ...app, lifecycle: { preStop } });
  runtime.handleEvents([{ type: 'started', id, at: clock.now() }]);
  runtime.takeCommands();
  runtime.stopContainer(id, 30);
  const [command, ...others] = runtime.takeCommands();
  expect([command, others]).toMatchObject([
    { type: 'probe', probeType: 'preStop', probe: preStop },
    [],
  ]);
  clock.advance(10_000);
  const { probeId } = command as { probeId: string };
  runtime.handleEvents([{ type: 'probe-result', probeId, result: 'failure', message: 'no' }]);
  expect(runtime.takeCommands()).toEqual([{ type: 'stop-container', id, gracePeriodSeconds: 20 }]);
});

it('abandons a preStop hook when the grace period expires or is shortened to 0', () => {
  const runtime = startRuntime();
  const web = podOf('web');
  runtime.runSandbox(web, 0);
  const lifecycle = { preStop: { exec: { command: ['hang'] } } };
  const start = (name: string) => runtime.startContainer(web, { name, lifecycle }).id;
  const slow = start('slow');
  const hurried = start('hurried');
  runtime.handleEvents([slow, hurried].map((id) => ({ type: 'started', id, at: clock.now() })));
  for (const id of [slow, hurried]) runtime.stopContainer(id, 5);
  runtime.takeCommands();
  runtime.stopContainer(hurried, 0);
  expect(runtime.takeCommands()).toEqual([
    { type: 'stop-container', id: hurried, gracePeriodSeconds: 2 },
  ]);
  clock.advance(5000);
  expect(startRuntime(runtime.save(), 3).takeCommands()).toEqual([
    { type: 'stop-container', id: slow, gracePeriodSeconds: 2 },
  ]);
});

it('keeps a container Created during its postStart hook, and stops it if the hook fails', () => {
  const runtime = startRuntime();
  const web = podOf('web');
  runtime.runSandbox(web, 0);
  const lifecycle = { postStart: { httpGet: { port: 80 } } };
  const { id } = runtime.startContainer(web, { ...app, lifecycle });
  runtime.takeCommands();
  runtime.handleEvents([{ type: 'started', id, at: clock.now() }]);
  const stateOf = () => runtime.podStatus('web').containers[0];
  expect(stateOf()).toMatchObject({ state: 'Created' });
  const [command] = runtime.takeCommands();
  const { probeId } = command as { probeId: string };
  runtime.handleEvents([{ type: 'probe-result', probeId, result: 'failure', message: 'refused' }]);
  expect(runtime.takeCommands()).toEqual([{ type: 'stop-container', id, gracePeriodSeconds: 30 }]);
  // A Running container without probes would make its Pod Ready until it exits.
  expect(stateOf()).toMatchObject({ state: 'Created' });
  runtime.handleEvents([{ type: 'ended', id, at: clock.now(), exitCode: 143, reason: 'Error' }]);
  expect(stateOf()).toMatchObject({ message: 'PostStartHook failed: refused' });
});
