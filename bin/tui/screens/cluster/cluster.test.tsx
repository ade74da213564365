import { expect, it } from 'vitest';
import { createFixtureCluster, type FixtureCluster } from '../../fixture/cluster.ts';
import { type FixtureOptions, partialProgress } from '../../fixture/ports.ts';
import type { Size } from '../../session/screen-context.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, renderApp, sizes, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

const folder = import.meta.dirname;

/** Opens the cluster screen from home and returns its frame. */
async function openCluster(
  options: FixtureOptions,
  size: Size = small,
  screenReader = false,
  env = {},
) {
  app = renderApp({ progress: partialProgress, ...options }, size, screenReader, env);
  app.press('K');
  await app.lastFrame();
  return app.lastFrame();
}

/** Advances the fixture's rollout by up to `steps` steps. */
function advanceRollout(cluster: FixtureCluster, steps = 99): void {
  for (let remaining = steps; remaining > 0 && cluster.advance(); remaining--);
}

it.each(sizes)('shows a rollout request by request at %s', async (name, size) => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster }, size);
  advanceRollout(cluster);
  expectGolden(folder, `rollout-${name}`, await app.lastFrame());
});

it('suggests commands to run before anything has happened', async () => {
  expectGolden(folder, 'quiet-80x24', await openCluster({ cluster: createFixtureCluster() }));
});

it.each(sizes)(
  'explains how to create Pods while there are none, even once requests are logged, at %s',
  async (_, size) => {
    const cluster = createFixtureCluster();
    await openCluster({ cluster }, size);
    cluster.advance();
    const frame = await app.lastFrame();
    expect(frame).toContain('create Deployment web');
    expect(frame).toContain('npx course cluster shell');
    expect(frame).toContain('kubectl create deployment web --image=web --replicas=2');
  },
);

it.each(sizes)('Tab focuses the objects, machines and code panes at %s', async (name, size) => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster }, size);
  advanceRollout(cluster);
  cluster.fail();
  for (const pane of ['objects', 'machines', 'code']) {
    app.press('tab');
    expectGolden(folder, `${pane}-${name}`, await app.lastFrame());
  }
});

it('explains how to start a cluster when none is running, and Enter starts it', async () => {
  const cluster = createFixtureCluster();
  expectGolden(folder, 'absent-80x24', await openCluster({ cluster, isClusterStopped: true }));
  app.press('enter');
  expect(await app.lastFrame()).toContain('2 of 2 nodes ready');
  expect(app.ports.calls).toContain('start cluster');
});

it('shows the error when the cluster fails to start', async () => {
  await openCluster({});
  app.press('enter');
  const frame = await app.lastFrame();
  expect(frame).toContain('Port 6443 is in use.');
  expect(frame).toContain('npx course cluster up');
});

it('notices a cluster that is started or stopped in another window', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster, isClusterStopped: true });
  await app.ports.cluster.start();
  app.ports.runTimers();
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('2 of 2 nodes ready');
  app.ports.stopCluster();
  cluster.end();
  await app.lastFrame();
  expect(await app.lastFrame()).toContain("Your cluster isn't running.");
});

it("doesn't redraw while nothing changes", async () => {
  await openCluster({});
  const before = app.frameCount();
  for (let polls = 0; polls < 5; polls++) {
    app.ports.runTimers();
    await app.lastFrame();
  }
  expect(app.frameCount()).toBe(before);
});

it('disconnects and reconnects a node, and says what to watch for each time', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster });
  app.press('tab', 'tab', 's');
  expect(await app.lastFrame()).toContain('Cut node-1 off from the cluster?');
  app.press('y');
  await app.lastFrame();
  const disconnectedFrame = await app.lastFrame();
  expect(disconnectedFrame).toContain('Ready, cut off');
  expect(disconnectedFrame).toContain(
    'Watch node-1: after 50 seconds without heartbeats it becomes NotReady',
  );
  expect(disconnectedFrame).toContain('s connect');
  app.press('s');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('its kubelet is sending heartbeats again');
});

it('L stops the etcd leader, shows the new one, and warns when the majority is lost', async () => {
  await openCluster({ cluster: createFixtureCluster() });
  app.press('L', 'y');
  await app.lastFrame();
  expectGolden(folder, 'new-leader-80x24', await app.lastFrame());
  app.press('L', 'y');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('etcd needs a majority');
  app.press('s');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('catch up with the leader');
});

it('freezes the log while scrolled back, until its end is reached', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster });
  advanceRollout(cluster, 4);
  app.press('k');
  const pausedFrame = await app.lastFrame();
  expect(pausedFrame).toContain('Paused. Press p to resume.');
  advanceRollout(cluster);
  expect(await app.lastFrame()).toBe(pausedFrame);
  app.press('G');
  expect(await app.lastFrame()).toContain('reports on Deployment web');
});

it('draws the selected request as an arrow in the cluster picture', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster });
  advanceRollout(cluster);
  expect(await app.lastFrame()).toContain('╰── controllers  “report on Deployment web”');
  app.press('k', 'k', 'k', 'k');
  expect(await app.lastFrame()).toContain('╰── [scheduler]  [“bind Pod web-m4qzt”]');
});

it('m shows only the learner and their code, and a adds reads, heartbeats and events', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster }, large);
  advanceRollout(cluster);
  app.press('m');
  const filteredFrame = await app.lastFrame();
  expect(filteredFrame).toContain('you                        create Deployment web');
  expect(filteredFrame).toContain('your scheduler');
  expect(filteredFrame).not.toContain('creates ReplicaSet');
  app.press('m', 'a');
  expect(await app.lastFrame()).toContain('lists Nodes');
  expect(await app.lastFrame()).toContain('changes Lease node-1');
  expect(await app.lastFrame()).toContain('event for Pod x7k2p        Started container web');
});

it('r cycles through the resources', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster });
  advanceRollout(cluster);
  app.press('tab', 'r');
  expect(await app.lastFrame()).toContain('─ Deployments ─');
  app.press('r');
  expect(await app.lastFrame()).toContain('─ ReplicaSets ─');
});

it("e opens the learner's file at the line that failed", async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster });
  cluster.fail();
  app.press('e');
  expect(app.ports.calls).toContain('edit /home/ada/my-cluster/scheduler/scheduling-cycle.ts:41:7');
});

it('disconnects from the cluster when the screen closes and reconnects when it reopens', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster });
  app.press('esc');
  const before = app.frameCount();
  advanceRollout(cluster);
  await app.lastFrame();
  expect(app.frameCount()).toBe(before + 1);
  app.press('K');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('reports on Deployment web');
});

it('with a screen reader, shows one pane and only refreshes on request', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster }, small, true);
  advanceRollout(cluster);
  expect(await app.lastFrame()).toContain('Nothing has happened yet.');
  app.press('p');
  expectGolden(folder, 'spoken-80x24', await app.lastFrame());
});

it('renders the same screen in an ASCII-only terminal', async () => {
  const cluster = createFixtureCluster();
  await openCluster({ cluster }, small, false, { COURSE_ASCII: '1' });
  advanceRollout(cluster);
  expectGolden(folder, 'ascii-80x24', await app.lastFrame());
});

it('keeps the leader running when L is pressed twice and then declined', async () => {
  await openCluster({ cluster: createFixtureCluster() });
  app.press('L', 'L');
  expect(await app.lastFrame()).toMatch(/Stop etcd member \d\?.*y yes/s);
  app.press('esc');
  await app.lastFrame();
  expect(await app.lastFrame()).toMatch(/etcd 3 of 3.*Nothing was changed/s);
});
