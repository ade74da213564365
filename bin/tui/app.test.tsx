import { expect, it } from 'vitest';
import { partialProgress } from './fixture/ports.ts';
import { expectGolden } from './testing/golden.ts';
import { large, renderApp, small } from './testing/render-app.tsx';

const folder = import.meta.dirname;

it('the first run offers to create the workspace', async () => {
  const app = renderApp({ hasWorkspace: false }, small);
  expectGolden(`${folder}/screens/first-run`, 'first-80x24', await app.lastFrame());
  app.press('enter');
  expect(app.ports.calls[0]).toBe('create');
  expect(await app.lastFrame()).toContain('Your code is in /home/ada/my-cluster.');
});

it('renders the first-run screen in a large terminal', async () => {
  const app = renderApp({ hasWorkspace: false }, large);
  expectGolden(`${folder}/screens/first-run`, 'first-120x40', await app.lastFrame());
});

it("? shows the current screen's keys, and which are disabled", async () => {
  const app = renderApp({ progress: partialProgress }, large);
  app.press('j', 'enter', 'x', '?');
  expectGolden(`${folder}/screens/help`, 'exercise-120x40', await app.lastFrame());
  app.press('?');
  expect(await app.lastFrame()).not.toContain('Keys');
});

it('the help scrolls in a small terminal', async () => {
  const app = renderApp({ progress: partialProgress }, small);
  app.press('?', 'G');
  expectGolden(`${folder}/screens/help`, 'end-80x24', await app.lastFrame());
});

it('shows a notice in a terminal that is too small, where only q works', async () => {
  const app = renderApp({ progress: partialProgress }, { columns: 40, rows: 10 });
  expectGolden(`${folder}/screens/too-small`, '40x10', await app.lastFrame());
  app.press('enter');
  expect(await app.lastFrame()).toContain('Resize it to');
  app.press('q');
  expect(app.quitCount()).toBe(1);
});

it('every frame fits the terminal and leaves its last row empty', async () => {
  const app = renderApp({ progress: partialProgress }, large);
  const sizes = [
    small,
    large,
    { columns: 60, rows: 16 },
    { columns: 111, rows: 30 },
    { columns: 200, rows: 70 },
  ];
  for (const keys of [['g'], ['j', 'j', 'j', 'enter'], ['x'], ['h'], ['esc', '?']]) {
    for (const size of sizes) {
      if (size === sizes[0]) app.press(...keys);
      app.resize(size);
      const lines = (await app.lastFrame()).split('\n');
      expect(lines).toHaveLength(size.rows - 1);
      for (const line of lines) expect(line.length).toBeLessThanOrEqual(size.columns);
    }
  }
});

it('handles keys from the terminal, including several in one chunk', async () => {
  const app = renderApp({ progress: partialProgress }, small);
  app.type('g');
  app.type('jj');
  expect(await app.lastFrame()).toContain('▸ ● lesson    Revisions');
  app.type('\u001b[A');
  expect(await app.lastFrame()).toContain('▸ ● lesson    The whole picture');
  app.type('\r');
  expect(await app.lastFrame()).toContain('› The whole picture');
});

it("reports an unbound key, and doesn't redraw when it's repeated", async () => {
  const app = renderApp({ progress: partialProgress }, small);
  app.press('Z');
  expect(await app.lastFrame()).toContain('Z does nothing here. Press ? for help.');
  const framesBefore = app.frameCount();
  app.press('Z');
  expect(app.frameCount()).toBe(framesBefore);
});

it("doesn't redraw when only time passes", async () => {
  const app = renderApp({ progress: partialProgress }, small);
  const before = app.frameCount();
  app.ports.runTimers();
  expect(app.frameCount()).toBe(before);
});
