// The expensive parts of the public API, each imported on its first call.
import { lazy } from '../platform/index.ts';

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
export const orphans = lazy(
  async () => (await import('./author/check-files.ts')).findOrphanedAnswerKeys,
);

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

/** Graded exercises in the form that some other system reads; `root` is where the workspace lies in the repository, with `/` at its end. */
export const reportAs = lazy(async () => (await import('./report/report-as.ts')).reportAs);
