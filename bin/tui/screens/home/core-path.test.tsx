import { expect, it } from 'vitest';
import { courseRoot } from '../../../../grader/index.ts';
import { readCourseOutline } from '../../../../learner/outline/course-outline.ts';
import { getCorePath, titleOf } from '../../../../learner/outline/outline.ts';
import { recordGrading } from '../../../../learner/progress/exercise-progress.ts';
import { parseProgress, serializeProgress } from '../../../../learner/progress/progress-format.ts';
import {
  markEndSeen,
  markGoalReached,
  markLessonRead,
  noProgress,
} from '../../../../learner/progress/progress-state.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { partialProgress } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, renderApp, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

const nonCoreLesson = 'What etcd is for';

it("initially lists only the core path, in its own order, with each row's kind", async () => {
  app = renderApp({ progress: partialProgress }, { columns: 160, rows: 40 });
  const rows = [...(await app.lastFrame()).matchAll(/[○◐●] (lesson|exercise) +(.+?) {2}/g)];
  expect(rows.map(([, kind, title]) => [kind, title])).toEqual(
    getCorePath(fixtureOutline).map((item) => [item.kind, titleOf(item)]),
  );
});

it('a lists the full course and persists, while the progress bar still measures the core path', async () => {
  app = renderApp({ progress: partialProgress }, small);
  app.press('a');
  expectGolden(import.meta.dirname, 'all-80x24', await app.lastFrame());
  const progress = app.ports.progress.read();
  expect(parseProgress(serializeProgress(progress), '')).toMatchObject({ showsAll: true });
  app = renderApp({ progress }, large);
  expect(await app.lastFrame()).toContain(nonCoreLesson);
  expect(await app.lastFrame()).toMatch(/core path .* 2 of 5 built/);
  app.press('G', 'a');
  expect(await app.lastFrame()).not.toContain(nonCoreLesson);
  expect(await app.lastFrame()).toContain('▸ ○ lesson    Watching');
});

it('lists and measures the full course once a course without later milestones is past its finale', async () => {
  app = renderApp({ progress: markEndSeen(partialProgress, 'short-way') }, large);
  expect(await app.lastFrame()).toContain(nonCoreLesson);
  expect(await app.lastFrame()).toMatch(/full course .* 3 of 24 built/);
  app.press('a');
  expect(await app.lastFrame()).not.toContain(nonCoreLesson);
});

it('stays on the core path after a side lesson', async () => {
  const progress = markLessonRead(partialProgress, 'etcd/leases', Date.UTC(2030));
  app = renderApp({ progress }, large);
  expect(await app.lastFrame()).toMatch(/core path .* 2 of 5 built/);
  expect(await app.lastFrame()).not.toContain(nonCoreLesson);
});

it('groups the core path by milestone, and counts progress toward the next one', async () => {
  const { outline } = await readCourseOutline(courseRoot);
  const passed = { status: 'passed', points: 100, maxPoints: 100 } as const;
  const progress = [
    'start/warm-up',
    'scheduler/node-resources-fit',
    'controllers/replicaset',
  ].reduce((before, exercise) => recordGrading(before, { ...passed, exercise }, 0), noProgress);
  const played = markGoalReached(progress, outline.milestones[0]!.goal, 0);
  app = renderApp({ outline, progress: played }, large);
  const frame = await app.lastFrame();
  expect(frame).toMatch(/milestone 2 of 8 .* 1 of 2 done/);
  expect(frame).toMatch(/Milestone 1: Schedule a Pod +✓ reached/);
  expect(frame).toMatch(/Milestone 2: .* checkpoint to do/);
  expect(frame).not.toMatch(/Milestone 3: .*reached/);
});

it('searches the full course, and returns to the core path afterwards', async () => {
  app = renderApp({ progress: partialProgress }, large);
  app.press('/', ...'is for', 'enter');
  expect(await app.lastFrame()).toContain(`▸   ● lesson    ${nonCoreLesson}`);
  app.press('esc');
  expect(await app.lastFrame()).not.toContain(nonCoreLesson);
});

it('lists the goals at the end of the full course, and opens one with its task', async () => {
  app = renderApp({ progress: markGoalReached(partialProgress, 'mill', 0) }, small);
  app.press('a', 'G');
  expectGolden(import.meta.dirname, 'goals-80x24', await app.lastFrame());
  app.press('enter');
  expect(await app.lastFrame()).toMatch(/Goals › The ferry.*has no ready Pod/s);
  app.press('esc');
  expect(app.ports.progress.read().place).toEqual({ screen: 'home', id: 'ferry' });
});
