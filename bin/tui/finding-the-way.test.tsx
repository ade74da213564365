import { afterEach, expect, it } from 'vitest';
import { parseGlossary } from '../../content/glossary.ts';
import { readBlocks } from '../../content/markdown/read-blocks.ts';
import { nextFromPlace } from '../../learner/outline/active-path.ts';
import { titleOf } from '../../learner/outline/outline.ts';
import { markLessonRead, noProgress, setPlace } from '../../learner/progress/progress-state.ts';
import { frontScreen } from './app-state.ts';
import { fixtureContent } from './fixture/course.ts';
import { fixtureOutline } from './fixture/outline.ts';
import { begunProgress } from './fixture/ports.ts';
import { passedRecord } from './fixture/records.ts';
import { nextItem } from './session/screen-context.ts';
import { renderApp, type TestApp } from './testing/render-app.tsx';

let stage: TestApp;
afterEach(() => stage.unmount());

const inLesson = (progress = noProgress) => ({
  progress: setPlace(progress, { screen: 'lesson', id: 'etcd/revisions' }),
});
const front = () => frontScreen(stage.session.current()).kind;
const answers = () => stage.ports.done.filter((deed) => deed.startsWith('keep answer'));

it('the words of f do not hide what is next in a lesson', async () => {
  stage = renderApp({ progress: begunProgress });
  stage.press('f', ...'tombstone', 'enter', 'G');
  expect(await stage.lastFrame()).toMatch(/Next: MVCC store \(press \]\) +\/tombstone/);
});

it('a search in the brief does not hide what is next after a pass', async () => {
  stage = renderApp({
    progress: setPlace(noProgress, { screen: 'exercise', id: 'etcd/mvcc-store' }),
  });
  stage.press('/', ...'key', 'enter');
  stage.ports.save();
  stage.ports.verdict(passedRecord);
  expect(await stage.lastFrame()).not.toContain('/key');
});

it('after a long walk with x and ], one Esc leads to the map', () => {
  stage = renderApp(inLesson());
  stage.press('x', ']', 'x', ']', 'x', ']', 'esc');
  expect(front()).toBe('home');
});

it('after many searches, three times Esc lead to the map', () => {
  stage = renderApp({ progress: begunProgress });
  for (const words of ['Leases', 'Taints', 'Phases', 'Names', 'tombstone'])
    stage.press('f', ...words, 'enter');
  expect(front()).toBe('lesson');
  stage.press('esc', 'esc', 'esc');
  expect(front()).toBe('home');
});

it('a digit answers a question, and one that is no choice does not', async () => {
  stage = renderApp(inLesson());
  stage.press('tab', '6');
  expect(await stage.lastFrame()).toMatch(/Choose a number from 1 to \d\./);
  expect(answers()).toEqual([]);
  stage.press('2');
  expect(answers()).toEqual([expect.stringMatching(/ 1$/)]);
});

it('a digit answers the question in view from the text, and none that is out of view', () => {
  stage = renderApp(inLesson());
  stage.press('2');
  expect(answers()).toEqual([]);
  stage.press('tab', 'esc', '2');
  expect(answers()).toEqual([expect.stringMatching(/ 1$/)]);
});

it.each([
  ['only looked at again', begunProgress],
  ['just read, whose exercise has passed', { ...begunProgress, lessons: {} }],
  ['just read', markLessonRead(noProgress, 'etcd/watching', 0)],
])('the farewell names the same Next as the end of a lesson that was %s', async (_, before) => {
  stage = renderApp(inLesson(before));
  stage.press('G');
  const next = nextFromPlace(fixtureOutline, stage.ports.progress.read())!;
  expect(await stage.lastFrame()).toContain(`Next: ${titleOf(next)} (press ])`);
});

it('behind what was just finished, ] skips what is done, as c and the next start do', () => {
  stage = renderApp(inLesson({ ...begunProgress, lessons: {} }));
  stage.press('G');
  const { kind, id } = nextItem(fixtureOutline, stage.ports.progress.read())!;
  stage.press(']');
  expect(frontScreen(stage.session.current())).toMatchObject({ kind, id });
});

it.each(['enter', 'space'])(
  'the choices of a simulation give way to what %s led to',
  async (key) => {
    stage = renderApp(inLesson());
    for (const each of ['p', 'enter']) {
      stage.press(each);
      await stage.lastFrame();
    }
    expect(await stage.lastFrame()).toContain('Enter apply');
    stage.press(key);
    expect(await stage.lastFrame()).toContain('Enter choices');
  },
);

it('p plays a simulation that stands under a folded More', async () => {
  const content = fixtureContent(fixtureOutline);
  const lesson = await content.lesson('etcd/revisions');
  const others = lesson.blocks.filter(({ type }) => type !== 'simulation');
  const blocks = [
    ...others,
    ...readBlocks('## More\n', parseGlossary('a: An a.', ''), ''),
    ...lesson.blocks.filter((block) => !others.includes(block)),
  ];
  stage = renderApp({
    ...inLesson(),
    real: { content: { ...content, lesson: () => ({ ...lesson, blocks }) } },
  });
  stage.press('p');
  expect(front()).toBe('simulation');
});
