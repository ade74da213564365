import { expect, it, vi } from 'vitest';
import { courseRoot } from '../../../../grader/index.ts';
import { readCourseOutline } from '../../../../learner/outline/course-outline.ts';
import {
  getCorePath,
  getProjectLessons,
  type OutlineItem,
} from '../../../../learner/outline/outline.ts';
import { chooseMilestone } from '../../../../learner/progress/decisions.ts';
import { recordGrading } from '../../../../learner/progress/exercise-progress.ts';
import {
  markEndSeen,
  markGoalReached,
  markLessonRead,
  noProgress,
  type Progress,
  setPlace,
} from '../../../../learner/progress/progress-state.ts';
import { formatRecap, LearnerContext } from '../../../../presenter/index.ts';
import { createContentPort } from '../../../commands/launch/content-port.ts';
import { frontScreen } from '../../app-state.ts';
import { createFixturePorts, type FixtureOptions } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';
import type { HomeState } from './home-state.ts';

const course = await readCourseOutline(courseRoot);
const { outline } = course;
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();

let app: TestApp;
let now = 0;

const finish = (progress: Progress, { kind, id }: OutlineItem): Progress => ({
  ...(kind === 'lesson'
    ? markLessonRead(progress, id, ++now)
    : recordGrading(
        progress,
        { exercise: id, status: 'passed', points: 100, maxPoints: 100 },
        ++now,
      )),
  place: { screen: kind, id },
});
const pastCore = markEndSeen(getCorePath(outline).reduce(finish, noProgress), 'short-way');
const itemsFor = (goal: string) => outline.milestones.find((each) => each.goal === goal)!.items;
const inMilestone = (goal: string): Progress =>
  chooseMilestone(pastCore, outline.milestones.find((each) => each.goal === goal)!.id, 0);
const front = () => frontScreen(app.session.current());

function launch(progress: Progress, ports: FixtureOptions['real'] = {}): Promise<string> {
  app = renderApp({ outline, progress, real: { content, ...ports } }, small);
  return app.lastFrame();
}

it.each([false, true])(
  'offers every later milestone on one screen, if showsAll was %s',
  async (showsAll) => {
    expectGolden(import.meta.dirname, 'milestones-80x24', await launch({ ...pastCore, showsAll }));
  },
);

it('continues in the chosen milestone, even after a relaunch', async () => {
  await launch(pastCore);
  app.press('down', 'down', 'enter');
  expectGolden(import.meta.dirname, 'chosen-80x24', await app.lastFrame());
  await launch(app.ports.progress.read());
  app.press('c');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'controllers/overview' });
  app.press(']', 'y');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'controllers/garbage-collection' });
});

it('m leaves the core path for a milestone at any time, and leads back', async () => {
  await launch(getCorePath(outline).slice(0, 2).reduce(finish, noProgress));
  expect(await app.pressSlowly('esc', 'm')).toMatch(/The core path.*▸ ○ Roll out/s);
  app.press('enter', 'c');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'kubelet/overview' });
  expect(await app.pressSlowly('esc', 'm', 'up', 'enter')).toContain('milestone 1 of 8');
  app.press('c');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'scheduler/resources' });
});

it('switches between the components and the milestones', async () => {
  await launch(
    itemsFor('counting-house').slice(0, 1).reduce(finish, inMilestone('counting-house')),
  );
  app.press('esc', 'a');
  expect(await app.lastFrame()).toContain('Jobs: running Pods');
  app.press('m');
  expect(await app.lastFrame()).toContain('▸ ◐ Run a database');
});

it('leads from a closing lesson to the checkpoint, and back to the choice', async () => {
  await launch(itemsFor('film-lab').slice(0, -1).reduce(finish, inMilestone('film-lab')));
  expect(front()).toMatchObject({ kind: 'lesson', id: 'scheduler/gang-scheduling' });
  app.press('G');
  expect(await app.lastFrame()).toContain('Next: Checkpoint 17');
  app.press(']');
  expect(await app.lastFrame()).toContain('Question 1 of 3');
  await app.pressSlowly(']', 'y', 'enter');
  expect(await app.lastFrame()).toMatch(/▸ ○ Roll out.*GPU jobs +checkpoint skipped/s);
});

