import { describe, expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { recordGrading, skipCheckpoint } from '../progress/exercise-progress.ts';
import {
  markEndSeen,
  markLessonRead,
  noProgress,
  type Progress,
  setCurrent,
  setLeftCorePath,
} from '../progress/progress-state.ts';
import { listAssignedItems } from './assigned-items.ts';
import { readCourseOutline } from './course-outline.ts';
import { currentExercise, isOnCorePath, nextItem, nextMilestone } from './next-item.ts';
import {
  getCorePath,
  type ItemRef,
  isExercise,
  itemsOf,
  listLaterMilestones,
  type Outline,
  type OutlineItem,
  type ResolvedAssignment,
  titleOf,
} from './outline.ts';
import {
  formatStepTitle,
  listAssignedSteps,
  nextStep,
  stepAfter,
  stepAfterCheckpoint,
  toStep,
} from './steps.ts';

const { outline } = await readCourseOutline(courseRoot);
const core = getCorePath(outline);
const later = listLaterMilestones(outline);
const first = outline.milestones[0]!;
const second = outline.milestones[1]!;

function find(kind: ItemRef['kind'], id: string): OutlineItem {
  return itemsOf(outline).find((item) => item.kind === kind && item.id === id)!;
}

const warmUp = find('exercise', 'start/warm-up');
const fitLesson = find('lesson', 'scheduler/resources');
const fit = find('exercise', 'scheduler/node-resources-fit');
const replicaSet = find('exercise', 'controllers/replicaset');
const sideLesson = find('lesson', 'etcd/leases');
const sideExercise = find('exercise', 'etcd/lease');

let now = 0;
const grade = (progress: Progress, { id }: ItemRef, status: 'passed' | 'failed') =>
  recordGrading(progress, { exercise: id, status, points: 1, maxPoints: 1 }, ++now);
const fail = (progress: Progress, item: ItemRef) => grade(progress, item, 'failed');
const finish = (progress: Progress, item: ItemRef) =>
  item.kind === 'lesson'
    ? markLessonRead(progress, item.id, ++now)
    : grade(progress, item, 'passed');
const finished = (...items: ItemRef[]) => items.reduce(finish, noProgress);
const pastCore = markEndSeen(finished(...core), 'short-way');

/** Returns the course with an active assignment. Its bonus exercises are listed first. */
function assign(required: readonly ItemRef[], bonus: readonly ItemRef[] = []): Outline {
  const list = (items: readonly ItemRef[]) =>
    listAssignedItems(outline, { lessons: [], exercises: items.map(({ id }) => id) });
  const assignment: Partial<ResolvedAssignment> = {
    items: list([...bonus, ...required]),
    required: list(required),
    isActive: true,
  };
  return { ...outline, assignment: assignment as ResolvedAssignment };
}

describe('a detour from the core path', () => {
  it.each<[string, Progress, unknown]>([
    ['the lesson after the one they read last', finished(warmUp, fitLesson), fit],
    [
      'where they had jumped back to',
      finished(second.items[0]!, warmUp),
      first.items[first.items.indexOf(warmUp) + 1],
    ],
    ['the exercise that they had started', fail(finished(warmUp), fit), fit],
    [
      'the exercise that they had started after a milestone',
      fail(finished(...first.items), replicaSet),
      replicaSet,
    ],
    ['the checkpoint that was due', finished(...first.items), toStep('checkpoint', first)],
  ])('leads back to %s', (_, before, next) => {
    const after = finish(before, sideLesson);
    expect(isOnCorePath(outline, after)).toBe(true);
    expect(nextStep(outline, after)).toEqual(next);
    expect(stepAfter(outline, after, sideLesson)).toEqual(next);
    expect(stepAfter(outline, finish(after, sideExercise), sideLesson)).toEqual(next);
  });

  it("goes on to the side lesson's exercise if the learner moves on without finishing it", () => {
    expect(stepAfter(outline, noProgress, sideLesson)).toBe(sideExercise);
  });
});

describe('leaving the core path', () => {
  const readIn011 = (progress: Progress) => markLessonRead(progress, sideLesson.id, ++now, false);

  it.each<[string, Outline, Progress, boolean]>([
    ['passes a side exercise', outline, finished(sideExercise), true],
    ['chooses to leave', outline, setLeftCorePath(noProgress, true), false],
    ['reads an assigned side lesson', assign([sideExercise]), finished(sideLesson), false],
    ["reads a side lesson that isn't assigned", assign([fit]), finished(sideLesson), true],
    [
      'left in 0.11.0 and passes a core exercise',
      outline,
      finish(readIn011(noProgress), fit),
      false,
    ],
    [
      'left in 0.11.0 and reads a core lesson',
      outline,
      finish(readIn011(noProgress), fitLesson),
      true,
    ],
  ])('depends on what the learner does: %s', (_, course, progress, staysOnIt) => {
    expect(isOnCorePath(course, progress)).toBe(staysOnIt);
  });

  it('makes Next follow the side path', () => {
    const left = setLeftCorePath(finished(sideLesson, sideExercise), true);
    const { items } = later.find((each) => each.items.includes(sideExercise))!;
    expect(nextStep(outline, left)).toBe(items[items.indexOf(sideExercise) + 1]);
  });
});

describe('an assignment', () => {
  const withBonus = assign([fit], [sideExercise]);

  it.each<[string, Outline, Progress, OutlineItem | undefined]>([
    ['comes before the core path', assign([sideExercise]), noProgress, sideLesson],
    ['puts required work before a bonus', withBonus, noProgress, fitLesson],
    ['continues a bonus in progress', withBonus, fail(noProgress, sideExercise), sideExercise],
    ["continues with a bonus lesson's exercise", withBonus, finished(sideLesson), sideExercise],
    ['offers the bonus at the end', withBonus, finished(fitLesson, fit), sideLesson],
    ['starts with the warm-up, even as a bonus', assign([fit], [warmUp]), noProgress, warmUp],
    [
      'is followed by nothing',
      assign([sideExercise]),
      finished(sideLesson, sideExercise),
      undefined,
    ],
  ])('%s', (_, course, progress, next) => {
    expect(nextStep(course, progress)).toBe(next);
  });

  it("doesn't lead to a bonus exercise after a lesson that isn't its own", () => {
    const progress = finished(sideLesson, second.items[0]!);
    expect(nextItem(withBonus, progress)).toBe(fitLesson);
  });

  it('ends with the checkpoint of a later milestone that it finishes, even on the core path', () => {
    const exercises = later[0]!.items.filter(isExercise);
    expect(nextStep(assign(exercises), finished(...exercises))).toEqual(
      toStep('checkpoint', later[0]!),
    );
  });

  it('is ignored once it has closed', () => {
    const { assignment } = assign([sideExercise]);
    const closed = { ...outline, assignment: { ...assignment!, isActive: false } };
    expect(nextStep(closed, noProgress)).toBe(warmUp);
  });

  it('provides the exercise for a command, unless the learner is working on another', () => {
    const course = assign([sideExercise]);
    expect(currentExercise(course, finished(fitLesson))?.id).toBe(sideExercise.id);
    expect(currentExercise(course, fail(noProgress, fit))?.id).toBe(fit.id);
  });

  it.each<[string, OutlineItem[], Progress, string[]]>([
    ['a whole milestone', [warmUp, fit, sideExercise], noProgress, [fit.id]],
    ['the rest of a milestone', [fit], finished(warmUp), [fit.id]],
    ['part of a milestone', [fit], noProgress, []],
    ['something after a milestone', [sideExercise], finished(...first.items), []],
  ])('lists a checkpoint only after what it finishes: %s', (_, exercises, progress, closing) => {
    const steps = listAssignedSteps(assign(exercises), progress);
    const beforeCheckpoints = steps.filter((_, index) => steps[index + 1]?.kind === 'checkpoint');
    expect(beforeCheckpoints.map(({ id }) => id)).toEqual(closing);
  });
});

describe('Next', () => {
  const [one, two] = later;

  it('leads to the adjacent item for someone who is rereading', () => {
    expect(stepAfter(outline, finished(...first.items), fitLesson)).toBe(fit);
  });

  it('asks before it enters a later milestone, but not within one', () => {
    const inOne = setCurrent(skipCheckpoint(pastCore, one!.id), one!.items[0]!);
    expect(stepAfter(outline, inOne, two!.items[0]!)).toBe(two!.items[1]);
    expect(stepAfter(outline, inOne, one!.items.at(-1)!)).toEqual(toStep('milestone', two!));
    expect(stepAfter(outline, inOne, fitLesson)).toBe(fit);
  });

  it('goes on to the first later milestone with work left, not to a lesson that was skipped', () => {
    const progress = one!.items.slice(1).reduce(finish, pastCore);
    expect(nextItem(outline, progress)).toBe(two!.items[0]);
  });

  it('stays in the milestone that the learner has chosen', () => {
    const progress = finish(pastCore, two!.items[0]!);
    expect(nextMilestone(outline, progress)).toBe(two);
    expect(stepAfterCheckpoint(outline, progress, one!)).toBe(two!.items[1]);
  });

  it("doesn't recommend a finished milestone, or the one that the learner is leaving", () => {
    const stuck = fail(two!.items.reduce(finish, pastCore), one!.items.findLast(isExercise)!);
    expect(stepAfterCheckpoint(outline, stuck, one!)).toEqual(toStep('milestone', later[2]!));
  });

  it("goes back to the learner's place after they repeat an earlier checkpoint", () => {
    const progress = fail(finished(...first.items), replicaSet);
    expect(stepAfterCheckpoint(outline, progress, first)).toBe(replicaSet);
  });

  it('skips what is already done after a checkpoint', () => {
    const progress = finished(...second.items.slice(0, -1), ...first.items);
    expect(stepAfterCheckpoint(outline, progress, first)).toBe(replicaSet);
  });

  it('has a title for each kind of step', () => {
    const steps = [toStep('checkpoint', second), toStep('milestone', one!), warmUp];
    expect(steps.map(formatStepTitle)).toEqual([
      'Checkpoint 2',
      'Choose a milestone',
      titleOf(warmUp),
    ]);
  });
});
