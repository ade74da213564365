import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import {
  answerCheckpoint,
  getCheckpointStatus,
  getCorePath,
  getFullPath,
  isExercise,
  markEndSeen,
  markGoalReached,
  markLessonRead,
  markSkipped,
  noProgress,
  type Progress,
  readCourseOutline,
  setCurrent,
} from '../../learner/index.ts';
import { recordGrading } from '../../learner/progress/exercise-progress.ts';
import { describePassedOver } from '../frame/site-steps.ts';
import { findContinueRoute, findNextRoute, findStartRoute, listRoutes } from './routes.ts';

const { outline } = await readCourseOutline(courseRoot);
const routes = listRoutes(outline);
const route = (hash: string) => routes.find((each) => each.hash === hash)!;
const after = (hash: string, progress: Progress) =>
  findNextRoute(route(hash), outline, progress).route?.hash;

function pass(progress: Progress, id: string): Progress {
  const verdict = {
    exercise: id,
    status: 'passed',
    points: 100,
    maxPoints: 100,
    steps: [],
  } as const;
  return recordGrading(progress, verdict, 1);
}

it.each([
  ['etcd/watch', { kind: 'exercise' }],
  ['scene/etcd/watch', { kind: 'scene', id: 'etcd/watch' }],
  ['simulation/etcd/mvcc-store', { kind: 'simulation', id: 'etcd/mvcc-store' }],
  ['simulation/scheduler/gang-scheduling', { kind: 'simulation', title: 'Gang scheduling' }],
  ['lesson/etcd/watch', { redirect: 'lessons/etcd/watch/' }],
  ['finale', { kind: 'finale' }],
])('the released address #%s still opens', (hash, expected) => {
  expect(route(hash)).toMatchObject(expected);
});

it('every address has a Next that leads somewhere else', () => {
  const deadEnds = routes.filter(({ hash }) => [undefined, hash].includes(after(hash, noProgress)));
  expect(deadEnds).toEqual([]);
});

it('resumes the exercise that was last edited until it passes, and not one that was only viewed', () => {
  const viewed: Progress = { ...noProgress, place: { screen: 'exercise', id: 'etcd/lease' } };
  expect(findStartRoute(outline, viewed).hash).toBe('start/warm-up');
  expect(findStartRoute(outline, setCurrent(viewed, 'etcd/lease')).hash).toBe('etcd/lease');
  expect(findStartRoute(outline, pass(viewed, 'etcd/lease')).hash).toBe('start/warm-up');
});

it('continues with the lesson that comes next, unless an exercise is being edited', () => {
  const progress = pass(noProgress, 'start/warm-up');
  expect(findContinueRoute(outline, progress).redirect).toBe('lessons/course/the-whole/');
  expect(findContinueRoute(outline, setCurrent(progress, 'etcd/lease')).hash).toBe('etcd/lease');
});

it("passes over a checkpoint's task after three answers and says so, without skipping it", () => {
  const milestone = outline.milestones[0]!;
  const progress = ['1', '2', '3'].reduce(
    (before, id) => answerCheckpoint(before, milestone.id, { lesson: 'a', id, choices: [] }, 0, 2),
    ['start/warm-up', milestone.id].reduce(pass, noProgress),
  );
  const { to, skips } = findNextRoute(route(`checkpoint/${milestone.id}`), outline, progress);
  expect({ id: to?.id, skips }).toEqual({ id: 'controllers/replicasets', skips: [] });
  expect(getCheckpointStatus(milestone, progress)).toBe('started');
  expect(describePassedOver(outline, progress, to)).toBe(
    'Finishing “Checkpoint 1” needs the installed course.',
  );
});

it("doesn't offer a milestone for an exercise that a browser can't grade", () => {
  const ids = getFullPath(outline)
    .filter(isExercise)
    .map(({ id }) => id);
  const passed = ids.filter((id) => id !== 'apiserver/authentication').reduce(pass, noProgress);
  const progress = markEndSeen(passed, 'short-way');
  expect(after('summary', progress)).toMatch(/^(lesson|checkpoint)\//);
});

it('names every step that Next passes over', () => {
  const ids = getFullPath(outline)
    .filter(isExercise)
    .map(({ id }) => id);
  const passed = ids.filter((id) => id !== 'apiserver/authentication').reduce(pass, noProgress);
  expect(describePassedOver(outline, markEndSeen(passed, 'short-way'))).toBe(
    'Finishing “Authentication” and “Final project” needs the installed course.',
  );
});

it('passes over the final project without skipping it, and says so', () => {
  const ids = getFullPath(outline)
    .filter(isExercise)
    .map(({ id }) => id);
  const progress = outline.milestones.reduce(
    (before, { goal }) => markGoalReached(before, goal, 1),
    markEndSeen(ids.reduce(pass, noProgress), 'short-way'),
  );
  const lesson = 'controllers/client-libraries';
  const read = outline.milestones
    .flatMap(({ items }) => items)
    .reduce((before, { id }) => markLessonRead(before, id, 1), progress);
  expect(after('summary', read)).toBe(`lesson/${lesson}`);
  const { to, skips } = findNextRoute(route(`lesson/${lesson}`), outline, read);
  expect({ kind: to?.kind, skips }).toEqual({ kind: 'finale', skips: [`lesson ${lesson}`] });
  expect(describePassedOver(outline, markSkipped(read, skips, 2), to)).toBe(
    'Finishing “Final project” needs the installed course.',
  );
});

it('the core path ends with a checkpoint, the finale and the summary', () => {
  const ids = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
  const progress = ids.reduce(pass, noProgress);
  const checkpoint = `checkpoint/${ids.at(-1)}`;
  expect(after(ids.at(-1)!, progress)).toBe(checkpoint);
  expect(after(checkpoint, progress)).toBe('finale');
  expect(after('finale', progress)).toBe('summary');
  expect(after('summary', markEndSeen(progress, 'short-way'))).toBe('milestones');
});

it('a second skip leads to the finale with one exercise left, but not with most left', () => {
  const ids = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
  const checkpoint = `checkpoint/${ids.at(-1)}`;
  const stuck = ids.slice(0, -1).reduce(pass, noProgress);
  const skips = [
    `checkpoint ${ids.at(-2)}`,
    `lesson controllers/informers-and-queues`,
    `exercise ${ids.at(-1)}`,
  ];
  expect(after(checkpoint, markSkipped(stuck, skips, 2))).toBe(ids.at(-1));
  const progress = markSkipped(stuck, [...skips, `checkpoint ${ids.at(-1)}`], 2);
  expect(after(ids.at(-1)!, progress)).toBe('finale');
  expect(after(checkpoint, { ...progress, seenEnd: 'moved-on' })).not.toBe('finale');
  expect(after(checkpoint, ids.slice(0, 2).reduce(pass, noProgress))).not.toBe('finale');
});
