import { getExerciseSteps } from '../../../grader/index.ts';
import {
  answerQuestion,
  markEndSeen,
  markGoalReached,
  markLessonRead,
  markSolutionSeen,
  noProgress,
  type Progress,
  readLastVerdict,
  revealGoalHint,
  revealHint,
  saveGrading,
  setBriefPosition,
  setPlace,
  setPosition,
  setShowsAll,
} from '../../../learner/index.ts';
import type { ProgressPort } from '../../tui/ports.ts';
import type { LearnerContext } from './learner-context.ts';

type Change = (progress: Progress) => Progress;

/**
 * Reads and saves the learner's progress for the terminal UI. Nothing is saved until a workspace
 * exists.
 */
export function createProgressPort(context: LearnerContext): ProgressPort {
  const update = (change: Change) => void context.session?.progress.update(change);
  return {
    read: () => context.session?.progress.read() ?? noProgress,
    keepPlace: (place) => update((before) => setPlace(before, place)),
    keepShowsAll: (all) => update((before) => setShowsAll(before, all)),
    keepSeenEnd: (ending) => update((before) => markEndSeen(before, ending)),
    keepPosition: (lesson, position) => update((before) => setPosition(before, lesson, position)),
    keepRead: (lesson) => update((before) => markLessonRead(before, lesson, Date.now())),
    keepAnswer: (lesson, question, choice) =>
      update((before) => answerQuestion(before, lesson, question, choice)),
    keepBrief: (exercise, position) =>
      update((before) => setBriefPosition(before, exercise, position)),
    keepHint: (exercise, group, level) =>
      update((before) => revealHint(before, exercise, group, level)),
    keepSolutionSeen: (exercise) => update((before) => markSolutionSeen(before, exercise)),
    keepGoalHint: (goal, hints) => update((before) => revealGoalHint(before, goal, hints)),
    keepGoalReached: (goal) => update((before) => markGoalReached(before, goal, Date.now())),
    keepVerdict: (record, requested) => {
      const { session } = context;
      const exercise = session?.catalog.find(({ id }) => id === record.exercise);
      if (session && exercise)
        saveGrading(session, record, getExerciseSteps(exercise), {
          requested,
          now: Date.now(),
        });
    },
    lastVerdict: (exercise) =>
      context.session ? readLastVerdict(context.session.workspace, exercise) : null,
  };
}
