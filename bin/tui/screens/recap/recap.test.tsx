import { describe, expect, it } from 'vitest';
import { courseRoot } from '../../../../grader/index.ts';
import { readCourseOutline } from '../../../../learner/outline/course-outline.ts';
import { recordGrading } from '../../../../learner/progress/exercise-progress.ts';
import { noProgress, type Progress } from '../../../../learner/progress/progress-state.ts';
import { listRecapQuestions } from '../../../../presenter/index.ts';
import { getCourseLessons } from '../../../../test/support/course-lessons.ts';
import { createInitialState, frontScreen } from '../../app-state.ts';
import { partialProgress } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { narrow, renderApp, type TestApp } from '../../testing/render-app.tsx';

const { outline } = await readCourseOutline(courseRoot);
const now = Date.UTC(2026, 5, 1);
const progress = { ...partialProgress, place: { screen: 'exercise', id: 'etcd/watch' } } as const;
const recapLessons = getCourseLessons();
const front = (app: TestApp) => frontScreen(app.session.current());

it('recaps after a long break, and one key opens the step that it names', async () => {
  const app = renderApp({ progress, now });
  expectGolden(import.meta.dirname, 'recap-80x24', await app.lastFrame());
  app.press(']');
  expect(front(app)).toMatchObject({ kind: 'lesson', id: 'etcd/watching' });
});

it('asks two questions, saves the answers, and then continues', async () => {
  const app = renderApp({ outline, progress, now, recapLessons });
  expect(await app.lastFrame()).toContain('two questions');
  expect(await app.pressSlowly('enter')).toContain('Question 1 of 2');
  expect(await app.pressSlowly('down', 'enter', 'enter')).toContain('Question 2 of 2');
  app.press('1', 'enter');
  expect(app.ports.calls.filter((call) => call.startsWith('save review'))).toEqual([
    expect.stringMatching(/ 1$/),
    expect.stringMatching(/ 0$/),
  ]);
  expect(front(app)).toMatchObject({ kind: 'lesson', id: 'course/the-whole' });
});

it('Tab moves between the questions, as it does in a lesson', async () => {
  const app = renderApp({ outline, progress, now, recapLessons });
  expect(await app.pressSlowly('tab')).toContain('Question 1 of 2');
  expect(await app.pressSlowly('tab')).toContain('Question 2 of 2');
  app.press('tab');
  expect(front(app).kind).toBe('lesson');
});

it('offers no questions if none is due', async () => {
  const app = renderApp({ progress, now });
  expect(await app.lastFrame()).not.toContain('Warm up');
  app.press('enter');
  expect(front(app).kind).toBe('lesson');
});

it('keeps the saved place if the learner quits at the recap', () => {
  const app = renderApp({ progress, now });
  app.session.close();
  expect(app.ports.progress.read().place).toEqual(progress.place);
});

it('goes straight to an exercise that was asked for', () => {
  const { context } = renderApp({ progress, now }).session.current();
  const { state } = createInitialState({ ...context, firstExercise: 'etcd/mvcc-store' }, true);
  expect(frontScreen(state)).toMatchObject({ kind: 'exercise', id: 'etcd/mvcc-store' });
});

describe('a few days after a pass', () => {
  const day = 24 * 60 * 60 * 1000;
  const passed = (exercise: string): Progress => ({
    ...recordGrading(
      noProgress,
      { exercise, status: 'passed', points: 1, maxPoints: 1 },
      now - 3 * day,
    ),
    place: { screen: 'lesson', id: 'etcd/revisions' },
  });
  const options = {
    outline,
    now,
    recapLessons,
    progress: passed('controllers/informer-workqueue'),
  };

  it('asks which bug it is, explains the answer, and continues to the saved place', async () => {
    const app = renderApp(options);
    expectGolden(import.meta.dirname, 'bug-80x24', await app.lastFrame());
    expectGolden(import.meta.dirname, 'bug-answered-80x24', await app.pressSlowly('1'));
    expect(app.ports.calls).toContain('save review bug-after-relist 0');
    app.press('enter');
    expect(front(app)).toMatchObject({ kind: 'lesson', id: 'etcd/revisions' });
  });

  it('one key leaves the question unanswered, and the next launch opens without it', () => {
    const app = renderApp(options);
    app.press(']');
    expect(front(app)).toMatchObject({ kind: 'lesson', id: 'etcd/revisions' });
    expect(front(renderApp({ ...options, progress: app.ports.progress.read() })).kind).toBe(
      'lesson',
    );
  });

  it('scrolls back to the start of a question that is too long for the terminal', async () => {
    const app = renderApp(options, narrow);
    expect(await app.pressSlowly('down', 'down')).not.toContain('Which bug is this?');
    expect(await app.pressSlowly(...Array(12).fill('up'))).toContain('Which bug is this?');
  });

  it('replaces the question when its lesson is read in another language', async () => {
    const app = renderApp(options);
    const lesson = getCourseLessons('zh-CN').find(
      ({ id }) => id === 'controllers/informers-and-queues',
    )!;
    app.session.dispatch({ type: 'lesson-read', lesson });
    expect(await app.pressSlowly('1')).toContain(lesson.title);
  });

  it.each(['en', 'zh-CN'])('every bug question in %s fits into 80x24', async (language) => {
    const bugs = listRecapQuestions(getCourseLessons(language), outline).filter(({ bug }) => bug);
    expect(bugs.length).toBeGreaterThan(0);
    for (const question of bugs) {
      const lesson = recapLessons.find(({ id }) => id === question.lesson)!;
      const blocks = [{ type: 'quiz', questions: [], bugQuestions: [question] }] as const;
      const progress = passed(question.bug!.exercise);
      const frame = await renderApp({
        ...options,
        progress,
        recapLessons: [{ ...lesson, blocks }],
      }).lastFrame();
      expect(frame, question.id).toContain('Next: ');
      for (const line of question.bug!.output.split('\n')) expect(frame).toContain(line);
    }
  });
});
