import { afterEach, expect, it } from 'vitest';
import {
  markLessonRead,
  noProgress,
  type Progress,
  recordGrading,
} from '../../../../learner/progress/progress-state.ts';
import { fixtureOutline, fullOutline } from '../../fixture/outline.ts';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import { itemsOf } from '../../session/world.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

const begun: FixtureFacts = { progress: begunProgress };
const folder = import.meta.dirname;

it('home shows the cluster, everything there is to do, and what is selected', async () => {
  app = renderApp(begun, large);
  expectGolden(folder, 'begun-120x40', await app.lastFrame());
});

it('in a small terminal the map is three lines', async () => {
  app = renderApp(begun, small);
  expectGolden(folder, 'begun-80x24', await app.lastFrame());
});

it('in a narrow terminal the map counts instead of drawing lamps', async () => {
  app = renderApp(begun, narrow);
  expectGolden(folder, 'begun-60x20', await app.lastFrame());
});

it('where only ASCII is known, lines, lamps and signs are drawn with it', async () => {
  app = renderApp(begun, large, false, { LANG: 'C' });
  expectGolden(folder, 'ascii-120x40', await app.lastFrame());
});

it.each([
  ['80x24', small],
  ['120x40', large],
])(
  'the maps have room for every exercise that is planned, and for the official tests, at %s',
  async (name, size) => {
    const passed = ['controllers/part-a', 'addons/part-a', 'addons/part-b', 'proxy/part-c'];
    const progress = passed.reduce(
      (before, exercise) =>
        recordGrading(before, { exercise, status: 'passed', points: 100, maxPoints: 100 }, 0),
      { ...noProgress, showsAll: true } as Progress,
    );
    const score = { passed: 371, all: 410 };
    app = renderApp({ outline: fullOutline, progress, score }, size);
    app.press('right', 'right', 'right');
    expectGolden(folder, `full-${name}`, await app.lastFrame());
  },
);

it('in a tall terminal the map stands above the list', async () => {
  app = renderApp(begun, { columns: 90, rows: 50 });
  expectGolden(folder, 'begun-90x50', await app.lastFrame());
});

it('before the first step every part of the cluster is a dotted outline', async () => {
  app = renderApp({}, large);
  app.press('esc');
  expectGolden(folder, 'new-120x40', await app.lastFrame());
});

it('without anything left on the core path, only the rest has a time', async () => {
  const progress = itemsOf(fixtureOutline)
    .filter(({ heart }) => heart)
    .reduce(
      (before, { kind, id }) =>
        kind === 'lesson'
          ? markLessonRead(before, id, 0)
          : recordGrading(before, { exercise: id, status: 'passed', points: 1, maxPoints: 1 }, 0),
      noProgress,
    );
  app = renderApp({ progress }, small);
  expect(await app.lastFrame()).toMatch(/full course .* 5 of 24 built {2}about \d+ h left/);
  // Through the last scene and the end of the core path.
  app.press('c', 'enter', 'enter');
  expect(await app.lastFrame()).toContain('What etcd is for');
});

it('a search selects the first match while it is typed', async () => {
  app = renderApp(begun, small);
  app.press('/', ...'patch');
  expectGolden(folder, 'search-80x24', await app.lastFrame());
});

it('a screen reader hears sentences instead of a drawing', async () => {
  app = renderApp(begun, large, true);
  expectGolden(folder, 'spoken', await app.lastFrame());
});

it('the selection stays in sight while the terminal changes its size', async () => {
  app = renderApp(begun, large);
  app.press('a', 'G');
  app.resize(small);
  expect(await app.lastFrame()).toContain('▸   ○ goal      The ferry');
  app.resize({ columns: 61, rows: 17 });
  expect(await app.lastFrame()).toContain('▸   ○ goal      The ferry');
});

it('arrows left and right go from part to part', async () => {
  app = renderApp(begun, large);
  app.press('a', 'g', 'right', 'right', 'right');
  expect(await app.lastFrame()).toContain('▸   ○ lesson    The only door');
  app.press('left');
  expect(await app.lastFrame()).toContain('▸   ● lesson    What etcd is for');
});

it('what is new stays in sight', async () => {
  app = renderApp({ ...begun, added: ['etcd/lease.ts', 'etcd/watch.ts'] }, small);
  const news = 'New in the course: 2 exercises, starting with etcd/lease.ts.';
  expect(await app.lastFrame()).toContain(news);
  app.press('j', 'enter', 'esc');
  expect(await app.lastFrame()).toContain(news);
});

it('n without a search says how to start one', async () => {
  app = renderApp(begun, small);
  app.press('n');
  expect(await app.lastFrame()).toContain('No search yet. Press / to start one.');
});
