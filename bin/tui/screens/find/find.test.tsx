import { expect, it } from 'vitest';
import { partialProgress } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { renderApp, sizes, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

const folder = import.meta.dirname;
const openFind = (size = small, screenReader = false) => {
  app = renderApp({ progress: partialProgress }, size, screenReader);
  app.press('f');
};

it.each(sizes)('shows results with their context at %s', async (name, size) => {
  openFind(size);
  app.press(...'revision', 'down', 'down');
  expectGolden(folder, `revision-${name}`, await app.lastFrame());
});

it('shows instructions while the query is empty', async () => {
  openFind();
  expectGolden(folder, 'empty-80x24', await app.lastFrame());
});

it.each([
  ['\u007f\u007f\u007f', 'watch revis'],
  [' \u0017', 'watch '],
  ['\u0017\u0017lease', 'lease'],
])('edits the query when %j arrives in one read', async (bytes, query) => {
  openFind();
  app.press(...'watch', 'space', ...'revision');
  app.type(bytes);
  await app.lastFrame();
  expect(app.session.current().screens.at(-1)).toMatchObject({ query });
});

it('says so when there are no results', async () => {
  openFind();
  app.press(...'kubectl apply');
  expect(await app.lastFrame()).toContain('No results for “kubectl apply”.');
});

it('Enter opens the lesson at the match, and Esc returns to the results', async () => {
  openFind();
  app.press(...'tombstone', 'down', 'enter');
  expectGolden(folder, 'opened-80x24', await app.lastFrame());
  app.press('esc');
  expect(await app.lastFrame()).toContain('› tombstone');
  app.press('esc');
  expect(await app.lastFrame()).toContain('MVCC store');
});

it('says what it searched for after a typo, and opens the lesson at that word', async () => {
  openFind();
  app.press(...'tombstoen zq');
  expect(await app.lastFrame()).toContain(
    'Searched for “tombstone zq” instead. Nothing matches every word.',
  );
  app.press('down', 'enter');
  expectGolden(folder, 'opened-80x24', await app.lastFrame());
});

it('treats shortcut keys as text, and Ctrl+U clears the query', async () => {
  openFind();
  app.press('q', '?', 'j');
  expect(await app.lastFrame()).toContain('› q?j');
  app.press('ctrl+u');
  expect(await app.lastFrame()).toContain('Type a few words');
  app.press('enter');
  expect(await app.lastFrame()).toContain('Type something to search for first.');
});

it('uses words instead of symbols for screen readers', async () => {
  openFind(small, true);
  app.press(...'revision');
  expectGolden(folder, 'spoken-80x24', await app.lastFrame());
});
