import { getExerciseSteps } from '../../../grader/index.ts';
import {
  answerQuestion,
  keepGrading,
  lastVerdict,
  markEndSeen,
  markGoalReached,
  markLessonRead,
  markSolutionSeen,
  noProgress,
  type Progress,
  revealGoalHint,
  revealHint,
  setBriefPosition,
  setPlace,
  setPosition,
  setShowsAll,
} from '../../../learner/index.ts';
import type { ProgressPort } from '../../tui/ports.ts';
import type { LearnerDesk } from './learner-desk.ts';

type Change = (progress: Progress) => Progress;

/** Progress for the screens, kept in the workspace; before there is one nothing is kept. */
export function progressPort(desk: LearnerDesk): ProgressPort {
  const update = (change: Change) => void desk.session?.progress.update(change);
  return {
    read: () => desk.session?.progress.read() ?? noProgress,
    keepPlace: (place) => update((before) => setPlace(before, place)),
    keepShowsAll: (all) => update((before) => setShowsAll(before, all)),
    keepSeenEnd: (end) => update((before) => markEndSeen(before, end)),
    keepPosition: (lesson, position) => update((before) => setPosition(before, lesson, position)),
    keepRead: (lesson) => update((before) => markLessonRead(before, lesson, Date.now())),
    keepAnswer: (lesson, question, choice) =>
      update((before) => answerQuestion(before, lesson, question, choice)),
    keepBrief: (exercise, position) =>
      update((before) => setBriefPosition(before, exercise, position)),
    keepHint: (exercise, group, rungs) =>
      update((before) => revealHint(before, exercise, group, rungs)),
    keepSolutionSeen: (exercise) => update((before) => markSolutionSeen(before, exercise)),
    keepGoalHint: (goal, hints) => update((before) => revealGoalHint(before, goal, hints)),
    keepGoalReached: (goal) => update((before) => markGoalReached(before, goal, Date.now())),
    keepVerdict: (record, asked) => {
      const { session } = desk;
      const exercise = session?.catalog.find(({ id }) => id === record.exercise);
      if (session && exercise)
        keepGrading(session, record, getExerciseSteps(exercise), { asked, now: Date.now() });
    },
    lastVerdict: (exercise) =>
      desk.session ? lastVerdict(desk.session.workspace, exercise) : null,
  };
}
