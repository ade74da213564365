import { expect, it } from 'vitest';
import { courseRoot } from '../../../../grader/index.ts';
import {
  markSkipped,
  type Progress,
  readCourseOutline,
  setPlace,
} from '../../../../learner/index.ts';
import { LearnerContext } from '../../../../presenter/index.ts';
import { createContentPort } from '../../../commands/launch/content-port.ts';
import { frontScreen } from '../../app-state.ts';
import { createPassedProgress } from '../../fixture/passed-progress.ts';
import { renderApp, type TestApp } from '../../testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();

const fit = 'scheduler/node-resources-fit';
const pastWarmUp = createPassedProgress(['start/warm-up'], fit);
const atLesson = setPlace(pastWarmUp, { screen: 'lesson', id: 'course/the-whole' });
const atExercise = markSkipped(
  pastWarmUp,
  ['lesson course/the-whole', 'lesson scheduler/resources'],
  1,
);

async function launch(progress: Progress): Promise<TestApp> {
  const app = renderApp({ outline: course.outline, progress, real: { content } });
  await app.lastFrame();
  return app;
}

const steps = [
  { kind: 'lesson', progress: atLesson, row: /lesson +Cluster architecture.* skipped/ },
  { kind: 'exercise', progress: atExercise, row: /exercise .* skipped/ },
];

it.each(steps)("holding ] down doesn't skip the $kind", async ({ kind, progress }) => {
  const app = await launch(progress);
  await app.pressSlowly(']', ']', ']');
  expect(await app.lastFrame()).toMatch(/Skip “.*”\?.*y yes/s);
  await app.pressSlowly('n');
  expect(frontScreen(app.session.current()).kind).toBe(kind);
  expect(app.ports.progress.read().skipped).toEqual(progress.skipped);
});

it.each(steps)('y skips the $kind, and the map marks it', async ({ progress, row }) => {
  const app = await launch(progress);
  await app.pressSlowly(']', 'y');
  expect(app.session.current().screens.map(({ kind }) => kind)).not.toContain('skip');
  const map = await launch(setPlace(app.ports.progress.read(), { screen: 'home', id: null }));
  expect(await map.lastFrame()).toMatch(row);
});

it('leaves a lesson that was read to its end without asking', async () => {
  const app = await launch(atLesson);
  await app.pressSlowly('G', ']');
  expect(frontScreen(app.session.current())).toMatchObject({ id: 'scheduler/resources' });
});
