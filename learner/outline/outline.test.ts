import { describe, expect, it } from 'vitest';
import type { Lesson, LessonHead } from '../../content/lesson.ts';
import type { Exercise } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import {
  markLessonRead,
  noProgress,
  type Progress,
  recordGrading,
  setCurrent,
} from '../progress/progress-state.ts';
import { courseOutline } from './course-outline.ts';
import {
  buildOutline,
  currentExercise,
  findOrphanedExercises,
  findUnknownSimulations,
  getCorePath,
  getRecommendedOrder,
  itemsOf,
  nextItem,
  type OutlineItem,
} from './outline.ts';

const lesson = (id: string) => ({ id, component: id.split('/')[0] }) as LessonHead;
const exercise = (id: string, lessonId: string, order: number) =>
  ({ id, component: id.split('/')[0], lesson: lessonId, order }) as Exercise;

const lessons = [lesson('etcd/overview'), lesson('etcd/watch'), lesson('proxy/rules')];
const exercises = [
  exercise('proxy/rules', 'proxy/rules', 300),
  exercise('etcd/watch-cache', 'etcd/watch', 30),
  exercise('etcd/watch', 'etcd/watch', 20),
];
const outline = buildOutline(lessons, exercises);
const inOrder = [
  'lesson etcd/overview',
  'lesson etcd/watch',
  'exercise etcd/watch',
  'exercise etcd/watch-cache',
  'lesson proxy/rules',
  'exercise proxy/rules',
];

const describeItem = (item: ReturnType<typeof nextItem>) => item && `${item.kind} ${item.id}`;
const markRead = (progress: Progress, id: string) => markLessonRead(progress, id, 1);
const pass = (progress: Progress, id: string) =>
  recordGrading(progress, { exercise: id, status: 'passed', points: 1, maxPoints: 1 }, 1);

describe('the outline', () => {
  it('has each lesson before the exercises that name it', () => {
    expect(itemsOf(outline).map(describeItem)).toEqual(inOrder);
    expect(outline.components.map(({ id, title }) => [id, title])).toEqual([
      ['etcd', 'etcd'],
      ['proxy', 'kube-proxy and service discovery'],
    ]);
  });

  it('puts an exercise without its lesson at the end of its component, and tells authors', () => {
    const stray = exercise('etcd/lease', 'etcd/lease', 5);
    const all = [...exercises, stray];
    expect(itemsOf(buildOutline(lessons, all)).map(describeItem)[4]).toBe('exercise etcd/lease');
    expect(findOrphanedExercises(lessons, all)).toEqual([stray]);
  });

  it('tells authors of a simulation that no exercise has', () => {
    const makeLesson = (...names: string[]) =>
      ({ blocks: names.map((name) => ({ type: 'simulation', name })) }) as unknown as Lesson;
    const halves = [
      { ...exercises[0]!, simulation: null },
      { ...exercises[1]!, simulation: 'etcd/watch' },
    ];
    const wrong = makeLesson('etcd/watch', 'proxy/rules');
    expect(findUnknownSimulations([makeLesson('etcd/watch'), wrong], halves)).toEqual([
      { lesson: wrong, name: 'proxy/rules' },
    ]);
  });

  it('is empty for an empty course', () => {
    expect(buildOutline([], []).components).toEqual([]);
    expect(nextItem(buildOutline([], []), noProgress)).toBeUndefined();
  });
});

describe('what is next', () => {
  it('is the start at first', () => {
    expect(describeItem(nextItem(outline, noProgress))).toBe('lesson etcd/overview');
    expect(currentExercise(outline, noProgress)?.id).toBe('etcd/watch');
  });

  it('is what one was at, and what follows once it is done', () => {
    const at = setCurrent(noProgress, { kind: 'lesson', id: 'etcd/watch' });
    expect(describeItem(nextItem(outline, at))).toBe('lesson etcd/watch');
    expect(describeItem(nextItem(outline, markRead(at, 'etcd/watch')))).toBe('exercise etcd/watch');
    expect(describeItem(nextItem(outline, pass(markRead(at, 'etcd/watch'), 'etcd/watch')))).toBe(
      'exercise etcd/watch-cache',
    );
  });

  it('tells a lesson from an exercise of the same name', () => {
    const at = setCurrent(noProgress, { kind: 'exercise', id: 'etcd/watch' });
    expect(describeItem(nextItem(outline, at))).toBe('exercise etcd/watch');
    expect(currentExercise(outline, at)?.id).toBe('etcd/watch');
  });

  it('goes back to what was left out, and ends when all is done', () => {
    const skipped = pass(
      markRead(setCurrent(noProgress, { kind: 'lesson', id: 'proxy/rules' }), 'proxy/rules'),
      'proxy/rules',
    );
    expect(describeItem(nextItem(outline, skipped))).toBe('lesson etcd/overview');
    expect(currentExercise(outline, skipped)?.id).toBe('etcd/watch');
    const lessonsRead = lessons.reduce((progress, { id }) => markRead(progress, id), skipped);
    const all = exercises.reduce((progress, { id }) => pass(progress, id), lessonsRead);
    expect(nextItem(outline, all)).toBeUndefined();
    expect(currentExercise(outline, all)).toBeUndefined();
  });

  it('does not stumble over a place that the course no longer has', () => {
    const gone = setCurrent(noProgress, { kind: 'lesson', id: 'etcd/gone' });
    expect(describeItem(nextItem(outline, gone))).toBe('lesson etcd/overview');
  });
});

