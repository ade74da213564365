import { describe, expect, it } from 'vitest';
import { readLessonHeads } from '../../content/index.ts';
import type { Exercise } from '../../exercises/catalog.ts';
import { coursePath } from '../../exercises/course-path.ts';
import { isBuiltIn } from '../../exercises/custom-content.ts';
import { courseRoot } from '../../grader/index.ts';
import { chooseMilestone, finishFinale, markSkipped } from '../progress/decisions.ts';
import { recordGrading } from '../progress/exercise-progress.ts';
import {
  markEndSeen,
  markGoalReached,
  markLessonRead,
  noProgress,
  type Progress,
} from '../progress/progress-state.ts';
import { milestoneMinutesLeft, showsAll } from './active-path.ts';
import { buildOutline } from './build-outline.ts';
import { listCheckpointLessons } from './checkpoints.ts';
import { readCourseOutline } from './course-outline.ts';
import { findMilestoneOf } from './milestones.ts';
import { currentExercise, getMilestoneOf, listSteps, moveOn, nextStep } from './next-step.ts';
import {
  getCorePath,
  getEpilogue,
  getFullPath,
  getProjectLessons,
  getRealApiserverLessons,
  type ItemRef,
  isExercise,
  itemsOf,
  listLaterMilestones,
} from './outline.ts';
import { projectStep, toStep } from './steps.ts';
import { upgradeProgress } from './upgrade-progress.ts';

const { outline, catalog } = await readCourseOutline(courseRoot);
const later = listLaterMilestones(outline);
const operator = later.find(({ title }) => title === 'Write an operator')!;
const core = getCorePath(outline);
const [real] = getRealApiserverLessons(outline);

let now = 0;
const grade = (progress: Progress, exercise: string, points: number) =>
  recordGrading(
    progress,
    { exercise, status: points < 100 ? 'failed' : 'passed', points, maxPoints: 100 },
    ++now,
  );
const finish = (progress: Progress, { kind, id }: ItemRef) =>
  kind === 'lesson' ? markLessonRead(progress, id, ++now) : grade(progress, id, 100);
/** The lessons of the core path were skipped, which must not draw the learner back. */
const pastCore = markEndSeen(core.filter(isExercise).reduce(finish, noProgress), 'short-way');

it('has every lesson and exercise in exactly one place', () => {
  const definitions = [...coursePath.core, ...coursePath.later];
  expect(definitions.flatMap(({ exercises }) => exercises).sort()).toEqual(
    catalog.map(({ id }) => id).sort(),
  );
  const lessons = getFullPath(outline).filter(({ kind }) => kind === 'lesson');
  expect(lessons.map(({ id }) => id)).toEqual([
    ...coursePath.core.flatMap((each) => each.lessons),
    'addons/the-real-one',
    ...coursePath.later.flatMap((each) => each.lessons),
    'controllers/client-libraries',
    'kubelet/follow-a-pod',
  ]);
  expect(getFullPath(outline)).toHaveLength(itemsOf(outline).length - 1);
});

describe.each(later)('$title', (milestone) => {
  const { items } = milestone;

  it('takes three to six hours', () => {
    expect(milestoneMinutesLeft(milestone, noProgress)).toBeGreaterThanOrEqual(180);
    expect(milestoneMinutesLeft(milestone, noProgress)).toBeLessThanOrEqual(360);
  });

  it('needs only the core path and its own earlier exercises', () => {
    const exercises = [...core, ...items].filter(isExercise);
    for (const item of items.filter(isExercise)) {
      const earlier = exercises.slice(0, exercises.indexOf(item)).map(({ id }) => id);
      expect(earlier).toEqual(expect.arrayContaining(item.exercise.needs));
    }
  });

  it('leads through its items to its checkpoint, and then to a new choice', () => {
    let progress = chooseMilestone(pastCore, milestone.id, ++now);
    for (const item of items) {
      expect(nextStep(outline, progress)).toBe(item);
      progress = finish(progress, item);
    }
    const checkpoint = toStep('checkpoint', milestone);
    expect(moveOn(outline, progress, items.at(-1)).to).toEqual(checkpoint);
    const choice = toStep('milestone', later.find((each) => each !== milestone)!);
    expect(moveOn(outline, progress, checkpoint).to).toEqual(choice);
  });
});

