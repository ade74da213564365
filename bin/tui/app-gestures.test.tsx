import { afterEach, expect, it } from 'vitest';
import { widthOf } from '../../text/width.ts';
import { frontScreen } from './app-state.ts';
import { fixtureCluster } from './fixture/cluster.ts';
import { begunProgress } from './fixture/ports.ts';
import { failedRecord, passedRecord } from './fixture/records.ts';
import type { Cell } from './input/gesture.ts';
import type { ExerciseState } from './screens/exercise/exercise-state.ts';
import { large, renderApp, small, type TestApp } from './testing/render-app.tsx';

let stage: TestApp;
afterEach(() => stage.unmount());

function openHome(size = small) {
  stage = renderApp({ progress: begunProgress, cluster: fixtureCluster() }, size);
}

function openLesson(size = small) {
  const place = { screen: 'lesson', id: 'etcd/revisions' } as const;
  stage = renderApp({ progress: { ...begunProgress, place } }, size);
}

function openExercise(size = small) {
  const place = { screen: 'exercise', id: 'etcd/mvcc-store' } as const;
  stage = renderApp({ progress: { ...begunProgress, exercises: {}, place } }, size);
  stage.ports.save();
  stage.ports.verdict(failedRecord);
}

const front = () => frontScreen(stage.session.current());

/** Where these words stand in the picture, the lowest place. */
async function find(words: string): Promise<Cell> {
  const picture = await stage.lastFrame();
  expect(picture).toContain(words);
  const rows = picture.split('\n');
  const row = rows.findLastIndex((text) => text.includes(words));
  return { row, column: widthOf(rows[row]!.slice(0, rows[row]!.indexOf(words))) };
}

async function click(words: string, how: { focusesWindow?: true; isDoubleClick?: true } = {}) {
  stage.session.gesture({ type: 'click', at: await find(words), ...how });
  return stage.lastFrame();
}

function turnWheel(by: 1 | -1, column = 10) {
  stage.session.gesture({ type: 'wheel', at: { column, row: 8 }, by });
  return stage.lastFrame();
}

it('a row of the map opens, and a key in the footer leads back', async () => {
  openHome();
  await click('Revisions');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'etcd/revisions' });
  await click('Esc back');
  expect(front().kind).toBe('home');
});

it.each([small, large])('a part of the map is selected, at $columns columns', async (size) => {
  openHome(size);
  expect(await click(size === small ? 'kube-proxy✓' : 'kube-proxy ✓')).toMatch(/▸ ?kube-proxy/);
});

it('each of two arrows in the footer is its own key, also in quick succession', async () => {
  openHome();
  expect(await click('↑')).toMatch(/▸ . exercise +MVCC store/);
  expect(await click('↓', { isDoubleClick: true })).toMatch(/▸ . lesson +Watching/);
});

it('the click that gives the focus only selects', async () => {
  openHome();
  expect(await click('Revisions', { focusesWindow: true })).toMatch(/▸ . lesson +Revisions/);
});

it('neither the click that gives the focus nor half of a double click takes a hint', async () => {
  openExercise();
  expect(await click('h hint', { focusesWindow: true })).not.toContain('Hints for');
  await click('h hint');
  await click('h next hint', { isDoubleClick: true });
  expect(front()).toMatchObject({ overlay: { kind: 'hints', revealed: 1 } });
});

it('a tab comes to the front, and a remark folds', async () => {
  openExercise();
  stage.press('tab');
  expect(await click('Brief')).toContain('[Brief]');
  expect(await click('Verdict')).toContain('[Verdict]');
  expect(await click('▾ ✗')).not.toContain('expected');
});

it('below a question nothing takes a click', async () => {
  openExercise();
  stage.press('tab', 'R');
  expect(await click('▾ ✗')).toContain('expected');
  expect(front()).toMatchObject({ isConfirmingReset: true });
});

it('the wheel scrolls the pane under the pointer by three lines', async () => {
  openExercise({ columns: 120, rows: 16 });
  await turnWheel(1, 10);
  expect(await stage.lastFrame()).toMatch(/Brief ─+ ▲ 3 lines above/);
  stage.press('tab', 'g', 'tab');
  expect(await turnWheel(1, 100)).toMatch(/Verdict.*▲ 3 lines above/);
});

it('the wheel scrolls the help, and says nothing at its beginning', async () => {
  openHome();
  stage.press('?');
  expect(await turnWheel(-1)).not.toContain('already at the top');
  expect(await turnWheel(1)).toContain('▲ 3 lines above');
});

it('a choice answers its question, and the wheel leaves a question that is out of view', async () => {
  openLesson();
  stage.press('tab', 'esc');
  expect(await click('A write is an event', { focusesWindow: true })).not.toContain('✓ Correct.');
  expect(await click('A write is an event')).toContain('✓ Correct.');
  for (let notch = 0; notch < 10; notch++) await turnWheel(-1);
  expect(front()).toMatchObject({ quiz: { at: null } });
});

it('a term is explained until the next click', async () => {
  openLesson();
  expect(await click('revision: one counter')).toContain('The number of a change.');
  expect(await click('The problem')).not.toContain('The number of a change.');
});

it('a simulation opens, and a choice is taken', async () => {
  openLesson(large);
  stage.press('/', ...'press p', 'enter');
  await click('▶ Simulation');
  expect(await click('put a')).toContain('You put a.');
});

it('a row of the live screen is selected, in a pane that had no keys', async () => {
  openHome(large);
  stage.press('K');
  await stage.lastFrame();
  await click('node-2');
  expect(await stage.lastFrame()).toMatch(/▸ .*node-2/);
});

it('a paste goes into an open field as one line, and a result opens', async () => {
  openHome();
  stage.press('f');
  stage.session.gesture({ type: 'paste', text: ' revision\n' });
  expect(front()).toMatchObject({ kind: 'find', query: 'revision' });
  await click('MVCC store');
  expect(front()).toMatchObject({ kind: 'exercise', id: 'etcd/mvcc-store' });
});

it('a click ends a search that is being typed, and types nothing', async () => {
  openHome();
  stage.press('/', ...'revis');
  await click('○ lesson    Watching');
  expect(front()).toMatchObject({ kind: 'lesson' });
});

it('a paste elsewhere and a drag only get a word', async () => {
  openExercise();
  const before = front();
  stage.session.gesture({ type: 'paste', text: '// hhh' });
  expect(await stage.lastFrame()).toContain('Paste ignored');
  stage.session.gesture({ type: 'drag' });
  expect(await stage.lastFrame()).toContain('hold Shift');
  expect(front()).toBe(before);
});

it('a term of a brief is explained below it', async () => {
  openExercise();
  const text = { ...(front() as ExerciseState).text!, brief: 'Each [[revision]] counts.' };
  const exercise = 'etcd/mvcc-store';
  stage.session.dispatch({ type: 'exercise-read', exercise, text, record: null, canUndo: false });
  await click('Brief');
  expect(await click('revision counts')).toMatch(/Each revision[\s\S]*The number of a change/);
});

it('the invitation opens the guide, and its last line shows the answer', async () => {
  openExercise();
  stage.ports.save();
  stage.ports.verdict(passedRecord);
  expect(await click('Press o to see the real code')).toContain('A guide to the real code');
  stage.press('G');
  expect(await click('Press a to see the answer')).toContain('It keeps a tombstone.');
});
