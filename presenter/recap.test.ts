import { expect, it } from 'vitest';
import { courseRoot } from '../grader/index.ts';
import { readCourseOutline } from '../learner/outline/course-outline.ts';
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
import { findRecapLessons, formatRecap, isBackFromBreak } from './recap.ts';

const { outline } = await readCourseOutline(courseRoot);
const day = (number: number) => Date.UTC(2026, 4, number);
const lesson = 'scheduler/resources';
const read = markLessonRead(noProgress, lesson, day(1));

it('a break starts a week after the last thing that the learner did', () => {
  expect(isBackFromBreak(outline, read, day(8) - 1)).toBe(false);
  expect(isBackFromBreak(outline, read, day(8))).toBe(true);
});

it.each<[string, Progress]>([
  ['a visit', markVisited(read, day(5))],
  ['a goal', markGoalReached(read, 'bookshop', day(5))],
  ['an answer', reviewQuestion(read, lesson, 'idle-node', 0, day(5))],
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
    .map(({ id }) => ({ exercise: id, status: 'passed' as const, points: 1, maxPoints: 1 }))
    .reduce((progress, verdict) => recordGrading(progress, verdict, day(2)), read);
  expect(formatRecap(outline, setPlace(built, { screen: 'exercise', id: second!.id }))).toEqual([
    expect.stringContaining(`You've built everything for “${first!.title}”. Your code passes`),
    expect.stringMatching(/^You stopped partway through “/),
    expect.stringMatching(/^Next: /),
  ]);
});

it('only asks about lessons that were read', () => {
  expect(findRecapLessons(outline, read)?.lessons).toEqual([lesson]);
  expect(findRecapLessons(outline, noProgress)).toBeUndefined();
});
