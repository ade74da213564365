import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { answerCheckpoint } from '../outline/checkpoints.ts';
import { chooseMilestone, markSkipped } from './decisions.ts';
import { recordGrading, revealHint } from './exercise-progress.ts';
import { dateAnswers } from './merge-answers.ts';
import { dateChoices, diffProgress, mergeProgress } from './merge-progress.ts';
import { parseProgress, serializeSharedProgress } from './progress-format.ts';
import {
  type Answer,
  answerQuestion,
  type ExerciseProgress,
  type GoalProgress,
  type LessonProgress,
  markGoalReached,
  markLessonRead,
  noProgress,
  type Progress,
  setLanguage,
  setShowsAll,
} from './progress-state.ts';

type Action = (progress: Progress, value: number, now: number) => Progress;

const question = { lesson: 'a', id: 'q', choices: [] };
const actions: Action[] = [
  (progress, value) => answerQuestion(progress, 'a', 'q', value),
  (progress, value, now) => answerCheckpoint(progress, 'x', question, value, now),
  (progress, value, now) => markLessonRead(progress, `lesson ${value}`, now),
  (progress, value, now) => markGoalReached(progress, `goal ${value}`, now),
  (progress, value) => setLanguage(progress, ['en', 'zh-CN'][value]),
  (progress, value) => setShowsAll(progress, value > 0),
  (progress, value) => revealHint(progress, 'x', 'put', value),
  (progress, value, now) => markSkipped(progress, [`lesson ${value}`], now),
  (progress, value, now) => chooseMilestone(progress, ['x', 'y'][value], now),
  (progress, points, now) => {
    const status = points === 2 ? 'passed' : 'failed';
    const details = { hash: [undefined, 'h1', 'h2'][points]!, steps: [`step ${points}`] };
    return recordGrading(
      progress,
      { exercise: 'x', status, points, maxPoints: 2, ...details },
      now,
    );
  },
];

/** A computer's progress. Its clock jumps around, and an earlier version of the course dates nothing. */
const computer = fc
  .array(
    fc.record({
      action: fc.constantFrom(actions[0]!, ...actions),
      value: fc.nat(2),
      now: fc.integer({ min: 2, max: 5 }),
      isDated: fc.boolean(),
    }),
  )
  .map((steps) =>
    steps.reduce((before: Progress, { action, value, now, isDated }) => {
      const after = action(before, value, now);
      return isDated ? dateAnswers(before, dateChoices(before, after, now), now) : after;
    }, noProgress),
  );

/** Returns what a new computer would learn from this progress, with its sets sorted. */
function getShared(progress: Progress): unknown {
  const text = JSON.stringify(mergeProgress(noProgress, progress));
  return JSON.parse(text, (_, value) => (Array.isArray(value) ? value.toSorted() : value));
}

it('merges to the same progress in any order, however often', async () => {
  const property = fc.property(computer, computer, computer, (a, b, c) => {
    const ab = mergeProgress(a, b);
    const abc = mergeProgress(ab, c);
    expect(getShared(mergeProgress(b, a))).toEqual(getShared(ab));
    expect(getShared(mergeProgress(a, mergeProgress(b, c)))).toEqual(getShared(abc));
    expect(getShared(mergeProgress(a, a))).toEqual(getShared(a));
    expect(mergeProgress(abc, c)).toBe(abc);
  });
  await fc.assert(property, { seed: 1, numRuns: 400 });
});

it('keeps the earliest first answer and the latest last one', () => {
  const answer = (before: Progress, choice: number, now: number) =>
    dateAnswers(before, answerQuestion(before, 'a', 'q', choice), now);
  const laptop = answer(answer(noProgress, 3, 10), 0, 30);
  const desktop = answer(answer(noProgress, 1, 20), 2, 25);
  expect(mergeProgress(desktop, laptop).lessons.a?.answers.q).toMatchObject({ first: 3, last: 0 });
});

