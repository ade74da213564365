import { afterEach, expect, it } from 'vitest';
import { begunProgress } from './fixture/ports.ts';
import { expectGolden } from './testing/golden.ts';
import { large, renderApp, small, type TestApp } from './testing/render-app.tsx';

let stage: TestApp;
afterEach(() => stage.unmount());

const folder = import.meta.dirname;

it('the first start offers to create the workspace', async () => {
  stage = renderApp({ hasWorkspace: false }, small);
  expectGolden(`${folder}/screens/first-run`, 'first-80x24', await stage.lastFrame());
  stage.press('enter');
  expect(stage.ports.done[0]).toBe('create');
  expect(await stage.lastFrame()).toContain('Your code is in /home/ada/my-cluster.');
});

it('the first start looks good in a large terminal too', async () => {
  stage = renderApp({ hasWorkspace: false }, large);
  expectGolden(`${folder}/screens/first-run`, 'first-120x40', await stage.lastFrame());
});

it('? shows the keys of the screen below, and why one does not work now', async () => {
  stage = renderApp({ progress: begunProgress }, large);
  stage.press('j', 'enter', 'x', '?');
  expectGolden(`${folder}/screens/help`, 'exercise-120x40', await stage.lastFrame());
  stage.press('?');
  expect(await stage.lastFrame()).not.toContain('Keys');
});

it('the help scrolls in a small terminal', async () => {
  stage = renderApp({ progress: begunProgress }, small);
  stage.press('?', 'G');
  expectGolden(`${folder}/screens/help`, 'end-80x24', await stage.lastFrame());
});

it('a terminal that is too small says so, and only q works', async () => {
  stage = renderApp({ progress: begunProgress }, { columns: 40, rows: 10 });
  expectGolden(`${folder}/screens/too-small`, '40x10', await stage.lastFrame());
  stage.press('enter');
  expect(await stage.lastFrame()).toContain('Resize it to');
  stage.press('q');
  expect(stage.quitCount()).toBe(1);
});

it('no picture is taller than the terminal without its last row, nor wider', async () => {
  stage = renderApp({ progress: begunProgress }, large);
  const sizes = [
    small,
    large,
    { columns: 60, rows: 16 },
    { columns: 111, rows: 30 },
    { columns: 200, rows: 70 },
  ];
  for (const keys of [['g'], ['j', 'j', 'j', 'enter'], ['x'], ['h'], ['esc', '?']])
    for (const size of sizes) {
      if (size === sizes[0]) stage.press(...keys);
      stage.resize(size);
      const lines = (await stage.lastFrame()).split('\n');
      expect(lines).toHaveLength(size.rows - 1);
      for (const line of lines) expect(line.length).toBeLessThanOrEqual(size.columns);
    }
});

it('keys arrive from the terminal, several at once too', async () => {
  stage = renderApp({ progress: begunProgress }, small);
  stage.type('g');
  stage.type('jj');
  expect(await stage.lastFrame()).toContain('▸ ● lesson    Revisions');
  stage.type('\u001b[A');
  expect(await stage.lastFrame()).toContain('▸ ● lesson    The whole picture');
  stage.type('\r');
  expect(await stage.lastFrame()).toContain('› The whole picture');
});

it('a key that does nothing says so, once', async () => {
  stage = renderApp({ progress: begunProgress }, small);
  stage.press('Z');
  expect(await stage.lastFrame()).toContain('Z does nothing here. Press ? for help.');
  const told = stage.frameCount();
  stage.press('Z');
  expect(stage.frameCount()).toBe(told);
});

it('time that passes draws nothing', async () => {
  stage = renderApp({ progress: begunProgress }, small);
  const before = stage.frameCount();
  stage.ports.pass();
  expect(stage.frameCount()).toBe(before);
});
