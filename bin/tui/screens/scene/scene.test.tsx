import { afterEach, expect, it, vi } from 'vitest';
import { fixtureCluster } from '../../fixture/cluster.ts';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import { passedRecord } from '../../fixture/records.ts';
import { fixtureScene } from '../../fixture/scene.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

const store = 'etcd/mvcc-store';

/** An exercise that was passed on an earlier day. */
function passedAt(id: string, facts: FixtureFacts = {}): FixtureFacts {
  return {
    progress: {
      ...begunProgress,
      current: null,
      place: { screen: 'exercise', id, pane: 'verdict' },
    },
    lastVerdict: { ...passedRecord, exercise: id },
    ...facts,
  };
}

/** The picture after so many pauses for reading, of sixteen beats each. */
async function pictureAfter(pauses: number): Promise<string> {
  await app.lastFrame();
  for (let pause = 0; pause < pauses * 16; pause++) app.ports.pass();
  return app.lastFrame();
}

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])('w plays the scene of a passed exercise, at %s', async (name, size) => {
  app = renderApp(passedAt(store), size);
  expect(await app.lastFrame()).toContain('Press w to watch your code in action');
  app.press('w');
  expectGolden(import.meta.dirname, `over-${name}`, await pictureAfter(3));
});

it('the caption changes below the picture, and r plays it again', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  expect(await pictureAfter(0)).toContain('/shop/price=3');
  expect(await pictureAfter(0)).not.toContain('code runs');
  expect(await pictureAfter(1)).toMatch(/price=4[\s\S]*code runs/);
  expect(await pictureAfter(2)).toMatch(/price=4[\s\S]*Your store keeps the past./);
  app.press('r');
  expect(await pictureAfter(0)).toContain('/shop/price=3');
});

it('a save plays the scene again', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  expect(await pictureAfter(3)).toContain('The scene is over.');
  app.ports.save();
  expect(await pictureAfter(0)).toContain('/shop/price=3');
});

it('people can pause, step back and forth, and see the commands', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  expect(await pictureAfter(0)).not.toContain('etcdctl');
  app.press('space');
  expect(await pictureAfter(3)).toContain('Paused at step 1 of 4');
  app.press('right', 'right', 'left');
  expect(await pictureAfter(3)).toContain('code runs');
  app.press('space');
  expect(await pictureAfter(2)).toContain('Your store keeps the past.');
  app.press('c');
  expect(await app.lastFrame()).toContain('$ etcdctl put');
});

it.each(['esc', 'enter'])('%s stops a scene that plays', async (key) => {
  app = renderApp(passedAt(store));
  app.press('w');
  await pictureAfter(0);
  expect(app.ports.done).not.toContain(`stop scene ${store}`);
  app.press(key);
  expect(app.ports.done).toContain(`stop scene ${store}`);
});

it('Enter goes on to where ] leads from the exercise', async () => {
  app = renderApp(passedAt(store));
  app.press(']');
  const next = await app.lastFrame();
  app.unmount();
  app = renderApp(passedAt(store));
  app.press('w', 'enter');
  expect(await app.lastFrame()).toBe(next);
});

it.each([
  { kind: 'end', ok: false, text: 'Port 6443 is in use. Stop the other program.' } as const,
  new Error('Port 6443 is in use. Stop the other program.'),
])('a scene that fails tells why, and what the keys do', async (trouble) => {
  app = renderApp(passedAt(store, { scene: [trouble] }));
  app.press('w');
  expect(await pictureAfter(0)).toContain('✗ Port 6443 is in use. Stop the other program.');
  expect(await app.lastFrame()).toContain('Press r to replay it');
});

it('with reduced motion nothing appears until the scene is over', async () => {
  const still = { REDUCED_MOTION: '1' };
  app = renderApp(
    passedAt(store, { scene: fixtureScene(store).slice(0, -1) }),
    small,
    false,
    still,
  );
  app.press('w');
  expect(await pictureAfter(3)).not.toContain('price');
  app.unmount();
  app = renderApp(passedAt(store), small, false, still);
  app.press('w');
  expect(await pictureAfter(0)).toContain('Your store keeps the past.');
});

it('a screen reader gets the scene in sentences', async () => {
  app = renderApp(passedAt(store), small, true);
  app.press('w');
  expectGolden(import.meta.dirname, 'spoken-80x24', await pictureAfter(0));
});

it('the warm-up is not called a part of the cluster', async () => {
  app = renderApp(passedAt('start/warm-up'), large);
  expect(await app.lastFrame()).toContain("It isn't part of your cluster");
  expect(await app.lastFrame()).not.toContain('This part of your cluster');
});

it('without a scene, w starts the cluster and shows only you and your code', async () => {
  const facts = { cluster: fixtureCluster(), clusterWaits: true };
  app = renderApp(passedAt('scheduler/node-affinity', facts));
  app.press('w');
  expect(await app.lastFrame()).toContain('only you and your code');
  expect(app.ports.done).toContain('start cluster');
});

it('a cluster that does not start is told', async () => {
  app = renderApp(passedAt('scheduler/node-affinity'));
  app.press('w');
  expect(await app.lastFrame()).toContain('Port 6443 is in use.');
});

it('before a pass, w plays the scene, and Enter leads back to the file', async () => {
  const scene = [{ kind: 'end', ok: false, outcome: 'wrong', text: 'It wanted 3.' } as const];
  app = renderApp({ ...passedAt('etcd/watch', { scene }), lastVerdict: null });
  const exercise = await app.lastFrame();
  app.press('w');
  expect(await pictureAfter(0)).toMatch(/It wanted 3[\s\S]*Save your file/);
  app.press('enter');
  expect(await app.lastFrame()).toBe(exercise);
});

it('a file that the cluster does not run gets no invitation', async () => {
  const simulator = { parts: () => [], open: () => Promise.reject(new Error('not played')) };
  app = renderApp(passedAt('scheduler/node-affinity', { real: { simulator } }));
  expect(await app.lastFrame()).toContain('Your code works.');
  expect(await app.lastFrame()).not.toContain('watch');
});

it('a picture beside the screens follows the scene, and the screen does not draw it again', async () => {
  const show = vi.fn();
  const picture = { isBeside: () => true, show };
  app = renderApp(passedAt(store, { real: { picture } }), small);
  app.press('w');
  await app.lastFrame();
  const [, step, call] = fixtureScene(store);
  expect(show).toHaveBeenLastCalledWith(step!.picture);
  app.press('l');
  const text = await app.lastFrame();
  expect(show).toHaveBeenLastCalledWith(call!.picture);
  expect(text).toContain('Your code runs');
  expect(text).not.toContain('node-1');
  app.press('esc');
  await app.lastFrame();
  expect(show).toHaveBeenLastCalledWith(undefined);
});
