// The parts of the terminal UI that the website reuses.

export { createContentPort } from './commands/launch/content-port.ts';
export { createGraderPort } from './commands/launch/grader-port.ts';
export { LearnerContext } from './commands/launch/learner-context.ts';
export { createProgressPort } from './commands/launch/progress-port.ts';
export { createSimulatorPort } from './commands/launch/simulator-port.ts';
export { createWorkspacePort } from './commands/launch/workspace-port.ts';
export { findFirstFailing } from './commands/scene/find-first-failing.ts';
export { sanitizeSceneEvent } from './commands/scene/sanitize-scene-event.ts';
export { checkingEvent } from './commands/scene/wording.ts';
export { type AppState, frontScreen } from './tui/app-state.ts';
export { minTerminalSize } from './tui/components/layout.ts';
export { linesPerWheelNotch } from './tui/input/gesture.ts';
export { runTerminalUi } from './tui/launch.tsx';
export type {
  ContentPort,
  EditorPosition,
  GraderPort,
  PicturePort,
  Ports,
  ProgressPort,
  ResultRecord,
  SearchDocument,
  ShownCluster,
  SimulationPlayer,
  SimulatorPort,
  WorkspacePort,
} from './tui/ports.ts';
export { describeVerdict, findNextStep, getScreenReaderLines } from './tui/screen-queries.ts';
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
export { type Destination, findDestination, listDestinations } from './tui/session/addresses.ts';
export type { ScreenContext } from './tui/session/screen-context.ts';
export { Session } from './tui/session/session.ts';
export { SimulationRunner } from './tui/session/simulation-runner.ts';
export { ScreenReaderWriter } from './tui/terminal/screen-reader-writer.ts';
export { memoizeLast } from './tui/text/memoize-last.ts';
export { highlightWords } from './tui/text/search.ts';