const inOperator = chooseMilestone(pastCore, operator.id, 0);

it('offers a choice after the core path, and still lists the milestones', () => {
  expect(nextStep(outline, pastCore)).toEqual(toStep('milestone', later[0]!));
  expect(showsAll(outline, pastCore)).toBe(false);
});

it("asks only about the lessons behind a later milestone's exercises", () => {
  const lessons = [
    'controllers/garbage-collection',
    'controllers/operators',
    'controllers/leader-election',
  ];
  expect(listCheckpointLessons(outline, pastCore, operator)).toEqual(lessons);
});

it('stays in the milestone when a file of the core path is graded again', () => {
  const progress = grade(operator.items.slice(0, 3).reduce(finish, inOperator), 'etcd/watch', 100);
  expect(nextStep(outline, progress)).toBe(operator.items[3]);
  expect(currentExercise(outline, progress)?.id).toBe('controllers/operator');
});

it('returns to an exercise that was left out before it leaves the milestone', () => {
  const skipped = operator.items.find(isExercise);
  const progress = operator.items.filter((item) => item !== skipped).reduce(finish, inOperator);
  expect(nextStep(outline, progress)).toBe(skipped);
});

it.each([
  { milestone: outline.milestones[0]!, start: noProgress, next: outline.milestones[1]!.items[0] },
  { milestone: operator, start: inOperator, next: toStep('milestone', later[0]!) },
])('lets a learner who is stuck move on from $milestone.title', ({ milestone, start, next }) => {
  const last = milestone.items.at(-1)!;
  const progress = grade(milestone.items.slice(0, -1).reduce(finish, start), last.id, 92);
  const { to, skips } = moveOn(outline, progress, last);
  expect(to).toEqual(toStep('checkpoint', milestone));
  expect(moveOn(outline, markSkipped(progress, skips, ++now), to).to).toEqual(next);
});

it('continues nearby for someone who has gone through the components in order, as in 0.9.0', () => {
  const placed = later.flatMap(({ items }) => items);
  let progress = pastCore;
  for (const item of itemsOf(outline).filter((each) => placed.includes(each))) {
    progress = finish(progress, item);
    const milestone = findMilestoneOf(outline, item)!;
    const { skipped: _, ...old } = { ...progress, current: item };
    const next = nextStep(outline, upgradeProgress(outline, old));
    expect(getMilestoneOf(outline, next), item.id).toBe(milestone);
  }
});

it('keeps the order of 0.13.0 for someone who finished the core path then', () => {
  const progress = later
    .toReversed()
    .flatMap(({ items }) => items)
    .reduce(finish, pastCore);
  expect(listSteps(outline, progress)).toEqual([
    ...later.map((each) => toStep('checkpoint', each)),
    ...getProjectLessons(outline),
    projectStep,
    { kind: 'finale', id: 'course', heart: false, ending: 'course' },
    ...getEpilogue(outline),
    real,
  ]);
});

describe("the real apiserver's lesson", () => {
  const onLinux = { ...outline, isOnLinux: true };
  const elsewhere = { ...outline, isOnLinux: false };
  const afterFinale = finishFinale(pastCore, 'short-way', ++now);
  const choice = toStep('milestone', later[0]!);

  it("follows the core path's finale, and can be skipped", () => {
    expect(nextStep(onLinux, afterFinale)).toBe(real);
    expect(moveOn(onLinux, afterFinale, real).to).toEqual(choice);
  });

  it('is passed over without Linux', () => {
    expect(listSteps(elsewhere, afterFinale)).not.toContain(real);
  });

  it("doesn't move the next step of someone who saw the finale in 0.13.0", () => {
    expect(nextStep(onLinux, pastCore)).toEqual(choice);
  });

  it('waits for the end once a milestone is chosen, where the finale still comes last', () => {
    const chosen = chooseMilestone(afterFinale, operator.id, 0);
    const built = later.flatMap(({ items }) => items).reduce(finish, chosen);
    expect(
      listSteps(onLinux, built)
        .slice(-4)
        .map(({ id }) => id),
    ).toEqual(['concierge', 'kubelet/follow-a-pod', 'addons/the-real-one', 'course']);
  });
});

