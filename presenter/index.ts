// The logic that the terminal and the site share.

export type { DiffLine } from '../learner/index.ts';
export {
  areAllExercisesPassed,
  type BuiltSummary,
  findEnding,
  type StatsByExercise,
  summarizeBuilt,
} from './built/built.ts';
export { renderBuiltPage, saveBuiltPage } from './built/built-page.ts';
export { builtWords } from './built/wording.ts';
export { catchDiskErrors, logAndDescribeError } from './error-reporting.ts';
export { classifyVerdict, type VerdictKind } from './exercise/classify-verdict.ts';
export { chooseDemo, type Demo } from './exercise/demo.ts';
export {
  createTypeCheck,
  startTypeCheck,
  type TypeCheck,
  withDiagnostics,
  withTypeErrors,
} from './exercise/diagnostics.ts';
export { compareLines, compareSpans, maxDifferences } from './exercise/difference.ts';
export { evaluateBySteps, type SteppedRecord } from './exercise/evaluate-by-steps.ts';
export { findExercise } from './exercise/find-exercise.ts';
export { firstFailure, getFocusedStep, getVerdictState } from './exercise/focused-step.ts';
export { GradingRunner } from './exercise/grading-runner.ts';
export { getGroupHints, type OpenHints, requestHint, suggestHintGroup } from './exercise/hints.ts';
export { PreviewRenderer } from './exercise/preview-renderer.ts';
export { readReferenceSolution } from './exercise/reference-solution.ts';
export { startsWithPreview } from './exercise/starts-with-preview.ts';
export { adviseAfterHints, describeSolutionLock, type StuckAdvice } from './exercise/stuck.ts';
export { verdictSymbol } from './exercise/verdict-symbol.ts';
export { findItem, lookUpExercise } from './find-item.ts';
export { type KitType, type KitTypes, listKitImports, searchKit } from './kit-types/kit-type.ts';
export { readKitTypes } from './kit-types/read-kit-types.ts';
export {
  checkpointWords,
  listReviewQuestions,
  type ReviewQuestion,
} from './lesson/checkpoint.ts';
export {
  type AnswerKey,
  countCorrectAnswers,
  getAnswer,
  initialQuiz,
  isAnsweredCorrectly,
  isExplained,
  type QuizAction,
  type QuizState,
  quizReducer,
  resumeQuiz,
  submitFinalAnswer,
  wasTried,
} from './lesson/quiz-state.ts';
export { moreHeading, referenceBlocks } from './lesson/reference-blocks.ts';
export { memoizeLast } from './memoize-last.ts';
export { systemClock } from './ports/clock-port.ts';
export { createGraderPort } from './ports/grader-port.ts';
export { LearnerContext } from './ports/learner-context.ts';
export { hasPassingVersionToRestore } from './ports/plan-target.ts';
export type {
  EditorPosition,
  ExerciseText,
  GraderPort,
  ItemRef,
  LogPort,
  ProgressPort,
  ResetTarget,
  ScenePort,
  SearchDocument,
  SharedPorts,
  SimulationPlayer,
  StepRef,
  TestTrace,
  VersionSummary,
  WatchListener,
  WorkspacePort,
} from './ports/ports.ts';
export { createProgressPort } from './ports/progress-port.ts';
export { createRegradePort } from './ports/regrade-port.ts';
export { createSimulatorPort } from './ports/simulator-port.ts';
export { createWorkspacePort } from './ports/workspace-port.ts';
export {
  findInterrupted,
  findLastWork,
  formatRecap,
  isBackFromBreak,
  recapWords,
} from './recap.ts';
export {
  listRecapExercises,
  listRecapQuestions,
  pickRecapQuestions,
  type RecapQuestion,
} from './recap-questions.ts';
export type { RunnerAction } from './runner-action.ts';
export { findSceneFailures, findStepToStart } from './scene/find-scene-failures.ts';
export { sanitizeSceneEvent } from './scene/sanitize-scene-event.ts';
export { ScenePlayer } from './scene/scene-player.ts';
export {
  advanceBeat,
  captionEvents,
  createSceneState,
  findCastEvent,
  getEndEvent,
  initialPlayback,
  listStops,
  receiveEvent,
  type SceneState,
  shownEvents,
  shownPicture,
  stepScene,
} from './scene/scene-state.ts';
export { findMatchRanges } from './search/find-match-ranges.ts';
export { highlightLines, highlightMatches, highlightWords } from './search/highlight.ts';
export { listSearchDocuments } from './search/list-documents.ts';
export { type SearchResult, searchDocuments } from './search/search-documents.ts';
export {
  atChallenge,
  type Challenge,
  challengeWords,
  exerciseWithChallenges,
  findOptionalGoal,
  getWinName,
  hasWon,
  listChallenges,
} from './simulation/challenges.ts';
export {
  continueExperiment,
  createExperimentRun,
  describeNextMove,
  describeProgress,
  getStop,
  judgePrediction,
  predict,
  rewindExperiment,
  startExperiment,
  startFreePlay,
} from './simulation/experiment.ts';
export { markedCluster } from './simulation/marked-cluster.ts';
export {
  applyChoice,
  changePace,
  pauseRun,
  playRun,
  resetRun,
  type SimulationEffect,
  type SimulationOutcome,
  startOver,
  startRun,
  stepBack,
  stepForward,
  stepManually,
  tickSimulation,
  toggleRunning,
  undoChoice,
} from './simulation/playback.ts';
export { simulationReducers } from './simulation/simulation-reducers.ts';
export { SimulationRunner } from './simulation/simulation-runner.ts';
export {
  canChoose,
  canStep,
  countPending,
  createSimulationState,
  findLastChoice,
  findStart,
  getChosenLabel,
  getCurrentMoment,
  getEndReason,
  goToMoment,
  isAtEnd,
  moveChoiceSelection,
  type SavedRun,
  type SimulationState,
  saveRun,
  selectChoiceById,
  selectedChoice,
} from './simulation/simulation-state.ts';
export { skipWords } from './skip-wording.ts';
export { listBuiltTakeaways, listTakeaways } from './takeaways.ts';
