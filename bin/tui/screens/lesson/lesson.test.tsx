import { afterEach, expect, it } from 'vitest';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

const inLesson: FixtureFacts = {
  progress: { ...begunProgress, place: { screen: 'lesson', id: 'etcd/revisions' } },
};
const folder = import.meta.dirname;

it('a lesson begins with its title and what it is about', async () => {
  app = renderApp(inLesson, small);
  expectGolden(folder, 'top-80x24', await app.lastFrame());
});

it('where there is room, an outline stands beside the text', async () => {
  app = renderApp(inLesson, large);
  app.press('space');
  expectGolden(folder, 'middle-120x40', await app.lastFrame());
});

it('callouts, tables and Chinese keep their columns', async () => {
  app = renderApp(inLesson, large);
  app.press('space', 'space');
  expectGolden(folder, 'wide-characters-120x40', await app.lastFrame());
});

it('what stands under More is folded until m is pressed, and a search finds it', async () => {
  app = renderApp(inLesson, small);
  app.press('G');
  expect(await app.lastFrame()).toContain('▸ Then and now, Sources. Press m to expand.');
  app.press('m');
  expect(await app.lastFrame()).toContain('Older sources say');
  app.press('m');
  expect(await app.lastFrame()).not.toContain('Older sources say');
  app.press('/', ...'older sources', 'enter');
  expect(await app.lastFrame()).toContain('Older sources say');
});

it('a wrong answer says why, and nothing of the other choices', async () => {
  app = renderApp(inLesson, large);
  app.press('tab', '1', 'enter');
  expectGolden(folder, 'wrong-answer-120x40', await app.lastFrame());
});

it('the right answer explains every choice', async () => {
  app = renderApp(inLesson, small);
  app.press('tab', 'j', 'enter');
  expectGolden(folder, 'right-answer-80x24', await app.lastFrame());
});

it('the choice that was wrong keeps its mark when the right one is found, and no other gets one', async () => {
  app = renderApp(inLesson, small);
  app.press('tab', 'enter', 'r', '2');
  const picture = await app.lastFrame();
  expect(picture).toContain('✗ 1. etcd compares');
  expect(picture).toContain('✓ 2. A write');
  expect(picture).toContain('┃   3. It does not');
  expect(picture).toContain('✓ Correct. ✗ marks what you chose earlier.');
});

it('at the end of the lesson Tab leads to the first question that is open', async () => {
  app = renderApp(inLesson, small);
  app.press('G', 'tab');
  expect(await app.lastFrame()).toContain('┃ Question 1 of');
  app.press('2', 'esc', 'G', 'tab');
  expect(await app.lastFrame()).toContain('┃ Question 2 of');
});

it('after the last question Tab goes on with the text', async () => {
  app = renderApp(inLesson, small);
  app.press('tab', 'tab');
  expect(await app.lastFrame()).toContain('Question 2 of 2');
  expect(await app.lastFrame()).toContain('Tab continue');
  app.press('tab');
  expect(await app.lastFrame()).toContain('Build it yourself');
  expect(await app.lastFrame()).toContain('] next');
});

it('from the last question ] goes on, as the last line says', async () => {
  app = renderApp(inLesson, small);
  app.press('G', 'tab', '2', 'tab', 'enter', ']');
  expect(await app.lastFrame()).toContain('MVCC store');
  expect(app.ports.done).toContain('keep place exercise etcd/mvcc-store brief');
});

it('an answer is kept, and can be taken again', async () => {
  app = renderApp(inLesson, small);
  app.press('tab', 'enter', 'r', '2');
  expect(app.ports.done).toContain('keep answer same-value 0');
  expect(app.ports.done).toContain('keep answer same-value 1');
  expect(await app.lastFrame()).toContain('✓ Correct.');
});

it('t explains the terms in view', async () => {
  app = renderApp(inLesson, small);
  app.press('t');
  expectGolden(folder, 'terms-80x24', await app.lastFrame());
  app.press('esc');
  expect(await app.lastFrame()).not.toContain('Terms on screen');
});

it('a search shows how many lines it found, and Esc goes back to where it began', async () => {
  app = renderApp(inLesson, small);
  const before = await app.lastFrame();
  app.press('/', ...'compact');
  expectGolden(folder, 'search-80x24', await app.lastFrame());
  app.press('esc');
  expect(await app.lastFrame()).toBe(before);
});

it('n and N go from match to match, around the end', async () => {
  app = renderApp(inLesson, small);
  app.press('/', ...'guarantees', 'enter');
  expect(await app.lastFrame()).toContain('/guarantees  match 1 of 2');
  app.press('n');
  expect(await app.lastFrame()).toContain('/guarantees  match 2 of 2');
  app.press('n', 'N');
  expect(await app.lastFrame()).toContain('/guarantees  match 2 of 2');
  app.press('g', '/', ...'nowhere-to-be-found', 'enter', 'n');
  expect(await app.lastFrame()).toContain('No matches.');
});

it('a reader hears the sentence of a diagram instead of the drawing', async () => {
  app = renderApp(inLesson, small, true);
  app.press('space');
  expectGolden(folder, 'spoken-80x24', await app.lastFrame());
});

it('the place in the text is kept once the page stands still, and survives another width', async () => {
  app = renderApp(inLesson, small);
  app.press('space', 'space');
  expect(app.ports.done.join()).not.toContain('keep position');
  app.ports.pass();
  expect(app.ports.done.at(-1)).toMatch(/^keep position \d+:\d+$/);
  const [first] = (await app.lastFrame()).split('\n').slice(2);
  app.resize(large);
  expect((await app.lastFrame()).split('\n')[2]).toContain(first!.trim().slice(0, 20));
});

it('at its end a lesson counts as read', async () => {
  app = renderApp({
    progress: { ...begunProgress, place: { screen: 'lesson', id: 'etcd/leases' } },
  });
  app.press('G');
  expect(app.ports.done).toContain('keep read etcd/leases');
});

it.each([small, large])(
  'whether a lesson counts as read does not depend on the size',
  async (size) => {
    const short = { screen: 'lesson', id: 'etcd/leases' } as const;
    app = renderApp(
      { progress: { ...begunProgress, place: short, showsAll: true } },
      { ...size, rows: size.rows * 5 },
    );
    app.press('esc');
    expect(app.ports.done).not.toContain('keep read etcd/leases');
    app.press('enter', ']');
    expect(app.ports.done).toContain('keep read etcd/leases');
  },
);

it('the result of an answer comes into view, and who is right is not asked again', async () => {
  app = renderApp(inLesson, narrow);
  app.press('tab', 'enter');
  expect(await app.lastFrame()).toContain('✗ Not quite.');
  expect(await app.lastFrame()).toContain('r try again');
  app.press('r', '2');
  expect(await app.lastFrame()).toContain('✓ Correct.');
  expect(await app.lastFrame()).not.toContain('r try again');
});

it('a lesson that was read says so', async () => {
  app = renderApp({
    progress: { ...begunProgress, place: { screen: 'lesson', id: 'etcd/leases' } },
  });
  expect(await app.lastFrame()).not.toContain('✓ read');
  app.press('G');
  expect(await app.lastFrame()).toContain('✓ read');
});

it('a lesson without an exercise says so when one is asked for', async () => {
  app = renderApp({
    progress: { ...begunProgress, place: { screen: 'lesson', id: 'etcd/what-etcd-is-for' } },
  });
  app.press('x');
  expect(await app.lastFrame()).toContain('This lesson has no exercise.');
});