describe('the final project', () => {
  const [lesson] = getProjectLessons(outline);
  const built = later.reduce(
    (progress, { items, goal }) => markGoalReached(items.reduce(finish, progress), goal, ++now),
    pastCore,
  );

  it('can be skipped on the way to the finale', () => {
    const read = finish(built, lesson!);
    expect(nextStep(outline, read)).toBe(projectStep);
    expect(moveOn(outline, read, projectStep)).toMatchObject({
      to: { kind: 'finale' },
      skips: ['goal concierge'],
    });
  });

  it('is offered after a finale that was already seen, which does not come back', () => {
    const seen = markEndSeen(built, 'course');
    expect(listSteps(outline, seen)).toEqual([lesson, projectStep, ...getEpilogue(outline), real]);
  });

  it('does not move Next when it is reached early, and is not offered again, nor is its lesson', () => {
    const early = markGoalReached(noProgress, projectStep.id, ++now);
    const others = listSteps(outline, noProgress).filter(
      (step) => step !== lesson && step !== projectStep,
    );
    expect(listSteps(outline, early)).toEqual(others);
  });

  it('starts with its lesson for someone who passed every exercise in 0.12.0', () => {
    const { skipped: _, ...old } = { ...built, current: later.at(-1)!.items.at(-1)! };
    expect(nextStep(outline, upgradeProgress(outline, old))).toBe(lesson);
  });
});

it("counts none of the course's own content as custom, which would relax its checks", () => {
  expect([...readLessonHeads(courseRoot), ...catalog].filter((each) => !isBuiltIn(each))).toEqual(
    [],
  );
});

describe('a custom exercise', () => {
  const lessons = readLessonHeads(courseRoot);
  const id = 'etcd/counter';
  const add = (fields: Partial<Exercise>) =>
    buildOutline(lessons, [
      ...catalog,
      { ...catalog.find((each) => each.id === 'etcd/lease')!, id, ...fields },
    ]);

  it("joins its lesson's milestone", () => {
    expect(findMilestoneOf(add({}), { kind: 'exercise', id })?.title).toBe(
      'Coordinate through etcd',
    );
  });

  it("doesn't lengthen the core path unless it asks to", () => {
    expect(getEpilogue(add({ lesson: 'etcd/revisions' })).map((item) => item.id)).toContain(id);
  });

  it.each([
    [5, undefined],
    [25, 'scheduler/node-resources-fit'],
    [undefined, 'controllers/informer-workqueue'],
  ])('with heartOrder %s follows %s on the core path', (heartOrder, previous) => {
    const custom = add({ heart: true, heartOrder });
    const ids = getCorePath(custom).map((item) => item.id);
    expect([ids[ids.indexOf(id) - 2], ids[ids.indexOf(id) - 1]]).toEqual([previous, 'etcd/leases']);
    expect(getFullPath(custom)).toHaveLength(getFullPath(outline).length + 1);
  });

  it('stays on the core path if its milestone has no goal', () => {
    const custom = add({ heart: true, heartOrder: 25, milestone: 'Count' });
    expect(findMilestoneOf(custom, { kind: 'exercise', id })?.id).toBe('controllers/replicaset');
  });

  it('can end a milestone of its own', () => {
    const milestone = { title: 'Count', goal: 'bakery' };
    const { milestones } = add({ heart: true, heartOrder: 25, milestone });
    expect(milestones[1]).toMatchObject({ ...milestone, id, number: 2, heart: true });
  });
});
