import { afterEach, expect, it } from 'vitest';
import { type FixtureCluster, fixtureCluster } from '../../fixture/cluster.ts';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import type { Size } from '../../session/world.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, type Play, play, small } from '../../testing/play.tsx';

let stage: Play;
afterEach(() => stage.end());

const folder = import.meta.dirname;
const sizes = [
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
] as const;

/** Home, with K pressed. */
async function openCluster(facts: FixtureFacts, size: Size = small, spoken = false, env = {}) {
  stage = play({ progress: begunProgress, ...facts }, size, spoken, env);
  stage.press('K');
  await stage.picture();
  return stage.picture();
}

/** Lives through so many moments of the rollout. */
function pass(cluster: FixtureCluster, moments = 99): void {
  for (let left = moments; left > 0 && cluster.pass(); left--);
}

it.each(sizes)('a rollout is seen request by request, at %s', async (name, size) => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, size);
  pass(cluster);
  expectGolden(folder, `rollout-${name}`, await stage.picture());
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
    const picture = await stage.picture();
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
    stage.press('tab');
    expectGolden(folder, `${pane}-${name}`, await stage.picture());
  }
});

it('without a cluster it says how to start one, and Enter does it', async () => {
  const cluster = fixtureCluster();
  expectGolden(folder, 'absent-80x24', await openCluster({ cluster, clusterWaits: true }));
  stage.press('enter');
  expect(await stage.picture()).toContain('2 of 2 nodes ready');
  expect(stage.ports.done).toContain('start cluster');
});

it('a cluster that cannot be started says why', async () => {
  await openCluster({});
  stage.press('enter');
  const picture = await stage.picture();
  expect(picture).toContain('Port 6443 is in use.');
  expect(picture).toContain('npx course cluster up');
});

it('a cluster that starts or stops in another window is noticed', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster, clusterWaits: true });
  await stage.ports.cluster.start();
  stage.ports.pass();
  await stage.picture();
  expect(await stage.picture()).toContain('2 of 2 nodes ready');
  stage.ports.stopCluster();
  cluster.end();
  await stage.picture();
  expect(await stage.picture()).toContain("Your cluster isn't running.");
});

it('nothing is drawn while nothing happens', async () => {
  await openCluster({});
  const before = stage.pictures();
  for (let looks = 0; looks < 5; looks++) {
    stage.ports.pass();
    await stage.picture();
  }
  expect(stage.pictures()).toBe(before);
});

it('a node is cut off and comes back, and each time it says what to watch for', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  stage.press('tab', 'tab', 's');
  await stage.picture();
  const cut = await stage.picture();
  expect(cut).toContain('Ready, cut off');
  expect(cut).toContain('Watch node-1: after 50 seconds without heartbeats it becomes NotReady');
  expect(cut).toContain('s connect');
  stage.press('s');
  await stage.picture();
  expect(await stage.picture()).toContain('its kubelet is sending heartbeats again');
});

it('L stops the leader of etcd, the next one is seen, and without a majority it warns', async () => {
  await openCluster({ cluster: fixtureCluster() });
  stage.press('L');
  await stage.picture();
  expectGolden(folder, 'new-leader-80x24', await stage.picture());
  stage.press('L');
  await stage.picture();
  expect(await stage.picture()).toContain('etcd needs a majority');
  stage.press('s');
  await stage.picture();
  expect(await stage.picture()).toContain('catch up with the leader');
});

it('whoever looks back sees the log stand still, until its end is reached', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  pass(cluster, 4);
  stage.press('k');
  const back = await stage.picture();
  expect(back).toContain('Paused. Press p to resume.');
  pass(cluster);
  expect(await stage.picture()).toBe(back);
  stage.press('G');
  expect(await stage.picture()).toContain('reports on Deployment web');
});

it('the arrow of the picture is the request that is selected', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  pass(cluster);
  expect(await stage.picture()).toContain('╰── controllers  “report on Deployment web”');
  stage.press('k', 'k', 'k', 'k');
  expect(await stage.picture()).toContain('╰── [scheduler]  [“bind Pod web-m4qzt”]');
});

it('m shows only the learner and their code, a shows reads, heartbeats and events', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, large);
  pass(cluster);
  stage.press('m');
  const mine = await stage.picture();
  expect(mine).toContain('you                        create Deployment web');
  expect(mine).toContain('your scheduler');
  expect(mine).not.toContain('creates ReplicaSet');
  stage.press('m', 'a');
  expect(await stage.picture()).toContain('lists Nodes');
  expect(await stage.picture()).toContain('changes Lease node-1');
  expect(await stage.picture()).toContain('event for Pod x7k2p        Started container web');
});

it('r goes through the resources', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  pass(cluster);
  stage.press('tab', 'r');
  expect(await stage.picture()).toContain('─ Deployments ─');
  stage.press('r');
  expect(await stage.picture()).toContain('─ ReplicaSets ─');
});

it('a fault leads to the line of the learner’s file', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  cluster.fail();
  stage.press('e');
  expect(stage.ports.done).toContain(
    'edit /home/ada/my-cluster/scheduler/scheduling-cycle.ts:41:7',
  );
});

it('the cluster is let go when its screen is left, and found again on the way back', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster });
  stage.press('esc');
  const before = stage.pictures();
  pass(cluster);
  await stage.picture();
  expect(stage.pictures()).toBe(before + 1);
  stage.press('K');
  await stage.picture();
  expect(await stage.picture()).toContain('reports on Deployment web');
});

it('a reader hears one part of the picture, and news only when asked', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, small, true);
  pass(cluster);
  expect(await stage.picture()).toContain('Nothing has happened yet.');
  stage.press('p');
  expectGolden(folder, 'spoken-80x24', await stage.picture());
});

it('a terminal that knows only ASCII shows the same', async () => {
  const cluster = fixtureCluster();
  await openCluster({ cluster }, small, false, { COURSE_ASCII: '1' });
  pass(cluster);
  expectGolden(folder, 'ascii-80x24', await stage.picture());
});
