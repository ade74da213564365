import { expect, it, onTestFinished } from 'vitest';
import { activateLanguage } from '../../../choose-language.ts';
import { createFixtureCluster } from '../../fixture/cluster.ts';
import { type FixtureOptions, partialProgress } from '../../fixture/ports.ts';
import { passedRecord } from '../../fixture/records.ts';
import { createFixtureScene } from '../../fixture/scene.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, renderApp, sizes, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

const store = 'etcd/mvcc-store';

/** Returns fixture options that open an exercise passed in an earlier session. */
function passedAt(id: string, options: FixtureOptions = {}): FixtureOptions {
  return {
    progress: {
      ...partialProgress,
      current: null,
      place: { screen: 'exercise', id, pane: 'verdict' },
    },
    lastVerdict: { ...passedRecord, exercise: id },
    ...options,
  };
}

/** Returns the frame after this many reading pauses, each sixteen ticks long. */
async function frameAfter(pauses: number): Promise<string> {
  await app.lastFrame();
  for (let pause = 0; pause < pauses * 16; pause++) app.ports.runTimers();
  return app.lastFrame();
}

it.each(sizes)('w plays the scene of a passed exercise at %s', async (name, size) => {
  app = renderApp(passedAt(store), size);
  expect(await app.lastFrame()).toContain('Press w to watch your code in action');
  app.press('w');
  expectGolden(import.meta.dirname, `over-${name}`, await frameAfter(3));
});

it('updates the caption below the picture, and r replays the scene', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  expect(await frameAfter(0)).toContain('/shop/price=3');
  expect(await frameAfter(0)).not.toContain('code runs');
  expect(await frameAfter(1)).toMatch(/price=4[\s\S]*code runs/);
  expect(await frameAfter(2)).toMatch(/price=4[\s\S]*Your store keeps the past./);
  app.press('r');
  expect(await frameAfter(0)).toContain('/shop/price=3');
});

it('replays the scene after a save', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  expect(await frameAfter(3)).toContain('The scene is over.');
  app.ports.save();
  expect(await frameAfter(0)).toContain('/shop/price=3');
});

it('supports pausing, stepping back and forth, and showing the commands', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  expect(await frameAfter(0)).not.toContain('etcdctl');
  app.press('space');
  expect(await frameAfter(3)).toContain('Paused at step 1 of 4');
  app.press('right', 'right', 'left');
  expect(await frameAfter(3)).toContain('code runs');
  app.press('space');
  expect(await frameAfter(2)).toContain('Your store keeps the past.');
  app.press('c');
  expect(await app.lastFrame()).toContain('$ etcdctl put');
});

it('Esc returns from the commands to the diagram', async () => {
  app = renderApp(passedAt(store));
  app.press('w');
  await frameAfter(0);
  app.press('c');
  expect(await app.lastFrame()).toContain('c diagram');
  app.press('esc');
  expect(await app.lastFrame()).toContain('c commands');
  expect(app.ports.calls).not.toContain(`stop scene ${store}`);
});

it.each(['esc', 'enter'])('%s stops a playing scene', async (key) => {
  app = renderApp(passedAt(store));
  app.press('w');
  await frameAfter(0);
  expect(app.ports.calls).not.toContain(`stop scene ${store}`);
  app.press(key);
  expect(app.ports.calls).toContain(`stop scene ${store}`);
});

it('Enter goes to the same place as ] does from the exercise', async () => {
  app = renderApp(passedAt(store));
  app.press(']');
  const next = await app.lastFrame();
  app = renderApp(passedAt(store));
  app.press('w', 'enter');
  expect(await app.lastFrame()).toBe(next);
});

it.each([
  { kind: 'end', ok: false, text: 'Port 6443 is in use. Stop the other program.' } as const,
  new Error('Port 6443 is in use. Stop the other program.'),
])('shows why a scene failed and which keys to press', async (failure) => {
  app = renderApp(passedAt(store, { scene: [failure] }));
  app.press('w');
  expect(await frameAfter(0)).toContain('✗ Port 6443 is in use. Stop the other program.');
  expect(await app.lastFrame()).toContain('Press r to replay it');
});

it('shows nothing until the scene is over when motion is reduced', async () => {
  const reducedMotionEnv = { REDUCED_MOTION: '1' };
  app = renderApp(
    passedAt(store, { scene: createFixtureScene(store).slice(0, -1) }),
    small,
    false,
    reducedMotionEnv,
  );
  app.press('w');
  expect(await frameAfter(3)).not.toContain('price');
  app = renderApp(passedAt(store), small, false, reducedMotionEnv);
  app.press('w');
  expect(await frameAfter(0)).toContain('Your store keeps the past.');
});

it('renders the scene as sentences for screen readers', async () => {
  app = renderApp(passedAt(store), small, true);
  app.press('w');
  expectGolden(import.meta.dirname, 'spoken-80x24', await frameAfter(0));
});

it("doesn't call the warm-up a part of the cluster", async () => {
  app = renderApp(passedAt('start/warm-up'), large);
  expect(await app.lastFrame()).toContain("It isn't part of your cluster");
  expect(await app.lastFrame()).not.toContain('This part of your cluster');
});

it("K after a scene starts the cluster and filters to the learner's code", async () => {
  const options = { cluster: createFixtureCluster(), isClusterStopped: true };
  app = renderApp(passedAt(store, options));
  await app.pressSlowly('w', 'G', 'K');
  expect(await app.lastFrame()).toContain('only you and your code');
  expect(app.ports.calls).toContain('start cluster');
});

it('shows the error when the cluster fails to start', async () => {
  app = renderApp(passedAt(store));
  await app.pressSlowly('w', 'G', 'K');
  expect(await app.lastFrame()).toContain('Port 6443 is in use.');
});

it('before a pass, w plays the scene and Enter returns to the exercise', async () => {
  const scene = [{ kind: 'end', ok: false, outcome: 'wrong', text: 'It wanted 3.' } as const];
  app = renderApp({ ...passedAt('etcd/watch', { scene }), lastVerdict: null });
  const exercise = await app.lastFrame();
  app.press('w');
  expect(await frameAfter(0)).toMatch(/It wanted 3[\s\S]*Save your file/);
  app.press('enter');
  expect(await app.lastFrame()).toBe(exercise);
});

it("doesn't suggest watching a file that the cluster doesn't run", async () => {
  const simulator = { parts: () => [], open: () => Promise.reject(new Error('not played')) };
  app = renderApp(passedAt('scheduler/node-affinity', { real: { simulator } }));
  expect(await app.lastFrame()).toContain('Your code works.');
  expect(await app.lastFrame()).not.toContain('watch');
});

it('translates the frame around a scene', async () => {
  activateLanguage('zh-CN');
  onTestFinished(() => void activateLanguage('en'));
  app = renderApp(passedAt(store));
  app.press('w');
  expectGolden(import.meta.dirname, 'chinese-80x24', await frameAfter(3));
});

it("Space doesn't pause a scene that's still preparing", async () => {
  app = renderApp(passedAt(store));
  app.press('w', 'space');
  expect(await frameAfter(3)).toContain('The scene is over.');
});
