import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { markSkipped } from '../progress/decisions.ts';
import { clearStatus, recordGrading } from '../progress/exercise-progress.ts';
import {
  markEndSeen,
  markLessonRead,
  noProgress,
  type Progress,
} from '../progress/progress-state.ts';
import {
  formatPathProgress,
  milestoneMinutesLeft,
  minutesLeft,
  nextMilestone,
} from './active-path.ts';
import { readCourseOutline } from './course-outline.ts';
import { announceMilestone } from './milestones.ts';
import { nextStep } from './next-step.ts';
import { getCorePath, listCoreMilestones } from './outline.ts';

const { outline } = await readCourseOutline(courseRoot);
const milestones = listCoreMilestones(outline);
const fit = 'scheduler/node-resources-fit';

const pass = (...ids: string[]) =>
  ids.reduce(
    (progress, exercise, index) =>
      recordGrading(progress, { exercise, status: 'passed', points: 100, maxPoints: 100 }, index),
    noProgress,
  );

it('puts every item of the core path in exactly one milestone', () => {
  expect(milestones.flatMap(({ items }) => items)).toEqual(getCorePath(outline));
});

it('keeps the first milestone short enough for one evening', () => {
  expect(minutesLeft(milestones[0]!.items, noProgress)).toBeLessThanOrEqual(75);
});

it.each(milestones)('fits milestone $number and its checkpoint into two hours', (milestone) => {
  expect(milestoneMinutesLeft(milestone, noProgress)).toBeLessThanOrEqual(120);
});

const skipCheckpoint = (progress: Progress, id: string): Progress =>
  markSkipped(progress, [`checkpoint ${id}`], 0);

it('moves on after the checkpoint, even if a lesson was skipped', () => {
  expect(nextMilestone(outline, pass('start/warm-up'))?.number).toBe(1);
  const built = pass('start/warm-up', fit);
  expect(nextMilestone(outline, built)?.number).toBe(1);
  expect(nextMilestone(outline, skipCheckpoint(built, fit))?.number).toBe(2);
});

it('stays put while the learner looks ahead', () => {
  const progress = markLessonRead(noProgress, 'proxy/service-proxy', 0);
  expect(nextMilestone(outline, progress)?.title).toBe('Schedule a Pod');
});

it('has no next milestone at the end of the core path', () => {
  const exercises = getCorePath(outline).filter(({ kind }) => kind === 'exercise');
  const ids = exercises.map(({ id }) => id);
  expect(nextMilestone(outline, skipCheckpoint(pass(...ids), ids.at(-1)!))).toBeUndefined();
});

it('announces a milestone at its last exercise, and only when it is reached', () => {
  const reached = pass('start/warm-up', fit);
  expect(announceMilestone(outline, reached, fit)).toBe('Milestone 1 of 8 built: Schedule a Pod.');
  expect(announceMilestone(outline, reached, 'start/warm-up')).toBeUndefined();
  expect(announceMilestone(outline, pass(fit), fit)).toBeUndefined();
});

it('announces a milestone when the exercise that was skipped passes', () => {
  const reached = pass(fit, 'start/warm-up');
  expect(announceMilestone(outline, reached, 'start/warm-up')).toContain('Milestone 1 of 8');
});

it('keeps a milestone when its file is reset, but no longer counts the file as built', () => {
  const progress = clearStatus(skipCheckpoint(pass('start/warm-up', fit), fit), fit);
  expect(nextMilestone(outline, progress)?.number).toBe(2);
  expect(formatPathProgress(outline, progress)).toContain('Core path: 0 of 8 built');
});

it('stays on the core path when an exercise off it is graded', () => {
  const before = pass('start/warm-up', fit);
  const verdict = { exercise: 'etcd/lease', status: 'failed', points: 0, maxPoints: 100 } as const;
  const after = recordGrading(before, verdict, 9);
  expect(nextStep(outline, after)).toEqual(nextStep(outline, before));
  expect(formatPathProgress(outline, after)).toBe(formatPathProgress(outline, before));
});

it('names the next milestone in the progress summary', () => {
  expect(formatPathProgress(outline, noProgress)).toMatch(
    /^Next milestone: Schedule a Pod, about 1 h 20 to go/m,
  );
});

it('shows no time left at the finish, until the learner takes on something else', () => {
  const ids = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
  const finished = markEndSeen(pass(...ids), 'short-way');
  expect(formatPathProgress(outline, finished)).toBe('Core path: 8 of 8 built.');
  expect(formatPathProgress(outline, markEndSeen(pass(...ids, 'etcd/lease'), 'short-way'))).toMatch(
    /^Full course: 9 of \d+ built, about \d+ h left/,
  );
});