describe('the core path', () => {
  const heart = { ...exercise('proxy/rules', 'proxy/rules', 300), heart: true };
  const course = buildOutline(lessons, [heart, ...exercises.slice(1)]);
  const next = (progress: Progress) => describeItem(nextItem(course, progress));

  it('has the lessons of its exercises, and comes before the rest', () => {
    expect(getRecommendedOrder(course).map(describeItem)).toEqual([
      ...inOrder.slice(4),
      ...inOrder.slice(0, 4),
    ]);
    expect(next(noProgress)).toBe('lesson proxy/rules');
    const read = markRead(noProgress, 'proxy/rules');
    expect(next(read)).toBe('exercise proxy/rules');
    expect(next(pass(read, 'proxy/rules'))).toBe('lesson etcd/overview');
  });

  it('has an order of its own, with exercises that name no place at its end', () => {
    const [rules, cache, watch] = exercises as [Exercise, Exercise, Exercise];
    const own = buildOutline(lessons, [
      { ...rules, heart: true, heartOrder: 10 },
      { ...cache, heart: true, heartOrder: 20 },
      { ...watch, heart: true },
    ]);
    expect(getCorePath(own).map(describeItem)).toEqual([
      'lesson proxy/rules',
      'exercise proxy/rules',
      'lesson etcd/watch',
      'exercise etcd/watch-cache',
      'exercise etcd/watch',
    ]);
    expect(itemsOf(own).map(describeItem)).toEqual(inOrder);
  });

  it('has the order of the whole course if no exercise names a place', () => {
    const starred = exercises.map((each) => ({ ...each, heart: true }));
    expect(getCorePath(buildOutline(lessons, starred)).map(describeItem)).toEqual(inOrder.slice(1));
  });

  it('waits for something else that was begun, and then goes on', () => {
    const read = markRead(noProgress, 'etcd/watch');
    expect(next(read)).toBe('exercise etcd/watch');
    expect(currentExercise(course, read)?.id).toBe('etcd/watch');
    expect(next(pass(read, 'etcd/watch'))).toBe('lesson proxy/rules');
  });
});

describe('the real course', async () => {
  const { outline: real } = await courseOutline(courseRoot);

  it('begins with the warm-up, and then says what the parts are', () => {
    expect(describeItem(nextItem(real, noProgress))).toBe('exercise start/warm-up');
    expect(describeItem(nextItem(real, pass(noProgress, 'start/warm-up')))).toBe(
      'lesson course/the-whole',
    );
  });

  const finish = (progress: Progress, { kind, id }: OutlineItem): Progress =>
    setCurrent((kind === 'lesson' ? markRead : pass)(progress, id), { kind, id });

  /** What "Next" offers, one after the other, until it leaves the core path. */
  function followNext(progress: Progress): OutlineItem[] {
    const item = nextItem(real, progress);
    return item?.heart ? [item, ...followNext(finish(progress, item))] : [];
  }

  it('follows one Pod on the core path, from the outside in', () => {
    const offered = followNext(noProgress).filter(({ kind }) => kind === 'exercise');
    expect(offered.map(({ id }) => id)).toEqual([
      'start/warm-up',
      'scheduler/node-resources-fit',
      'controllers/replicaset',
      'kubelet/compute-pod-actions',
      'proxy/service-proxy',
      'apiserver/registry',
      'etcd/mvcc-store',
      'etcd/watch',
      'controllers/informer-workqueue',
    ]);
  });

  const starred = itemsOf(real).filter(({ heart }) => heart);
  it.each(starred.map((item, at) => [describeItem(item), at + 1] as const))(
    'offers each missing ★ once, lesson first, to one who took them in the long order up to the %s',
    (_, count) => {
      const offered = followNext(starred.slice(0, count).reduce(finish, noProgress));
      const missing = starred.slice(count);
      expect(offered.map(describeItem).sort()).toEqual(missing.map(describeItem).sort());
      for (const [at, item] of missing.entries())
        if (item.kind === 'exercise')
          expect(offered[offered.indexOf(item) - 1]).toBe(missing[at - 1]);
    },
  );

  it('has a core path of about ten hours, as the README says', () => {
    const heart = itemsOf(real).filter((item) => item.heart);
    const minutes = heart.map((item) =>
      item.kind === 'lesson' ? item.lesson.minutes : item.exercise.minutes,
    );
    expect(heart.filter(({ kind }) => kind === 'exercise')).toHaveLength(9);
    expect(Math.round(minutes.reduce((sum, each) => sum + each, 0) / 60)).toBe(10);
  });
});
