import { expect, it } from 'vitest';
import { widthOf } from '../../text/width.ts';
import { frontScreen } from './app-state.ts';
import { createFixtureCluster } from './fixture/cluster.ts';
import { inExercise, partialProgress } from './fixture/ports.ts';
import { failedRecord, passedRecord } from './fixture/records.ts';
import type { Cell } from './input/gesture.ts';
import type { ExerciseState } from './screens/exercise/exercise-state.ts';
import { large, renderApp, small, type TestApp } from './testing/render-app.tsx';

let app: TestApp;

function openHome(size = small) {
  app = renderApp({ progress: partialProgress, cluster: createFixtureCluster() }, size);
}

function openLesson(size = small) {
  const place = { screen: 'lesson', id: 'etcd/revisions' } as const;
  app = renderApp({ progress: { ...partialProgress, place } }, size);
}

function openExercise(size = small) {
  app = renderApp(inExercise(), size);
  app.ports.saveAndGrade(failedRecord);
}

const front = () => frontScreen(app.session.current());

/** Returns the position of the text's last occurrence in the frame. */
async function find(label: string): Promise<Cell> {
  const frame = await app.lastFrame();
  expect(frame).toContain(label);
  const rows = frame.split('\n');
  const row = rows.findLastIndex((text) => text.includes(label));
  return { row, column: widthOf(rows[row]!.slice(0, rows[row]!.indexOf(label))) };
}

async function click(
  label: string,
  modifiers: { focusesWindow?: true; isDoubleClick?: true } = {},
) {
  app.session.gesture({ type: 'click', at: await find(label), ...modifiers });
  return app.lastFrame();
}

function turnWheel(by: 1 | -1, column = 10) {
  app.session.gesture({ type: 'wheel', at: { column, row: 8 }, by });
  return app.lastFrame();
}

it('clicking a row of the map opens it, and clicking Esc in the footer goes back', async () => {
  openHome();
  await click('Revisions');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'etcd/revisions' });
  await click('Esc back');
  expect(front().kind).toBe('home');
});

it.each([small, large])(
  'clicking a component on the map selects it, at $columns columns',
  async (size) => {
    openHome(size);
    expect(await click(size === small ? 'kube-proxy✓' : 'kube-proxy ✓')).toMatch(/▸ ?kube-proxy/);
  },
);

it('each arrow in the footer is a separate click target, even on a double click', async () => {
  openHome();
  expect(await click('↑')).toMatch(/▸ . exercise +MVCC store/);
  expect(await click('↓', { isDoubleClick: true })).toMatch(/▸ . lesson +Watching/);
});

it('a click that focuses the window selects a row without opening it', async () => {
  openHome();
  expect(await click('Revisions', { focusesWindow: true })).toMatch(/▸ . lesson +Revisions/);
});

it("neither a focusing click nor a double click's second half reveals a hint", async () => {
  openExercise();
  expect(await click('h hint', { focusesWindow: true })).not.toContain('Hints for');
  await click('h hint');
  await click('h next hint', { isDoubleClick: true });
  expect(front()).toMatchObject({ overlay: { kind: 'hints', revealed: 1 } });
});

it('clicking a tab selects it, and clicking a failure collapses it', async () => {
  openExercise();
  app.press('tab');
  expect(await click('Brief')).toContain('[Brief]');
  expect(await click('Verdict')).toContain('[Verdict]');
  expect(await click('▾ ✗')).not.toContain('expected');
});

it('ignores clicks while a confirmation is open', async () => {
  openExercise();
  app.press('tab', 'R');
  expect(await click('▾ ✗')).toContain('expected');
  expect(front()).toMatchObject({ reset: { isAccepted: false } });
});