it("doesn't look for programs again on every frame", async () => {
  await launch(pastCore);
  const describeObstacle = vi.spyOn(app.ports.goals, 'describeObstacle');
  app.press('down');
  await app.lastFrame();
  expect(describeObstacle).not.toHaveBeenCalled();
});

it("says beforehand that a task can't run here, and lets the learner go on", async () => {
  const { goals } = createFixturePorts({});
  goals.describeObstacle = (goal) => (goal?.name === 'drawbridge' ? 'No etcdctl.' : null);
  await launch(pastCore, { goals });
  app.press('down');
  expect(await app.lastFrame()).toMatch(/through etcd +its task needs etcdctl/);
  await launch(itemsFor('drawbridge').reduce(finish, inMilestone('drawbridge')), { goals });
  app.press('1', 'enter', '1', 'enter', '1', 'enter', 'enter');
  expect(await app.lastFrame()).toMatch(/No etcdctl.*press \] to skip/s);
  await app.pressSlowly(']', 'y', 'enter');
  expect(await app.lastFrame()).toContain('▸ ○ Roll out');
});

it.each([[[']', 'y']], [['esc']]])(
  '%j leaves a task without leaving its throwaway cluster running',
  async (keys) => {
    await launch(itemsFor('campsite').reduce(finish, inMilestone('campsite')));
    await app.pressSlowly('1', 'enter', '1', 'enter', '1', 'enter', 'enter', 'L', 'esc');
    expect(app.ports.calls).toContain('set up campsite');
    expect(app.ports.calls).not.toContain('quit campsite');
    await app.pressSlowly(...keys);
    expect(app.ports.calls).toContain('quit campsite');
  },
);

it("shows the whole of the learner's milestone on the map", async () => {
  await launch(
    itemsFor('counting-house').slice(0, 1).reduce(finish, inMilestone('counting-house')),
  );
  app.press('esc');
  expect(await app.lastFrame()).toMatch(/Milestone 12: .*Checkpoint 12/s);
});

const allBuilt = outline.milestones
  .filter(({ heart }) => !heart)
  .reduce((progress, { items }) => items.reduce(finish, progress), pastCore);
const reach = (progress: Progress, goal: string): Progress =>
  markGoalReached(progress, goal, ++now);
const atProject = getProjectLessons(outline).reduce(
  finish,
  outline.milestones.map(({ goal }) => goal).reduce(reach, allBuilt),
);

it.each(['m', 'a'])('lists the final project for a beginner who presses %s', async (key) => {
  await launch(getCorePath(outline).slice(0, 2).reduce(finish, noProgress));
  await app.pressSlowly('esc', key, 'G');
  const isOnProject = (): boolean => (front() as HomeState).selected?.id === 'concierge';
  for (let presses = 0; presses < 12 && !isOnProject(); presses++) app.press('up');
  expect(await app.lastFrame()).toMatch(/Final project *\n/);
  expect(await app.pressSlowly('enter')).toContain('Final project › ');

  const progress = app.ports.progress.read();
  expect(formatRecap(outline, progress)).toContain('You stopped partway through “Final project”.');
  expect(await launch(progress)).toContain('Final project › ');
  await app.pressSlowly(']');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'scheduler/resources' });
  expect(app.ports.progress.read().skipped).toEqual(progress.skipped);
});

it('] skips the final project, and the closing summary says how to start it', async () => {
  expect(await launch(atProject)).toContain('] skip');
  await app.pressSlowly(']', 'y');
  expect(front()).toMatchObject({ kind: 'scene', id: 'finale' });
  expect(await app.pressSlowly('enter')).toMatch(
    /· Final project.*npx course cluster goal concierge.*✓ Roll out without downtime/s,
  );
});

it('the closing summary shows the project and only the tasks that were reached', async () => {
  await launch(
    ['concierge', 'florist'].reduce(reach, setPlace(allBuilt, { screen: 'home', id: null })),
  );
  expectGolden(import.meta.dirname, 'closing-summary-80x24', await app.pressSlowly('I'));
});
