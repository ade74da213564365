import { afterEach, expect, it, onTestFinished } from 'vitest';
import { activateLanguage } from '../../../choose-language.ts';
import { type FixtureOptions, partialProgress } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/render-app.tsx';
import { messages } from './wording.ts';

let app: TestApp;
afterEach(() => app.unmount());

const folder = import.meta.dirname;
const inLesson: FixtureOptions = {
  progress: {
    ...partialProgress,
    exercises: {},
    place: { screen: 'lesson', id: 'etcd/revisions' },
  },
};
const inExercise: FixtureOptions = {
  progress: {
    ...partialProgress,
    current: null,
    place: { screen: 'exercise', id: 'etcd/mvcc-store' },
  },
};

/** Presses keys one at a time, letting each key's effects finish before the next. */
async function press(...keys: string[]) {
  for (const key of keys) {
    app.press(key);
    await app.lastFrame();
  }
}

it('opens a simulation from its lesson and shows its introduction', async () => {
  app = renderApp(inLesson, small);
  await press('p');
  expectGolden(folder, 'beginning-80x24', await app.lastFrame());
});

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])('lays out the picture, the log and the choices at %s', async (name, size) => {
  app = renderApp(inLesson, size);
  await press('p', 'space', 'space', 'j', 'j');
  expectGolden(folder, `choosing-${name}`, await app.lastFrame());
});

it('steps forward and keeps earlier moments in the log', async () => {
  app = renderApp(inLesson, small);
  await press('p', 'space', 'space', 'space');
  expectGolden(folder, 'stepped-80x24', await app.lastFrame());
});

it('opens the choices over the log, and Esc closes them', async () => {
  app = renderApp(inLesson, small);
  await press('p', 'space', 'j', 'j', 'j');
  expectGolden(folder, 'choices-80x24', await app.lastFrame());
  await press('enter');
  expect(await app.lastFrame()).toContain(
    'Unavailable: compact at 2. There is nothing to forget yet.',
  );
  await press('k', 'enter');
  expect(await app.lastFrame()).toContain('moment 2');
  expect(await app.lastFrame()).toContain('Revision 3: You delete a.');
  await press('enter', 'esc');
  expect(await app.lastFrame()).toContain('moment 2');
  expect(await app.lastFrame()).not.toContain('Choices');
});

it('shows the choices next to the picture and the log in a wide terminal', async () => {
  app = renderApp(inLesson, large);
  await press('p', 'space', 'j', 'enter', 'space');
  expectGolden(folder, 'stepped-120x40', await app.lastFrame());
});

it('crops the picture in a narrow terminal and says so', async () => {
  app = renderApp(inLesson, narrow);
  await press('p', 'space', 'space');
  expectGolden(folder, 'narrow-60x20', await app.lastFrame());
  expect(await app.lastFrame()).not.toContain('diagram is cut off');
  for (let step = 0; step < 8; step++) await press('space');
  const frame = await app.lastFrame();
  expect(frame).toContain('The diagram is cut off. It needs 80 columns.');
  expect(frame).toContain('revision  1');
});

it('forks the run when the learner acts after rewinding', async () => {
  app = renderApp(inLesson, small);
  await press('p', 'space', 'space', 'space', 'left', 'left');
  expectGolden(folder, 'looking-back-80x24', await app.lastFrame());
  await press('enter', 'j', 'enter');
  const forked = await app.lastFrame();
  expect(forked).toContain('moment 2');
  expect(forked).not.toContain('rewound');
  await press('g');
  expect(await app.lastFrame()).toContain('moment 0 of 2');
  await press('G');
  expect(await app.lastFrame()).toContain('Revision 3: You delete a.');
});

it("runs automatically at an adjustable speed until it's paused or over", async () => {
  app = renderApp(inLesson, small);
  await press('p', 'r');
  expect(await app.lastFrame()).toContain('Running. Press r to pause.');
  app.ports.runTimers();
  await app.lastFrame();
  app.ports.runTimers();
  expect(await app.lastFrame()).toContain('moment 2');
  await press('+');
  expect(await app.lastFrame()).toContain('One step every 400 ms.');
  app.ports.runTimers();
  await press('r');
  app.ports.runTimers();
  expect(await app.lastFrame()).toContain('moment 3');
  await press('r');
  for (let ticks = 0; ticks < 12; ticks++) {
    app.ports.runTimers();
    await app.lastFrame();
  }
  expectGolden(folder, 'over-80x24', await app.lastFrame());
  await press('space');
  expect(await app.lastFrame()).toContain('This run is over');
});