it('a click selects a saved version, and the wheel moves the list or the diff', async () => {
  openExercise();
  app.press('v');
  expect(await click('abc0002')).toContain('What restoring abc0002 would change');
  expect(await turnWheel(1)).toContain('What restoring abc0005 would change');
  app.session.gesture({ type: 'wheel', at: await find('line 2 of'), by: 1 });
  expect(await app.lastFrame()).toMatch(/abc0005 would change ─+ ▲ 3 lines above/);
  await click('Enter restore');
  expect(await click('abc0004')).toContain('What restoring abc0005 would change');
});

it('the wheel scrolls the pane under the pointer by three lines', async () => {
  openExercise({ columns: 120, rows: 16 });
  await turnWheel(1, 10);
  expect(await app.lastFrame()).toMatch(/Brief ─+ ▲ 3 lines above/);
  app.press('tab', 'g', 'tab');
  expect(await turnWheel(1, 100)).toMatch(/Verdict.*▲ 3 lines above/);
});

it('the wheel scrolls the help, and shows no message at the top', async () => {
  openHome();
  app.press('?');
  expect(await turnWheel(-1)).not.toContain('already at the top');
  expect(await turnWheel(1)).toContain('▲ 3 lines above');
});

it('clicking a choice answers the question, and scrolling it out of view deselects it', async () => {
  openLesson();
  app.press('tab', 'esc');
  expect(await click('A write is an event', { focusesWindow: true })).not.toContain('✓ Correct.');
  expect(await click('A write is an event')).toContain('✓ Correct.');
  for (let notch = 0; notch < 10; notch++) await turnWheel(-1);
  expect(front()).toMatchObject({ quiz: { focused: null } });
});

it('clicking a term shows its definition until the next click', async () => {
  openLesson();
  expect(await click('revision: one counter')).toContain('The number of a change.');
  expect(await click('The problem')).not.toContain('The number of a change.');
});

it('clicks open a simulation and apply a choice', async () => {
  openLesson(large);
  app.press('/', ...'press p', 'enter');
  await click('▶ Simulation');
  expect(await click('put a')).toContain('You put a.');
});

it('clicking a row of the cluster screen selects it, even in an unfocused pane', async () => {
  openHome(large);
  app.press('K');
  await app.lastFrame();
  await click('node-2');
  expect(await app.lastFrame()).toMatch(/▸ .*node-2/);
});

it('pastes into an open text field as one line, and clicking a result opens it', async () => {
  openHome();
  app.press('f');
  app.session.gesture({ type: 'paste', text: ' revision\n' });
  expect(front()).toMatchObject({ kind: 'find', query: 'revision' });
  await click('MVCC store');
  expect(front()).toMatchObject({ kind: 'exercise', id: 'etcd/mvcc-store' });
});

it('a click ends search input without typing anything', async () => {
  openHome();
  app.press('/', ...'revis');
  await click('○ lesson    Watching');
  expect(front()).toMatchObject({ kind: 'lesson' });
});

it('a paste outside a text field, or a drag, only shows a message', async () => {
  openExercise();
  const before = front();
  app.session.gesture({ type: 'paste', text: '// hhh' });
  expect(await app.lastFrame()).toContain('Paste ignored');
  app.session.gesture({ type: 'drag' });
  expect(await app.lastFrame()).toContain('hold Shift');
  expect(front()).toBe(before);
});

it('clicking a term in a brief shows its definition below', async () => {
  openExercise();
  const text = { ...(front() as ExerciseState).text!, brief: 'Each [[revision]] counts.' };
  const exercise = 'etcd/mvcc-store';
  app.session.dispatch({ type: 'exercise-read', exercise, text, record: null, canUndo: false });
  await click('Brief');
  expect(await click('revision counts')).toMatch(/Each revision[\s\S]*The number of a change/);
});

it('clicking the prompts opens the guide and then reveals its answer', async () => {
  openExercise();
  app.ports.saveAndGrade(passedRecord);
  expect(await click('Press o for a guide')).toContain('A guide to the real code');
  app.press('G');
  expect(await click('Press a to see the answer')).toContain('It keeps a tombstone.');
});
