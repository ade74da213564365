import { afterEach, expect, it } from 'vitest';
import { type FixtureCluster, fixtureCluster } from '../../fixture/cluster.ts';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import type { Size } from '../../session/world.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

const folder = import.meta.dirname;
const sizes = [
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
] as const;

/** Home, with K pressed. */
async function openCluster(facts: FixtureFacts, size: Size = small, spoken = false, env = {}) {
  app = renderApp({ progress: begunProgress, ...facts }, size, spoken, env);
  app.press('K');
  await app.picture();
  return app.picture();
}

/** Lives through so many moments of the rollout. */
function pass(cluster: FixtureCluster, moments = 99): void {
  for (let left = moments; left > 0 && cluster.pass(); left--);
}

it.each(sizes)('a rollout is seen request by request, at %s', async (name, size) => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, size);
  pass(cluster);
  expectGolden(folder, `rollout-${name}`, await app.picture());
});

it('before anything happens, it says what to type', async () => {
  expectGolden(folder, 'quiet-80x24', await openCluster({ cluster: fixtureCluster() }));
});

it.each(sizes)(
  'without Pods it says how to get some, also while the parts speak, at %s',
  async (_, size) => {
    const cluster = fixtureCluster();
    await openCluster({ cluster }, size);
    cluster.pass();
    const picture = await app.picture();
    expect(picture).toContain('create Deployment web');
    expect(picture).toContain('npx course cluster shell');
    expect(picture).toContain('kubectl create deployment web --image=web --replicas=2');
  },
);

it.each(sizes)('Tab leads to objects, machines and code, at %s', async (name, size) => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, size);
  pass(cluster);
  cluster.fail();
  for (const pane of ['objects', 'machines', 'code']) {
    app.press('tab');
    expectGolden(folder, `${pane}-${name}`, await app.picture());
  }
});

it('without a cluster it says how to start one, and Enter does it', async () => {
  const cluster = fixtureCluster();
  expectGolden(folder, 'absent-80x24', await openCluster({ cluster, clusterWaits: true }));
  app.press('enter');
  expect(await app.picture()).toContain('2 of 2 nodes ready');
  expect(app.ports.done).toContain('start cluster');
});

it('a cluster that cannot be started says why', async () => {
  await openCluster({});
  app.press('enter');
  const picture = await app.picture();
  expect(picture).toContain('Port 6443 is in use.');
  expect(picture).toContain('npx course cluster up');
});

it('a cluster that starts or stops in another window is noticed', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster, clusterWaits: true });
  await app.ports.cluster.start();
  app.ports.pass();
  await app.picture();
  expect(await app.picture()).toContain('2 of 2 nodes ready');
  app.ports.stopCluster();
  cluster.end();
  await app.picture();
  expect(await app.picture()).toContain("Your cluster isn't running.");
});

it('nothing is drawn while nothing happens', async () => {
  await openCluster({});
  const before = app.frameCount();
  for (let looks = 0; looks < 5; looks++) {
    app.ports.pass();
    await app.picture();
  }
  expect(app.frameCount()).toBe(before);
});

it('a node is cut off and comes back, and each time it says what to watch for', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  app.press('tab', 'tab', 's');
  await app.picture();
  const cut = await app.picture();
  expect(cut).toContain('Ready, cut off');
  expect(cut).toContain('Watch node-1: after 50 seconds without heartbeats it becomes NotReady');
  expect(cut).toContain('s connect');
  app.press('s');
  await app.picture();
  expect(await app.picture()).toContain('its kubelet is sending heartbeats again');
});

it('L stops the leader of etcd, the next one is seen, and without a majority it warns', async () => {
  await openCluster({ cluster: fixtureCluster() });
  app.press('L');
  await app.picture();
  expectGolden(folder, 'new-leader-80x24', await app.picture());
  app.press('L');
  await app.picture();
  expect(await app.picture()).toContain('etcd needs a majority');
  app.press('s');
  await app.picture();
  expect(await app.picture()).toContain('catch up with the leader');
});

it('whoever looks back sees the log stand still, until its end is reached', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  pass(cluster, 4);
  app.press('k');
  const back = await app.picture();
  expect(back).toContain('Paused. Press p to resume.');
  pass(cluster);
  expect(await app.picture()).toBe(back);
  app.press('G');
  expect(await app.picture()).toContain('reports on Deployment web');
});

it('the arrow of the picture is the request that is selected', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  pass(cluster);
  expect(await app.picture()).toContain('╰── controllers  “report on Deployment web”');
  app.press('k', 'k', 'k', 'k');
  expect(await app.picture()).toContain('╰── [scheduler]  [“bind Pod web-m4qzt”]');
});

it('m shows only the learner and their code, a shows reads, heartbeats and events', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, large);
  pass(cluster);
  app.press('m');
  const mine = await app.picture();
  expect(mine).toContain('you                        create Deployment web');
  expect(mine).toContain('your scheduler');
  expect(mine).not.toContain('creates ReplicaSet');
  app.press('m', 'a');
  expect(await app.picture()).toContain('lists Nodes');
  expect(await app.picture()).toContain('changes Lease node-1');
  expect(await app.picture()).toContain('event for Pod x7k2p        Started container web');
});

it('r goes through the resources', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  pass(cluster);
  app.press('tab', 'r');
  expect(await app.picture()).toContain('─ Deployments ─');
  app.press('r');
  expect(await app.picture()).toContain('─ ReplicaSets ─');
});

it('a fault leads to the line of the learner’s file', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  cluster.fail();
  app.press('e');
  expect(app.ports.done).toContain('edit /home/ada/my-cluster/scheduler/scheduling-cycle.ts:41:7');
});

it('the cluster is let go when its screen is left, and found again on the way back', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  app.press('esc');
  const before = app.frameCount();
  pass(cluster);
  await app.picture();
  expect(app.frameCount()).toBe(before + 1);
  app.press('K');
  await app.picture();
  expect(await app.picture()).toContain('reports on Deployment web');
});

it('a reader hears one part of the picture, and news only when asked', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, small, true);
  pass(cluster);
  expect(await app.picture()).toContain('Nothing has happened yet.');
  app.press('p');
  expectGolden(folder, 'spoken-80x24', await app.picture());
});

it('a terminal that knows only ASCII shows the same', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, small, false, { COURSE_ASCII: '1' });
  pass(cluster);
  expectGolden(folder, 'ascii-80x24', await app.picture());
});
