// The only door of the grader: everything that `bin` may use. What is heavy is loaded when it is first called.

import type { Answers } from '../classroom/assignment/answers.ts';
import type { Assignment } from '../classroom/assignment/assignment.ts';
import type { RosterLearner } from '../classroom/assignment/roster-learner.ts';
import type { RosterFile } from '../classroom/assignment/roster-sheet.ts';
import type { Run, RunRequest } from '../classroom/setup/run.ts';
import type { Exercise } from '../exercises/catalog.ts';

export { ClassInputError } from '../classroom/assignment/class-input-error.ts';
export { tellMoment } from '../classroom/assignment/tell-moment.ts';
export type { CourseClass } from '../classroom/class.ts';
export type { Findings } from '../classroom/discovery/findings.ts';
export type { Preview } from '../classroom/discovery/preview.ts';
export { archiveFormats, type ExportFormat, exportFormats } from '../classroom/export/formats.ts';
export type { GradeChange } from '../classroom/gradebook/changes.ts';
export type { Gradebook } from '../classroom/gradebook/gradebook.ts';
export type { Penalties, Penalty } from '../classroom/gradebook/penalties.ts';
export { roundPoints, scalePoints } from '../classroom/gradebook/points.ts';
export { handInNote, longestSignature, writeSignature } from '../classroom/intake/signature.ts';
export { readGivenBytes } from '../classroom/setup/files.ts';
export type { ClassProgress } from '../classroom/store/job-queue.ts';
export type { ClassStatus } from '../classroom/store/postgres/class-status.ts';
export { decodeFile, isXlsx } from '../classroom/tables/encoding.ts';
export type { TermRequest } from '../classroom/term/course-term.ts';
export { termFormats } from '../classroom/term/formats.ts';
export { groupBy } from '../platform/group-by.ts';
export { makePaintedVisible, makeVisible } from '../text/visible.ts';
export type { Finding } from './author/check.ts';
export { scoreMark } from './author/score-mark.ts';
export { sourceFindings } from './author/source-links.ts';
export { tellMissingPackage } from './broken-install.ts';
export { courseRoot } from './course-root.ts';
export { courseVersion } from './course-version.ts';
export type { DebugPort } from './debugging/debug-port.ts';
export type { Grader } from './engine/grader.ts';
export { wasCancelled } from './engine/was-cancelled.ts';
export { kitTypes } from './kit-types.ts';
export { MachineFault } from './machine-fault.ts';
export { breakValue } from './report/break-value.ts';
export {
  nameRules,
  type Rule,
  readRules,
  rulesOfGroup,
  translateRules,
} from './report/brief-rules.ts';
export { chooseCalls, countCalls, type ToldCall } from './report/choose-calls.ts';
export { type FailureParts, splitFailure } from './report/failure-parts.ts';
export { isReceivedTold, tellCallers } from './report/failure-text.ts';
export { githubSummary } from './report/github.ts';
export type { Graded } from './report/graded.ts';
export { joinAlike } from './report/join-alike.ts';
export { linesReport } from './report/lines.ts';
export { namePlace } from './report/name-place.ts';
export { numberCode } from './report/number-code.ts';
export { ansiPaint, type Paint, plainPaint } from './report/paint.ts';
export { type Reporter, reporters } from './report/reporters.ts';
export { resultsJson } from './report/results-json.ts';
export { stepReport } from './report/step-report.ts';
export { textReport, typeErrorText } from './report/text.ts';
export { likelyTypeError, tellTypeError } from './report/type-remarks.ts';
export type { SandboxDemand } from './sandbox/box-supply.ts';
export { findOwnProcessor } from './sandbox/processors.ts';
export { simulationParts, simulationTitle } from './simulation/built-simulation.ts';
export type { Input, Moment } from './simulation/moment.ts';
export { PartMissing } from './simulation/part-missing.ts';
export type { Simulator } from './simulation/simulator.ts';
export { listAdvice } from './verdict/advice.ts';
export { classView } from './verdict/class-view.ts';
export { groupPassed } from './verdict/group-passed.ts';
export {
  type Difference,
  type Place,
  type ResultRecord,
  type TestResult,
  withCurrentGroups,
} from './verdict/record.ts';
export { type Count, countShare } from './verdict/rules/count.ts';
export {
  type GroupPoints,
  listGroupPoints,
} from './verdict/rules/group-points.ts';
export {
  isFailure,
  judgeTests,
  nextStep,
  stepWaitedFor,
  type TestsState,
} from './verdict/rules/judge-tests.ts';
export {
  holdBackLaterTests,
  type JudgedStep,
  judgeSteps,
  type Step,
  stepInFront,
  stepsOf,
} from './verdict/rules/steps.ts';
export type { Assignment, RosterLearner, Run, RunRequest };

/** A function that is loaded when it is first called. A static method must not use `this`. */
// @__NO_SIDE_EFFECTS__
function lazy<Args extends unknown[], Result>(load: () => Promise<(...args: Args) => Result>) {
  return async (...args: Args): Promise<Awaited<Result>> => await (await load())(...args);
}

/** Starts a grader; see SandboxDemand for what may be demanded. */
export const openGrader = lazy(async () => (await import('./engine/grader.ts')).Grader.open);

