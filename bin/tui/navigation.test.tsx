import { expect, it } from 'vitest';
import { parseGlossary } from '../../content/glossary.ts';
import { readBlocks } from '../../content/markdown/read-blocks.ts';
import { nextStep } from '../../learner/index.ts';
import { markLessonRead, noProgress, setPlace } from '../../learner/progress/progress-state.ts';
import { getNextTitle } from '../commands/launch/exit-summary.ts';
import { frontScreen } from './app-state.ts';
import { createFixtureContent } from './fixture/course.ts';
import { fixtureOutline } from './fixture/outline.ts';
import { partialProgress } from './fixture/ports.ts';
import { passedRecord } from './fixture/records.ts';
import { renderApp, type TestApp } from './testing/render-app.tsx';

let app: TestApp;

const inLesson = (progress = noProgress) => ({
  progress: setPlace(progress, { screen: 'lesson', id: 'etcd/revisions' }),
});
const front = () => frontScreen(app.session.current()).kind;
const savedAnswers = () => app.ports.calls.filter((action) => action.startsWith('save answer'));

it("a query from f doesn't hide a lesson's Next line", async () => {
  app = renderApp({ progress: partialProgress });
  app.press('f', ...'tombstone', 'enter', 'G');
  expect(await app.lastFrame()).toMatch(/Next: Watching \(press \]\) +\/tombstone/);
});

it("a search in the brief doesn't hide the Next line after a pass", async () => {
  app = renderApp({
    progress: setPlace(noProgress, { screen: 'exercise', id: 'etcd/mvcc-store' }),
  });
  app.press('/', ...'key', 'enter');
  app.ports.saveAndGrade(passedRecord);
  expect(await app.lastFrame()).not.toContain('/key');
});

it('one Esc returns to the map after many steps with x and ]', () => {
  app = renderApp(inLesson());
  app.press('x', ']', 'y', 'x', ']', 'y', 'x', ']', 'y', 'esc');
  expect(front()).toBe('home');
});

it('three presses of Esc return to the map after many searches', () => {
  app = renderApp({ progress: partialProgress });
  for (const query of ['Leases', 'Taints', 'Phases', 'Names', 'tombstone'])
    app.press('f', ...query, 'enter');
  expect(front()).toBe('lesson');
  app.press('esc', 'esc', 'esc');
  expect(front()).toBe('home');
});

it("a digit answers a question only if it's one of the choices", async () => {
  app = renderApp(inLesson());
  app.press('tab', '6');
  expect(await app.lastFrame()).toMatch(/Choose a number from 1 to \d\./);
  expect(savedAnswers()).toEqual([]);
  app.press('2');
  expect(savedAnswers()).toEqual([expect.stringMatching(/ 1$/)]);
});

it("while reading, a digit answers a question only if it's in view", () => {
  app = renderApp(inLesson());
  app.press('2');
  expect(savedAnswers()).toEqual([]);
  app.press('tab', 'esc', '2');
  expect(savedAnswers()).toEqual([expect.stringMatching(/ 1$/)]);
});

it('a lesson that was only revisited leads to the next step, like the exit message', async () => {
  app = renderApp({ progress: partialProgress });
  app.press('f', ...'tombstone', 'enter', 'G');
  expect(await app.lastFrame()).toContain('Next: Watching (press ])');
  expect(getNextTitle(fixtureOutline, app.ports.progress.read())).toBe('Watching');
});

it.each([
  ['just read, whose exercise has passed', { ...partialProgress, lessons: {} }],
  ['just read', markLessonRead(noProgress, 'etcd/watching', 0)],
])(
  'the exit message names the same next item as the end of a lesson that was %s',
  async (_, before) => {
    app = renderApp(inLesson(before));
    app.press('G');
    const next = getNextTitle(fixtureOutline, app.ports.progress.read());
    expect(await app.lastFrame()).toContain(`Next: ${next} (press ])`);
  },
);

it("after finishing an item, ] skips what's already done, as c and the next launch do", () => {
  app = renderApp(inLesson({ ...partialProgress, lessons: {} }));
  app.press('G');
  const { kind, id } = nextStep(fixtureOutline, app.ports.progress.read())!;
  app.press(']');
  expect(frontScreen(app.session.current())).toMatchObject({ kind, id });
});

it.each(['enter', 'space'])("%s closes a simulation's choices to show the result", async (key) => {
  app = renderApp(inLesson());
  for (const each of ['p', 'enter']) {
    app.press(each);
    await app.lastFrame();
  }
  expect(await app.lastFrame()).toContain('Enter apply');
  app.press(key);
  expect(await app.lastFrame()).toContain('Enter choices');
});

it('p plays a simulation inside a collapsed More section', async () => {
  const content = createFixtureContent(fixtureOutline);
  const lesson = await content.lesson('etcd/revisions');
  const others = lesson.blocks.filter(({ type }) => type !== 'simulation');
  const blocks = [
    ...others,
    ...readBlocks('## More\n', parseGlossary('a: An a.', ''), ''),
    ...lesson.blocks.filter((block) => !others.includes(block)),
  ];
  app = renderApp({
    ...inLesson(),
    real: { content: { ...content, lesson: () => ({ ...lesson, blocks }) } },
  });
  app.press('p');
  expect(front()).toBe('simulation');
});
