// The parts of the terminal UI that the website reuses.

export { isEndingDue, summarizeBuilt } from './built/built.ts';
export { builtWords } from './built/wording.ts';
export { createGraderPort } from './commands/launch/grader-port.ts';
export { LearnerContext } from './commands/launch/learner-context.ts';
export { createProgressPort } from './commands/launch/progress-port.ts';
export { createSimulatorPort } from './commands/launch/simulator-port.ts';
export { createWorkspacePort } from './commands/launch/workspace-port.ts';
export { findFirstFailing } from './commands/scene/find-first-failing.ts';
export { sanitizeSceneEvent } from './commands/scene/sanitize-scene-event.ts';
export { type KitTypes, listKitImports, searchKit } from './kit-types/kit-type.ts';
export { readKitTypes } from './kit-types/read-kit-types.ts';
export type {
  DiffLine,
  EditorPosition,
  GraderPort,
  Ports,
  ProgressPort,
  SearchDocument,
  SimulationPlayer,
} from './tui/ports.ts';
export { evaluateBySteps, type SteppedRecord } from './tui/screens/exercise/evaluate-by-steps.ts';
export { getFocusedStep } from './tui/screens/exercise/focused-step.ts';
export {
  getGroupHints,
  type OpenHints,
  requestHint,
  suggestHintGroup,
} from './tui/screens/exercise/hints.ts';
export { startsWithPreview } from './tui/screens/exercise/starts-with-preview.ts';
export { classifyVerdict } from './tui/screens/exercise/verdict/classify-verdict.ts';
export { compareSpans } from './tui/screens/exercise/verdict/difference.ts';
export { maxDifferences } from './tui/screens/exercise/verdict/value-rows.ts';
export { verdictSymbol } from './tui/screens/exercise/verdict/verdict-symbol.ts';
export { type SearchResult, searchDocuments } from './tui/screens/find/search-documents.ts';
export { moreHeading, referenceBlocks } from './tui/screens/lesson/generated-blocks.ts';
export {
  type AnswerKey,
  countCorrectAnswers,
  isAnsweredCorrectly,
  isExplained,
  type QuizState,
  resumeQuiz,
  wasTried,
} from './tui/screens/lesson/quiz-state.ts';
export {
  advanceBeat,
  captionEvents,
  createSceneState,
  findCastEvent,
  getEndEvent,
  listStops,
  receiveEvent,
  type SceneState,
  shownEvents,
  shownPicture,
  stepScene,
} from './tui/screens/scene/scene-state.ts';
export {
  applyChoice,
  changePace,
  pauseRun,
  resetRun,
  type SimulationOutcome,
  startRun,
  stepBack,
  stepForward,
  tickSimulation,
  toggleRunning,
} from './tui/screens/simulation/playback.ts';
export { simulationReducers } from './tui/screens/simulation/simulation-reducers.ts';
export {
  canStep,
  countPending,
  createSimulationState,
  getChosenLabel,
  getCurrentMoment,
  getEndReason,
  isAtEnd,
  type SimulationState,
  selectChoiceById,
  selectedChoice,
} from './tui/screens/simulation/simulation-state.ts';
export { markedCluster } from './tui/screens/simulation/simulation-view.ts';
export type { Action } from './tui/session/action.ts';
export { GradingRunner } from './tui/session/grading-runner.ts';
export { PreviewRenderer } from './tui/session/preview-renderer.ts';
export { ScenePlayer } from './tui/session/scene-player.ts';
export { SimulationRunner } from './tui/session/simulation-runner.ts';
export { memoizeLast } from './tui/text/memoize-last.ts';
export { highlightWords } from './tui/text/search.ts';
