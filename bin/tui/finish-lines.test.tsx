import { describe, expect, it } from 'vitest';
import { courseRoot, getExerciseSteps } from '../../grader/index.ts';
import {
  getCorePath,
  isExercise,
  markSkipped,
  noProgress,
  type Progress,
  readCourseOutline,
  setPlace,
} from '../../learner/index.ts';
import { recordGrading } from '../../learner/progress/exercise-progress.ts';
import { formatRecap, LearnerContext } from '../../presenter/index.ts';
import { formatOutline } from '../commands/format-outline.ts';
import { createContentPort } from '../commands/launch/content-port.ts';
import { getNextTitle } from '../commands/launch/exit-summary.ts';
import { failedRecord } from './fixture/records.ts';
import { renderApp } from './testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const { outline } = course;
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();

const id = 'controllers/replicaset';
const step = 'step 4, Expectations, about 14 minutes';

/** Passes the first three steps of an exercise. */
function start(progress: Progress, exercise: string): Progress {
  const steps = getExerciseSteps(course.catalog.find((each) => each.id === exercise)!);
  const titles = steps.slice(0, 3).map(({ title }) => title);
  return recordGrading(
    progress,
    { exercise, status: 'failed', points: 42, maxPoints: 100, steps: titles },
    2,
  );
}

const pastFirstMilestone = getCorePath(outline)
  .filter(isExercise)
  .slice(0, 2)
  .reduce(
    (progress, item) =>
      recordGrading(
        progress,
        { exercise: item.id, status: 'passed', points: 100, maxPoints: 100 },
        1,
      ),
    markSkipped(
      noProgress,
      ['checkpoint scheduler/node-resources-fit', 'lesson controllers/replicasets'],
      1,
    ),
  );

describe.each(['exercise', 'home'] as const)('after three steps, on the %s screen', (screen) => {
  const progress = setPlace(start(pastFirstMilestone, id), { screen, id, kind: 'exercise' });

  it('the launch names the fourth', async () => {
    const app = renderApp({ outline, progress, real: { content }, now: 3 });
    expect(await app.lastFrame()).toContain(`Next: ${step}`);
  });

  it('so do the goodbye, the recap and the list', () => {
    expect(getNextTitle(outline, progress)).toBe(`The ReplicaSet controller (${step})`);
    expect(getNextTitle(outline, progress, { ...failedRecord, exercise: id })).toBe(step);
    expect(formatRecap(outline, progress).at(-1)).toContain(step);
    expect(formatOutline(outline, progress, false, (_, text) => text)).toContain(`Next: ${step}.`);
  });
});

it("the recap names the step of an exercise that isn't next", () => {
  expect(formatRecap(outline, start(noProgress, id))).toEqual([
    `You stopped in “The ReplicaSet controller”, at ${step}.`,
    'Next: Schedule your first Pod',
  ]);
});
