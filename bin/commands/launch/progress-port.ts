import { stepsOf } from '../../../grader/index.ts';
import { keepGrading } from '../../../learner/grading/keep-grading.ts';
import * as state from '../../../learner/progress/progress-state.ts';
import { lastVerdict } from '../../../learner/progress/verdicts.ts';
import type { ProgressPort } from '../../tui/ports.ts';
import type { LearnerDesk } from './learner-desk.ts';

type Change = (progress: state.Progress) => state.Progress;

/** Progress for the screens, kept in the workspace; before there is one nothing is kept. */
export function progressPort(desk: LearnerDesk): ProgressPort {
  const update = (change: Change) => void desk.session?.progress.update(change);
  return {
    read: () => desk.session?.progress.read() ?? state.noProgress,
    keepPlace: (place) => update((before) => state.setPlace(before, place)),
    keepShowsAll: (all) => update((before) => state.setShowsAll(before, all)),
    keepSeenEnd: (end) => update((before) => state.markEndSeen(before, end)),
    keepPosition: (lesson, position) =>
      update((before) => state.setPosition(before, lesson, position)),
    keepRead: (lesson) => update((before) => state.markLessonRead(before, lesson, Date.now())),
    keepAnswer: (lesson, question, choice) =>
      update((before) => state.answerQuestion(before, lesson, question, choice)),
    keepBrief: (exercise, position) =>
      update((before) => state.setBriefPosition(before, exercise, position)),
    keepHint: (exercise, group, rungs) =>
      update((before) => state.revealHint(before, exercise, group, rungs)),
    keepSolutionSeen: (exercise) => update((before) => state.markSolutionSeen(before, exercise)),
    keepGoalHint: (goal, hints) => update((before) => state.revealGoalHint(before, goal, hints)),
    keepGoalReached: (goal) => update((before) => state.markGoalReached(before, goal, Date.now())),
    keepVerdict: (record, asked) => {
      const { session } = desk;
      const exercise = session?.catalog.find(({ id }) => id === record.exercise);
      if (session && exercise)
        keepGrading(session, record, stepsOf(exercise), { asked, now: Date.now() });
    },
    lastVerdict: (exercise) =>
      desk.session ? lastVerdict(desk.session.workspace, exercise) : null,
  };
}