it('pauses when the learner rewinds', async () => {
  app = renderApp(inLesson, small);
  await press('p', 'space', 'space', 'r', 'left');
  app.ports.runTimers();
  expect(await app.lastFrame()).toContain('moment 1 of 2, rewound');
});

it('produces different events with a new seed', async () => {
  app = renderApp(inLesson, small);
  await press('p', 'space');
  expect(await app.lastFrame()).toContain('Client A puts a');
  await press('n', 'space');
  const frame = await app.lastFrame();
  expect(frame).toContain('seed 2');
  expect(frame).toContain('Client B puts a');
});

it('resumes where the learner left off', async () => {
  app = renderApp(inLesson, small);
  await press('p', 'space', 'space', 'left', 'esc');
  expect(app.ports.calls).toContain('end etcd/mvcc-store');
  expect(await app.lastFrame()).toContain('The problem');
  await press('p');
  expect(await app.lastFrame()).toContain('moment 1 of 2, rewound');
});

it("uses the learner's file once it has passed", async () => {
  app = renderApp(inExercise, small);
  await press('p', 'space');
  expect(app.ports.calls).toContain('play etcd/mvcc-store with etcd/mvcc-store');
  const learnerFrame = await app.lastFrame();
  expect(learnerFrame).toContain('with your mvcc-store');
  expect(learnerFrame).toContain('made with your own');
  await press('w');
  const referenceFrame = await app.lastFrame();
  expect(referenceFrame).toContain('made with the reference');
  expect(referenceFrame).toContain('moment 1');
});

it("uses the learner's passing files in the story too, and says so", async () => {
  app = renderApp({ progress: { ...partialProgress, place: { screen: 'home', id: '' } } }, small);
  await press('p');
  const passed = ['etcd/mvcc-store', 'scheduler/node-affinity', 'proxy/service-proxy'];
  expect(app.ports.calls).toContain(`play course/story with ${passed.join(' with ')}`);
  const frame = await app.lastFrame();
  expect(frame).toContain('The simulation uses 3 of your files. Press w to switch.');
  await press('w');
  expect(app.ports.calls).toContain('play course/story');
  expect(await app.lastFrame()).toContain('made with the reference');
  await press('esc', 'p');
  expect(await app.lastFrame()).toContain('made with the reference');
});

it("counts the learner's files when there are too many to name in the header", () => {
  expect(messages.learnerCode(['a/rbac', 'a/registry'], true)).toBe('your rbac and your registry');
  expect(messages.learnerCode(['a/rbac', 'a/registry', 'e/watch'], true)).toBe('3 of your files');
});

it('uses the reference solution before a pass, and w explains why', async () => {
  const { progress } = inExercise;
  app = renderApp({ progress: { ...progress!, exercises: {} } }, small);
  await press('p', 'w');
  const frame = await app.lastFrame();
  expect(frame).toContain('with the reference');
  expect(frame).toContain('You can use your own code here once it passes its exercise.');
});

it('p says so when the exercise has no simulation', async () => {
  app = renderApp({
    progress: { ...partialProgress, place: { screen: 'exercise', id: 'etcd/watch' } },
  });
  await press('p');
  expect(await app.lastFrame()).toContain("There's no simulation here.");
});

it("shows the error when the simulation can't load, and Esc goes back", async () => {
  const simulationError = 'etcd/mvcc-store.ts cannot be played: etcd/mvcc-store.ts:3:1.';
  app = renderApp({ ...inExercise, simulationError }, small);
  await press('p');
  expect(await app.lastFrame()).toContain(simulationError);
  expect(await app.lastFrame()).toMatch(/Or press w to\s+run\s+it\s+without\s+your files\./);
  await press('esc');
  expect(await app.lastFrame()).toContain('Brief');
});

it('numbers the sentences and disables autoplay for screen readers', async () => {
  app = renderApp(inLesson, small, true);
  await press('p', 'space', 'space', 'r');
  expectGolden(folder, 'spoken-80x24', await app.lastFrame());
  await press('enter');
  expectGolden(folder, 'spoken-choices-80x24', await app.lastFrame());
});

it('disables autoplay when motion is reduced', async () => {
  app = renderApp(inLesson, small, false, { REDUCED_MOTION: '1' });
  await press('p', 'r');
  expect(await app.lastFrame()).toContain('Autoplay is off because REDUCED_MOTION is set');
  expect(await app.lastFrame()).not.toContain('r run');
});

it('translates the frame around a simulation', async () => {
  activateLanguage('zh-CN');
  onTestFinished(() => void activateLanguage('en'));
  app = renderApp(inLesson, small);
  await press('p', 'space', 'j', 'j', 'j');
  expectGolden(folder, 'chinese-80x24', await app.lastFrame());
});
