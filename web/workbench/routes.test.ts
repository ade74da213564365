import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { getCorePath, noProgress, type Progress, readCourseOutline } from '../../learner/index.ts';
import { recordGrading, skipCheckpoint } from '../../learner/progress/exercise-progress.ts';
import { setCurrent } from '../../learner/progress/progress-state.ts';
import { findNextRoute, findStartRoute, listRoutes } from './routes.ts';

const { outline } = await readCourseOutline(courseRoot);
const routes = listRoutes(outline);
const route = (hash: string) => routes.find((each) => each.hash === hash)!;
const after = (hash: string, progress: Progress) =>
  findNextRoute(route(hash), outline, progress)?.hash;

function pass(progress: Progress, id: string): Progress {
  const verdict = {
    exercise: id,
    status: 'passed',
    points: 100,
    maxPoints: 100,
    steps: [],
  } as const;
  return setCurrent(recordGrading(progress, verdict, 1), { kind: 'exercise', id });
}

it.each([
  ['etcd/watch', { kind: 'exercise' }],
  ['scene/etcd/watch', { kind: 'scene', id: 'etcd/watch' }],
  ['simulation/etcd/mvcc-store', { kind: 'simulation', id: 'etcd/mvcc-store' }],
  ['simulation/scheduler/gang-scheduling', { kind: 'simulation', title: 'Gang scheduling' }],
  ['lesson/etcd/watch', { redirect: 'lessons/etcd/watch/' }],
  ['map', { redirect: './#contents' }],
  ['finale', { kind: 'finale' }],
])('the released address #%s still opens', (hash, expected) => {
  expect(route(hash)).toMatchObject(expected);
});

it('every address has a Next that leads somewhere else', () => {
  const deadEnds = routes.filter(({ hash }) => [undefined, hash].includes(after(hash, noProgress)));
  expect(deadEnds).toEqual([]);
});

it('resumes the exercise that was last open until it passes', () => {
  const progress: Progress = { ...noProgress, place: { screen: 'exercise', id: 'etcd/lease' } };
  expect(findStartRoute(outline, progress).hash).toBe('etcd/lease');
  expect(findStartRoute(outline, pass(progress, 'etcd/lease')).hash).toBe('start/warm-up');
});

it('the core path ends with a checkpoint, the finale and the summary', () => {
  const ids = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
  const progress = ids.reduce(pass, noProgress);
  const checkpoint = `checkpoint/${ids.at(-1)}`;
  expect(after(ids.at(-1)!, progress)).toBe(checkpoint);
  expect(after(checkpoint, progress)).toBe('finale');
  expect(after('finale', progress)).toBe('summary');
  expect(after('summary', skipCheckpoint(progress, ids.at(-1)!))).toBe('milestones');
});

it('the last checkpoint leads to the finale with one exercise left, but not with most left', () => {
  const ids = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
  const checkpoint = `checkpoint/${ids.at(-1)}`;
  const progress = ids.slice(0, -1).reduce(pass, noProgress);
  expect(after(checkpoint, progress)).toBe('finale');
  expect(after(checkpoint, { ...progress, seenEnd: 'moved-on' })).not.toBe('finale');
  expect(after(checkpoint, ids.slice(0, 2).reduce(pass, noProgress))).not.toBe('finale');
});
