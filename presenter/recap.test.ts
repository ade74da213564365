import { describe, expect, it } from 'vitest';
import { courseRoot } from '../grader/index.ts';
import { readCourseOutline } from '../learner/outline/course-outline.ts';
import { isExercise, itemsOf, titleOf } from '../learner/outline/outline.ts';
import { recordGrading } from '../learner/progress/exercise-progress.ts';
import {
  markGoalReached,
  markLessonRead,
  markVisited,
  noProgress,
  type Progress,
  reviewQuestion,
  setPlace,
} from '../learner/progress/progress-state.ts';
import { formatRecap, isBackFromBreak } from './recap.ts';

const { outline } = await readCourseOutline(courseRoot);
const day = (number: number) => Date.UTC(2026, 4, number);
const lesson = 'scheduler/resources';
const read = markLessonRead(noProgress, lesson, day(1));
const pass = (progress: Progress, exercise: string, time: number) =>
  recordGrading(progress, { exercise, status: 'passed', points: 1, maxPoints: 1 }, time);

it('a break starts a week after the last thing that the learner did', () => {
  expect(isBackFromBreak(outline, read, day(8) - 1)).toBe(false);
  expect(isBackFromBreak(outline, read, day(8))).toBe(true);
});

it.each<[string, Progress]>([
  ['a visit', markVisited(read, day(5))],
  ['a goal', markGoalReached(read, 'bookshop', day(5))],
  ['an answer', reviewQuestion(read, lesson, 'idle-node', 0, day(5))],
  ['a pass', { ...pass(read, 'etcd/watch', day(5)), changedAt: {} }],
  ['work on another exercise', { ...read, changedAt: { current: day(5) } }],
])('%s postpones the recap', (_, progress) => {
  expect(isBackFromBreak(outline, progress, day(11))).toBe(false);
  expect(isBackFromBreak(outline, progress, day(12))).toBe(true);
});

it('has nothing to recap for someone who only looked around', () => {
  expect(isBackFromBreak(outline, markVisited(noProgress, day(1)), day(30))).toBe(false);
});

it('names the milestone that was built, and the exercise that was left open', () => {
  const [first, second] = outline.milestones;
  const built = first!.items
    .filter(({ kind }) => kind === 'exercise')
    .reduce((progress, { id }) => pass(progress, id, day(2)), read);
  expect(formatRecap(outline, setPlace(built, { screen: 'exercise', id: second!.id }))).toEqual([
    expect.stringContaining(`You've built everything for “${first!.title}”. Your code passes`),
    expect.stringMatching(/^You stopped partway through “/),
    expect.stringMatching(/^Next: /),
  ]);
});

describe('the recap', () => {
  const [first, second] = outline.milestones;
  const [warmUp, fit] = first!.items.filter(isExercise);
  const readLesson = first!.items.find(({ id }) => id === lesson)!;
  const built = pass(pass(read, warmUp!.id, day(2)), fit!.id, day(3));

  it('has no line about code for someone who has only read', () => {
    expect(formatRecap(outline, read)).toEqual([
      `You stopped after “${titleOf(readLesson)}”.`,
      `Next: ${titleOf(warmUp!)}`,
    ]);
  });

  it('names the exercise that passed last, and no milestone that is half built', () => {
    const ids = [fit!.id, 'controllers/operator', 'etcd/lease'];
    const progress = ids.reduce((before, id, index) => pass(before, id, day(2 + index)), read);
    const latest = itemsOf(outline).find(({ id }) => id === ids.at(-1))!;
    expect(formatRecap(outline, progress)[0]).toBe(
      `Your code passes 3 exercises, most recently “${titleOf(latest)}”.`,
    );
  });

  it.each<[string, Progress['place'], string]>([
    ['the map', { screen: 'home', id: second!.id }, `after “${titleOf(fit!)}”`],
    ['a lesson', { screen: 'lesson', id: lesson }, `after “${titleOf(readLesson)}”`],
    [
      'an unfinished exercise',
      { screen: 'exercise', id: second!.id },
      `partway through “${titleOf(second!.items.findLast(isExercise)!)}”`,
    ],
    [
      'a checkpoint',
      { screen: 'exercise', id: first!.id, inCheckpoint: true },
      'partway through “Checkpoint 1”',
    ],
  ])('says where the learner stopped if they quit in %s', (_, place, stop) => {
    expect(formatRecap(outline, setPlace(built, place)).slice(1)).toEqual([
      `You stopped ${stop}.`,
      'Next: Checkpoint 1',
    ]);
  });

  it('leaves out a place that the course no longer has', () => {
    const progress = setPlace(read, { screen: 'lesson', id: 'etcd/gone' });
    expect(formatRecap(outline, progress)).toEqual([`Next: ${titleOf(warmUp!)}`]);
  });
});
