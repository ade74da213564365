// The public API for a learner's workspace, progress and position in the course.

export type { LineRange } from '../exercises/stub-updates/index.ts';
export { findWorkspaceDir } from './cloned-workspace.ts';
export { createWorkspace, installIfNew } from './create-workspace.ts';
export {
  type DiffLine,
  diffReplacement,
  diffWithStub,
  diffWithText,
  formatUnifiedDiff,
} from './diff.ts';
export { createFile } from './disk/create-file.ts';
export { isReadOnlyError, unlessMissing, withDiskErrors } from './disk/disk-errors.ts';
export { findUnwritable } from './disk/permissions.ts';
export { checkWorkspaceExists } from './disk/state-lock.ts';
export { chooseEditor, type Editor, getEditorCommand, openInEditor } from './editor.ts';
export { findLineToEdit } from './find-line-to-edit.ts';
export { chooseFailingTest, chooseTest } from './grading/choose-test.ts';
export { type RegradeListener, refreshStatus, type StatusScope } from './grading/refresh-status.ts';
export {
  type GradingTrigger,
  gradeAndSaveVersion,
  gradeFiles,
  recallVerdict,
  saveGrading,
} from './grading/save-grading.ts';
export { type Trace, traceTest } from './grading/trace-test.ts';
export { readVerdict } from './grading/verdicts.ts';
export { watchFile } from './grading/watch-file.ts';
export { watchGrading } from './grading/watch-grading.ts';
export { watchWorkspace } from './grading/watch-workspace.ts';
export { collectProject } from './hand-in/collect-project.ts';
export { describeHandIn, type HandInPart, warnOfLatePenalty } from './hand-in/describe-hand-in.ts';
export { keepBetterArchive } from './hand-in/keep-better-archive.ts';
export { resolveSubmitterName } from './hand-in/submitter-name.ts';
export { writeZip } from './hand-in/write-zip.ts';
export { importWatcher } from './lazy.ts';
export { catchUpWithMirror } from './mirror/catch-up.ts';
export {
  describeLostWorkspace,
  findLostWorkspace,
  type LostWorkspace,
  listLostWorkspaces,
} from './mirror/lost-workspaces.ts';
export { countExercises } from './mirror/mirror-store.ts';
export { restoreWorkspace } from './mirror/restore-workspace.ts';
export { startFresh } from './mirror/start-fresh.ts';
export { syncMirror } from './mirror/sync-mirror.ts';
export { restoreEditor } from './npm-editor.ts';
export { formatCd, npxResolvesCourse } from './npx-directory.ts';
export {
  followsLaterMilestones,
  formatMinutes,
  formatPathProgress,
  isOnFocusedPath,
  measurePathProgress,
  measuresCorePath,
  milestoneMinutesLeft,
  minutesLeft,
  nextMilestone,
  showsAll,
} from './outline/active-path.ts';
export { buildOutline } from './outline/build-outline.ts';
export {
  answerCheckpoint,
  type CheckpointQuestion,
  countQuestionsLeft,
  formatCheckpointTitle,
  formatReachedLabel,
  getCheckpointMinutes,
  getCheckpointStatus,
  isCheckpointPending,
  listCheckpointLessons,
  listReviewedMilestones,
  pickQuestions,
  pickRemainingQuestions,
  questionCount,
} from './outline/checkpoints.ts';
export { chooseByEnding } from './outline/choose-milestone.ts';
export { listPathTexts } from './outline/core-path-texts.ts';
export { type CourseOutline, readCourseOutline } from './outline/course-outline.ts';
export {
  announceMilestone,
  findLastPassed,
  findMilestoneOf,
  findMilestoneReachedBy,
  formatMilestoneTitle,
  isCorePathMostlyBuilt,
  isMilestoneReached,
  isPastCorePath,
} from './outline/milestones.ts';
export {
  currentExercise,
  findStepToSkip,
  getMilestoneOf,
  listSteps,
  type Move,
  moveOn,
  nextStep,
  type StepFilter,
} from './outline/next-step.ts';
export {
  clusterItems,
  type ExerciseItem,
  findOrphanedExercises,
  findUnknownSimulations,
  getAssignedPath,
  getCorePath,
  getEpilogue,
  getFullPath,
  getProjectLessons,
  getRealApiserverLessons,
  getRecommendedOrder,
  isBonus,
  isDone,
  isExercise,
  isLeftSkipped,
  isSameItem,
  itemsOf,
  listCoreMilestones,
  listDone,
  listLaterMilestones,
  listUnfinished,
  type Milestone,
  maxPoints,
  minutesOf,
  type Outline,
  type OutlineComponent,
  type OutlineItem,
  titleOf,
} from './outline/outline.ts';
export {
  describeOpenStep,
  type Ending,
  formatPosition,
  formatStepCommand,
  formatStepTitle,
  isItem,
  listAssignedSteps,
  type PathStep,
  projectStep,
  toStep,
} from './outline/steps.ts';
export { upgradeProgress } from './outline/upgrade-progress.ts';
export {
  describeRemainingWork,
  findAssignmentOf,
  formatAssignmentLines,
  formatDeadline,
  formatEarnedPoints,
  hasScore,
  isReadyToHandIn,
  listLateWork,
  type Scores,
  scoreAssignment,
  scoreRecord,
  type VerdictLookup,
} from './plan/assignment-status.ts';
export { readComponentPlan } from './plan/component-plan.ts';
export { listDueDays } from './plan/due-days.ts';
export { listEarlierAssignments } from './plan/earlier-releases.ts';
export { findAssignments } from './plan/find-assignment.ts';
export { followAssignment } from './plan/follow-assignment.ts';
export {
  formatDueDay,
  formatRequiredTools,
  formatTermPlan,
  formatTopics,
} from './plan/format-term-plan.ts';
export { planMilestones } from './plan/milestone-plan.ts';
export type { Period, Week } from './plan/week.ts';
export { formatAssignment, type WeekRules } from './plan/week-assignment.ts';
export { assignmentMessages } from './plan/wording.ts';
export {
  chooseMilestone,
  finishFinale,
  getChosenAt,
  isSkipped,
  markSkipped,
  type StepRef,
} from './progress/decisions.ts';
export {
  canSimulate,
  exerciseProgress,
  findOpenStep,
  getPassedSteps,
  hasPassed,
  isGraderFailure,
  isPassing,
  listPassingSteps,
  markSolutionSeen,
  revealHint,
  setBriefPosition,
} from './progress/exercise-progress.ts';
export { listNextGoals } from './progress/next-goals.ts';
export { openProgress, type ProgressFile, peekProgress } from './progress/progress.ts';
export { parseProgress } from './progress/progress-format.ts';
export {
  answerQuestion,
  goalProgress,
  isNewLearner,
  isReached,
  isRead,
  type LessonProgress,
  lessonProgress,
  markEndSeen,
  markGoalReached,
  markLessonRead,
  markVisited,
  noProgress,
  type Place,
  type Position,
  type Progress,
  revealGoalHint,
  reviewQuestion,
  setCurrent,
  setLanguage,
  setPlace,
  setPosition,
  setShowsAll,
} from './progress/progress-state.ts';
export { findLastReview, markReviewShown } from './progress/reviews.ts';
export { findProjectProblems } from './project-problems.ts';
export {
  countOwnLines,
  hasNewerStub,
  isStarted,
  isTooLargeToLoad,
  isUntouched,
  readLearnerText,
} from './saved-stub.ts';
export {
  completeClone,
  courseContents,
  createLearnerSession,
  findCurrentExercise,
  type LearnerSession,
  openCourseProgress,
} from './session.ts';
export type { UpdateStep } from './update/update-plan.ts';
export { type ExerciseUpdate, planUpdate, updateWorkspace } from './update/update-workspace.ts';
export { planScaffoldUpdate } from './upgrade-scaffold-files.ts';
export { findRisks, type Risk } from './versions/find-risks.ts';
export { formatScore, formatVersions, shortenId } from './versions/format-version.ts';
export { recheckPasses } from './versions/grade-version.ts';
export { findBetterVersion, planRestore } from './versions/lost-files.ts';
export { describeLostPasses, hasLostPass } from './versions/lost-passes.ts';
export {
  planReset,
  type ReplacedFile,
  type Replacement,
  replaceFiles,
} from './versions/replace-files.ts';
export { planRedo, planUndo } from './versions/undo.ts';
export { findVersion, getCurrentId, requireVersion } from './versions/versions.ts';
export { clusterDebugPort, exerciseDebugPort } from './vscode-launch-config.ts';
export {
  checkLearnerFile,
  defaultWorkspace,
  describeEarlierWork,
  describeEarlierWorkspace,
  describeMissingWorkspace,
  type EarlierWork,
  findEarlierWork,
  findWorkspace,
  isWorkspace,
  learnerFile,
  quotePath,
  statePath,
  tryFindWorkspace,
  type Workspace,
} from './workspace.ts';