describe('every field', () => {
  // `Required` makes a new field a type error here, until it has a value on both computers.
  const answer: Required<Answer> = { first: 1, last: 2, firstAt: 10, lastAt: 40, reviewedAt: 30 };
  const lesson: Required<LessonProgress> = {
    readAt: 10,
    position: { block: 1, line: 1 },
    answers: { q: answer },
  };
  const exercise: Required<ExerciseProgress> = {
    status: 'passed',
    points: 5,
    maxPoints: 5,
    passingSteps: ['put', 'get'],
    bestPoints: 5,
    attempts: 3,
    attemptHash: 'h1',
    steps: ['get', 'put'],
    firstPassedAt: 10,
    hints: { put: 2, get: 1 },
    solutionSeen: true,
    checkpoint: 'finished',
    checkpointQuestions: ['a#q', 'a#r'],
    brief: { block: 1, line: 1 },
  };
  const goal: Required<GoalProgress> = { reachedAt: 10, isPractice: true, hints: 2 };
  const ahead: Required<Progress> = {
    place: { screen: 'lesson', id: 'a' },
    current: { kind: 'exercise', id: 'x' },
    lessons: { a: lesson },
    exercises: { x: exercise },
    goals: { bakery: goal },
    showsAll: false,
    milestone: 'etcd',
    skipped: { a: 40 },
    seenEnd: 'core',
    language: 'en',
    changedAt: { current: 40, showsAll: 40, milestone: 40, seenEnd: 40, language: 40 },
    visitedAt: 40,
    sharedFiles: ['ahead.json'],
  };
  const position = { block: 2, line: 2 };
  const ownStatus = {
    status: 'failed',
    points: 1,
    maxPoints: 4,
    passingSteps: ['get'],
    brief: position,
  } as const;
  const behind: Required<Progress> = {
    place: { screen: 'exercise', id: 'y' },
    current: { kind: 'exercise', id: 'y' },
    lessons: {
      a: { readAt: 20, position, answers: { q: { first: 0, last: 0, firstAt: 20, lastAt: 20 } } },
    },
    exercises: {
      x: {
        ...ownStatus,
        bestPoints: 1,
        attempts: 2,
        attemptHash: 'h2',
        steps: ['get'],
        firstPassedAt: 20,
        hints: { put: 1 },
        solutionSeen: false,
        checkpoint: 'skipped',
        checkpointQuestions: ['a#q'],
      },
    },
    goals: { bakery: { reachedAt: 20, isPractice: true, hints: 1 } },
    showsAll: true,
    milestone: 'scheduler',
    skipped: { a: 20 },
    seenEnd: 'first',
    language: 'zh-CN',
    changedAt: { current: 20, showsAll: 20, milestone: 20, seenEnd: 20, language: 20 },
    visitedAt: 20,
    sharedFiles: ['behind.json'],
  };

  it.each([
    ['directly', ahead],
    [
      'through a shared file',
      parseProgress(serializeSharedProgress(diffProgress(noProgress, ahead)), ''),
    ],
  ])('reaches the other computer %s, unless it belongs to one computer', (_, theirs) => {
    expect(mergeProgress(behind, theirs as Progress)).toEqual({
      ...ahead,
      place: noProgress.place,
      lessons: { a: { ...lesson, position } },
      exercises: { x: { ...exercise, ...ownStatus } },
      goals: { bakery: { ...goal, hints: 1 } },
      visitedAt: behind.visitedAt,
      sharedFiles: behind.sharedFiles,
    });
  });

  it('survives a merge with a computer that is behind', () => {
    expect(mergeProgress(ahead, behind)).toEqual(ahead);
  });

  it('counts a goal as practice only if it was practice wherever it was reached', () => {
    const reached = { ...noProgress, goals: { bakery: { reachedAt: 20, hints: 2 } } };
    const merged = { reachedAt: 10, hints: 2 };
    expect(mergeProgress(ahead, reached).goals?.bakery).toEqual(merged);
    expect(mergeProgress(reached, ahead).goals?.bakery).toEqual(merged);
  });
});
