import {
  answerCheckpoint,
  answerQuestion,
  chooseMilestone,
  finishFinale,
  markGoalReached,
  markLessonRead,
  markReviewShown,
  markSkipped,
  markSolutionSeen,
  markVisited,
  noProgress,
  type Progress,
  readVerdict,
  revealGoalHint,
  revealHint,
  reviewQuestion,
  saveGrading,
  setBriefPosition,
  setPlace,
  setPosition,
  setShowsAll,
} from '../../learner/index.ts';
import type { LearnerContext } from './learner-context.ts';
import type { ProgressPort } from './ports.ts';

type Change = (progress: Progress) => Progress;

/**
 * Reads and saves the learner's progress for a front end. Nothing is saved until a workspace
 * exists.
 */
export function createProgressPort(context: LearnerContext): ProgressPort {
  const update = (change: Change) => void context.session?.progress.update(change);
  return {
    read: () => context.session?.progress.read() ?? noProgress,
    savePlace: (place) => update((before) => markVisited(setPlace(before, place), Date.now())),
    saveMilestone: (id) => update((before) => chooseMilestone(before, id, Date.now())),
    saveSkips: (keys) => update((before) => markSkipped(before, keys, Date.now())),
    saveShowsAll: (all) => update((before) => setShowsAll(before, all)),
    saveEndingSeen: (ending) => update((before) => finishFinale(before, ending, Date.now())),
    saveLessonPosition: (lesson, position) =>
      update((before) => setPosition(before, lesson, position)),
    saveLessonRead: (lesson) => update((before) => markLessonRead(before, lesson, Date.now())),
    saveAnswer: (lesson, question, choice) =>
      update((before) => answerQuestion(before, lesson, question, choice)),
    saveCheckpointAnswer: (id, question, choice) =>
      update((before) => answerCheckpoint(before, id, question, choice, Date.now())),
    saveReviewShown: (questions) =>
      update((before) => markReviewShown(before, questions, Date.now())),
    saveReview: ({ lesson, id }, choice) =>
      update((before) => reviewQuestion(before, lesson, id, choice, Date.now())),
    saveBriefPosition: (exercise, position) =>
      update((before) => setBriefPosition(before, exercise, position)),
    saveHint: (exercise, group, level) =>
      update((before) => revealHint(before, exercise, group, level)),
    saveSolutionSeen: (exercise) => update((before) => markSolutionSeen(before, exercise)),
    saveGoalHint: (goal, hints) => update((before) => revealGoalHint(before, goal, hints)),
    saveGoalReached: (goal) => update((before) => markGoalReached(before, goal, Date.now())),
    saveVerdict: (record, trigger) => {
      const { session } = context;
      if (session) saveGrading(session, context.exercise(record.exercise), record, trigger);
    },
    lastVerdict: (id) =>
      context.session && readVerdict(context.session.workspace, context.exercise(id)),
  };
}
