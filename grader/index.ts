// The grader's public API.
export type { Finding } from './author/check.ts';
export { scoreThresholds } from './author/score-thresholds.ts';
export { checkSourceLinks } from './author/source-links.ts';
export { toMissingPackageFault } from './broken-install.ts';
export { builtFile, readBuilt } from './bundle/built-file.ts';
export { hashText } from './bundle/hash.ts';
export { learnerCompilerOptions } from './compiler-options.ts';
export { courseRoot } from './course-root.ts';
export { courseVersion, graderRevision } from './course-version.ts';
export type { DebugPort } from './debugging/debug-port.ts';
export type { GradeRequest, Grader } from './engine/grader.ts';
export { wasCancelled } from './engine/was-cancelled.ts';
export type { InterviewQuestion, InterviewQuestions } from './interview-questions.ts';
export { kitModule, kitTypes } from './kit-types.ts';
export * from './lazy.ts';
export { MachineFault } from './machine-fault.ts';
export { maxFileBytes, maxLoadedBytes } from './max-file-size.ts';
export { getProjectHash, projectGrading } from './project/final-project.ts';
export type { ProjectRequest, ProjectResult } from './project/grade-project.ts';
export type { ProjectHold } from './project/hold.ts';
export {
  formatRuleNumbers,
  formatRuleRange,
  getGroupRules,
  parseRules,
  type Rule,
  translateRules,
} from './report/brief-rules.ts';
export { issuesUrl, repositoryUrl, withIssuesUrl } from './report/bug-report.ts';
export type { CallEntry } from './report/call-selection.ts';
export { elideRepeatedError, translateCall } from './report/call-wording.ts';
export { chooseCalls, findFailingCall } from './report/choose-calls.ts';
export { escapeMarkdown, formatBlockQuote, formatCodeBlock } from './report/escape-markdown.ts';
export { formatExerciseMarkdown } from './report/exercise-markdown.ts';
export { type FailureParts, splitFailure } from './report/failure-parts.ts';
export { formatCallers, formatFailure, isReceivedInMessage } from './report/format-failure.ts';
export { formatGithubSummary } from './report/github.ts';
export type { GradedExercise } from './report/graded-exercise.ts';
export { getGroupRows, isInProgress, type ReportedExercise } from './report/graded-exercise.ts';
export { toGradescopeResults } from './report/gradescope.ts';
export { formatJunitXml, type JunitSection } from './report/junit.ts';
export { addLineNumbers } from './report/line-numbers.ts';
export { formatLinesReport } from './report/lines.ts';
export { type Paint, plainPaint } from './report/paint.ts';
export { describeSkippedTests, describeWaitingTests } from './report/pending-tests.ts';
export { type Reporter, reporters } from './report/reporters.ts';
export { formatResultsJson } from './report/results-json.ts';
export { fitRows } from './report/rows.ts';
export { describeOtherStep, formatStepReport } from './report/step-report.ts';
export {
  formatOpenStep,
  parseStepNumber,
  translateAwaitedStep,
  translateStepTitle,
} from './report/step-title.ts';
export { summarizeDifferences } from './report/summarize-differences.ts';
export { formatTextReport, formatTypeErrors } from './report/text.ts';
export { trapLines } from './report/trap-lines.ts';
export { splitTypeErrors, typeErrorLines } from './report/type-errors.ts';
export { wording } from './report/wording.ts';
export { wrapValueLine } from './report/wrap-value.ts';
export { getCurrentProcessor } from './sandbox/processors.ts';
export type { SandboxPolicy } from './sandbox/sandbox-pool.ts';
export { getSimulationTitle, listSimulationParts } from './simulation/built-simulation.ts';
export { MissingPartError } from './simulation/missing-part-error.ts';
export type { SimulationFrame, SimulationInput } from './simulation/simulation-frame.ts';
export type { Simulator } from './simulation/simulator.ts';
export { fingerprintFile, fingerprintWithImports } from './solution/fingerprint.ts';
export {
  classifyProjectPath,
  isProjectCode,
  isProjectEntry,
  projectDir,
  projectEntry,
} from './solution/project-paths.ts';
export { toolFolders } from './solution/resolve-import.ts';
export { SourceTree } from './solution/source-tree.ts';
export {
  hashSolution,
  openSourceTree,
  readSolutionFiles,
  readSources,
  type SolutionFiles,
  type Sources,
} from './solution/sources.ts';
export { getSuiteHash, suiteHashesPath } from './suite-hashes.ts';
export { isEdited, parseDeclarations } from './syntax/declarations.ts';
export { hasTraps, withTraps } from './traps/with-traps.ts';
export { listAdvice } from './verdict/advice.ts';
export { redactForClass } from './verdict/class-view.ts';
export {
  type Difference,
  parseResultRecord,
  type ResultRecord,
  type SourceLocation,
  type TestResult,
  withCurrentGroups,
} from './verdict/record.ts';
export {
  findBlockingTests,
  type GroupPoints,
  listGroupPoints,
} from './verdict/rules/group-points.ts';
export {
  type ScorableRecord,
  type ScoringMode,
  scoreFraction,
  scoreGroups,
  scoringModes,
} from './verdict/rules/scoring.ts';
export {
  type EvaluatedStep,
  estimateMinutes,
  evaluateSteps,
  findFailures,
  getCurrentStep,
  getExerciseSteps,
  maskLaterFailures,
  type Step,
} from './verdict/rules/steps.ts';
export {
  findNextStep,
  getAwaitedStep,
  getTestsState,
  isFailure,
  listFailures,
  type TestsState,
} from './verdict/rules/test-state.ts';