/** Makes a simulation ready to be played, with references or with the learner's files. Throws PartMissing. */
export const openSimulation = lazy(
  async () => (await import('./simulation/simulator.ts')).Simulator.open,
);

/** Sees to it that TypeScript can be read here. Throws MachineFault. */
export const proveCompiler = lazy(async () => (await import('./bundle/esbuild.ts')).proveEsbuild);

/** The strongest box that really starts on this machine, and what that means. */
export const sandboxReport = lazy(
  async () => (await import('./sandbox/strength.ts')).sandboxReport,
);

/** What the type checker says of files of a submission, all in one go; null where no TypeScript is installed. */
export const typeErrors = lazy(async () => (await import('./type-check.ts')).typeErrors);

/** The TypeScript that would be used: a program and its first arguments; null if there is none. */
export const findCompiler = lazy(async () => (await import('./type-check.ts')).findCompiler);

/** Proves an exercise; gives what is wrong with it. */
export const checkExercise = lazy(async () => (await import('./author/check.ts')).checkExercise);

/** Answer keys that belong to no exercise. */
export const orphans = lazy(async () => (await import('./author/check-files.ts')).orphans);

/** Grades every machine-made mutant of an exercise's reference and records the score. */
export const mutateExercise = lazy(async () => (await import('./author/mutate.ts')).mutateExercise);

/** Opens a port of this computer, 0 for any, at which debuggers connect. Rejects with node's error where it is taken. */
export const openDebugPort = lazy(
  async () => (await import('./debugging/debug-port.ts')).DebugPort.open,
);

/** Runs a test again for a debugger; see DebugRequest. */
export const debugTest = lazy(async () => (await import('./debugging/debug-test.ts')).debugTest);

/** Grades every machine-made mutant of an exercise's accepted solutions; gives those that nobody has judged. */
export const mutateAccepted = lazy(
  async () => (await import('./author/mutate-accepted.ts')).mutateAccepted,
);

/** Shows a class in a browser of this computer, to be marked. Port 0 is any. */
export const openMarking = lazy(
  async () => (await import('../classroom/marking/marking-server.ts')).MarkingServer.open,
);

/** Opens a copy of a graded class in which a regrade can be tried. Throws ClassInputError where there is none. */
export const tryClass = lazy(
  async () => (await import('../classroom/class.ts')).CourseClass.preview,
);

/** Begins a class in an output folder, or goes on with the one that is there. */
export const beginClass = lazy(
  async () => (await import('../classroom/class.ts')).CourseClass.begin,
);

/** Opens a class that was graded before. Throws ClassInputError where there is none. */
export const openClass = lazy(async () => (await import('../classroom/class.ts')).CourseClass.open);

/** What a run of `class grade` works with: what it was told, and else what the class remembers. Throws ClassInputError. */
export async function prepareRun(request: RunRequest, catalog: readonly Exercise[]): Promise<Run> {
  return (await import('../classroom/setup/run.ts')).Run.prepare(request, catalog, readRoster);
}

/** One gradebook of several classes' output folders. Throws ClassInputError. */
export const sumUpTerm = lazy(
  async () => (await import('../classroom/term/course-term.ts')).sumUpTerm,
);

/** Grades what the classes of a database need, until nothing is left. Throws ClassInputError. */
export const workOnClasses = lazy(
  async () => (await import('../classroom/workers/work-on-classes.ts')).workOnClasses,
);

/** The classes that a database holds. Throws ClassInputError. */
export const openClassDatabase = lazy(
  async () => (await import('../classroom/store/postgres/class-database.ts')).ClassDatabase.open,
);

/** Reads an assignment.json; null for the whole course. Throws ClassInputError. */
export async function readAssignment(
  file: { readonly text: string; readonly path: string } | null,
  catalog: readonly Exercise[],
): Promise<Assignment> {
  const { parseAssignment, wholeCourse } = await import('../classroom/assignment/assignment.ts');
  return file ? parseAssignment(file.text, file.path, catalog) : wholeCourse(catalog);
}

/** An assignment.json as learners can have it. Throws ClassInputError. */
export async function copyForLearners(
  { text, path }: { readonly text: string; readonly path: string },
  catalog: readonly Exercise[],
): Promise<string> {
  const { copyForLearners: copy } = await import('../classroom/assignment/learners-copy.ts');
  return copy(text, path, catalog);
}

/** Reads a roster for an assignment: in its time zone, and with those whom a Canvas gradebook excuses from it. Throws ClassInputError. */
export async function readRoster(
  file: RosterFile,
  { timeZone, title, clockZone, dueMs }: Assignment,
  answers?: Answers,
): Promise<RosterLearner[]> {
  const { parseRoster } = await import('../classroom/assignment/roster.ts');
  const { findRosterSheet } = await import('../classroom/assignment/roster-sheet.ts');
  const { text, path, sheets, prose, annotations } = await findRosterSheet(file);
  const setting = { answers, dueMs, sheets, prose, annotations };
  return parseRoster(text, path, timeZone, title, clockZone, setting);
}

/** Graded exercises in the form that some other system reads; `root` is where the workspace lies in the repository, with `/` at its end. */
export const reportAs = lazy(async () => (await import('./report/report-as.ts')).reportAs);
