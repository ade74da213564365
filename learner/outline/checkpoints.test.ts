import { describe, expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { markSkipped } from '../progress/decisions.ts';
import { exerciseProgress, recordGrading, withExercise } from '../progress/exercise-progress.ts';
import { diffProgress, mergeProgress } from '../progress/merge-progress.ts';
import { parseProgress, serializeSharedProgress } from '../progress/progress-format.ts';
import {
  answerQuestion,
  markEndSeen,
  markGoalReached,
  markLessonRead,
  noProgress,
  type Progress,
  reviewQuestion,
  setCurrent,
} from '../progress/progress-state.ts';
import {
  answerCheckpoint,
  getCheckpointStatus,
  listCheckpointLessons,
  pickQuestions,
  pickRemainingQuestions,
} from './checkpoints.ts';
import { readCourseOutline } from './course-outline.ts';
import { nextStep } from './next-step.ts';

const { outline } = await readCourseOutline(courseRoot);
const milestones = outline.milestones;
const fit = 'scheduler/node-resources-fit';

const pass = (...ids: string[]): Progress =>
  ids.reduce(
    (progress, exercise, index) =>
      recordGrading(progress, { exercise, status: 'passed', points: 1, maxPoints: 1 }, index + 1),
    noProgress,
  );
const first = pass('start/warm-up', fit);

const skipCheckpoint = (progress: Progress, id: string): Progress =>
  markSkipped(progress, [`checkpoint ${id}`], 7);
const right = 0;
const wrong = 1;
const choices = [{ correct: true }, { correct: false }];
const questions = ['a', 'b', 'c', 'd'].flatMap((lesson) =>
  ['1', '2'].map((id) => ({ lesson, id, choices })),
);
const pick = (progress: Progress): string[] =>
  pickQuestions(questions, progress).map(({ lesson, id }) => lesson + id);

describe('the questions', () => {
  const allRight = questions.reduce(
    (progress, { lesson, id }) => answerQuestion(progress, lesson, id, right),
    noProgress,
  );

  it('start with missed ones, then skipped ones from other lessons', () => {
    const progress = answerQuestion(answerQuestion(noProgress, 'a', '1', right), 'b', '2', wrong);
    expect(pick(progress)).toEqual(['b2', 'a2', 'd1']);
  });

  it('leave the last place to the latest lesson, unless it already has one', () => {
    const miss = (...ids: string[]): Progress =>
      ids.reduce((progress, id) => answerQuestion(progress, id[0]!, id[1]!, wrong), noProgress);
    expect(pick(miss('a1', 'b1', 'c1'))).toEqual(['a1', 'b1', 'd1']);
    expect(pick(miss('a1', 'a2', 'd2'))).toEqual(['a1', 'd2', 'a2']);
  });

  it('include a missed one until a checkpoint gets the right answer', () => {
    const retried = answerQuestion(answerQuestion(noProgress, 'd', '2', wrong), 'd', '2', right);
    expect(pick(retried)[0]).toBe('d2');
    expect(pick(reviewQuestion(retried, 'd', '2', wrong, 1))[0]).toBe('d2');
    expect(pick(reviewQuestion(retried, 'd', '2', right, 1))).not.toContain('d2');
  });

  it.each([noProgress, allRight])("don't repeat until all have been asked", (start) => {
    let progress = start;
    const asked = [1, 2, 3].flatMap((now) =>
      pickQuestions(questions, progress).map((question) => {
        progress = reviewQuestion(progress, question.lesson, question.id, right, now);
        return question;
      }),
    );
    expect(new Set(asked).size).toBe(questions.length);
  });

  it('come from the lessons so far, without those that the learner jumped over', () => {
    expect(listCheckpointLessons(outline, first, milestones[2]!)).toEqual([
      'course/the-whole',
      'scheduler/resources',
      'kubelet/pod-sync',
    ]);
  });
});

describe('a checkpoint', () => {
  const due = (progress: Progress) => {
    const step = nextStep(outline, progress);
    return step?.kind === 'checkpoint' ? step.milestone.number : undefined;
  };

  it('is due once its milestone is reached, in whichever order', () => {
    expect(due(pass(fit))).toBeUndefined();
    expect(due(first)).toBe(1);
    expect(due(pass(fit, 'start/warm-up'))).toBe(1);
  });

  it('stays due until the learner skips it', () => {
    expect(due(skipCheckpoint(first, fit))).toBeUndefined();
    expect(due(markLessonRead(first, 'controllers/replicasets', 9))).toBe(1);
  });

  it("isn't due for someone who was already past it", () => {
    const later = pass('start/warm-up', fit, 'controllers/replicaset');
    expect(due(setCurrent(later, fit))).toBe(2);
    expect(due(markEndSeen(later, 'short-way'))).toBeUndefined();
  });

  const milestone = milestones[0]!;
  const answer = (progress: Progress, question: (typeof questions)[number]): Progress =>
    answerCheckpoint(progress, fit, question, wrong, 5);

  it('is finished by its goal, not by its questions', () => {
    const answered = questions.slice(0, 3).reduce(answer, first);
    expect(getCheckpointStatus(milestone, answered)).toBe('started');
    expect(due(answered)).toBe(1);
    for (const before of [first, answered, skipCheckpoint(answered, fit)]) {
      const reached = markGoalReached(before, milestone.goal, 9);
      expect(getCheckpointStatus(milestone, reached)).toBe('finished');
      expect(due(reached)).toBeUndefined();
    }
  });

  it("doesn't repeat a question that was answered on either computer", () => {
    const here = answer(first, questions[0]!);
    const there = answer(first, questions[2]!);
    const shared = parseProgress(
      serializeSharedProgress(diffProgress(here, there)),
      '',
    ) as Progress;
    for (const merged of [mergeProgress(here, shared), mergeProgress(there, here)]) {
      expect(pickRemainingQuestions(questions, merged, milestone)).toMatchObject([{ lesson: 'd' }]);
      expect(diffProgress(merged, shared)).toEqual({});
    }
  });

  it('stays finished on every computer if an older version finished it', () => {
    const before = answerQuestion(first, 'd', '2', wrong);
    const finished = { ...exerciseProgress(before, fit), checkpoint: 'finished' } as const;
    const here = withExercise(reviewQuestion(before, 'd', '2', right, 5), fit, finished);
    const there = skipCheckpoint(before, fit);
    const shared = parseProgress(
      serializeSharedProgress(diffProgress(there, here)),
      '',
    ) as Progress;
    for (const merged of [mergeProgress(there, shared), mergeProgress(here, there)]) {
      expect(getCheckpointStatus(milestone, skipCheckpoint(merged, fit))).toBe('finished');
      expect(pickRemainingQuestions(questions, merged, milestone)).toEqual([]);
      expect(pick(merged)).not.toContain('d2');
    }
  });
});

describe('a milestone that 0.10.0 closed with another goal', () => {
  const database = { id: 'controllers/statefulset', goal: 'counting-house' };
  const stored = { ...noProgress, goals: { cellar: { hints: 1, reachedAt: 5 } } };
  const practiced = markGoalReached(noProgress, 'cellar', 9);
  const share = (to: Progress, from: Progress) =>
    mergeProgress(
      to,
      parseProgress(serializeSharedProgress(diffProgress(to, from)), '') as Progress,
    );

  it('stays finished if that version reached the goal, on every computer', () => {
    const replayed = markGoalReached(stored, 'cellar', 9);
    for (const progress of [stored, replayed, share(practiced, stored), share(stored, practiced)])
      expect(getCheckpointStatus(database, progress)).toBe('finished');
  });

  it("isn't finished by playing that goal now, for example in a drill", () => {
    for (const progress of [practiced, share(noProgress, practiced)])
      expect(getCheckpointStatus(database, progress)).toBe('open');
  });
});
