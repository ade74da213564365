// The expensive parts of the public API, each imported on its first call.
import { lazy } from '../platform/index.ts';

/** Starts a grader that meets the caller's sandbox requirements. */
export const openGrader = lazy(async () => (await import('./engine/grader.ts')).Grader.open);

/**
 * Loads a simulation that runs either the reference solutions or the learner's files. Throws
 * MissingPartError.
 */
export const openSimulation = lazy(
  async () => (await import('./simulation/simulator.ts')).Simulator.open,
);

/** Runs a student's final project in bubblewrap, and returns its result or why it's held. */
export const gradeProject = lazy(
  async () => (await import('./project/grade-project.ts')).gradeProject,
);

/** Calls functions of a learner's file in a sandbox, or those of the reference solution. */
export const callExports = lazy(async () => (await import('./calls/call-exports.ts')).callExports);

/**
 * Verifies that esbuild can compile TypeScript on this machine. Throws MachineFault if it can't.
 */
export const verifyCompiler = lazy(async () => (await import('./bundle/esbuild.ts')).verifyEsbuild);

/**
 * Reports the strongest sandbox that actually starts on this machine, and what it protects against.
 */
export const getSandboxReport = lazy(
  async () => (await import('./sandbox/strength.ts')).getSandboxReport,
);

/** Tells the user how to get the bubblewrap sandbox on this computer. */
export const suggestIsolation = lazy(
  async () => (await import('./sandbox/strength.ts')).suggestIsolation,
);

/**
 * Type-checks a submission's files in a single compiler run. Returns null if TypeScript isn't
 * installed.
 */
export const findTypeErrors = lazy(async () => (await import('./type-check.ts')).findTypeErrors);

/** Returns the command line of the TypeScript compiler, or null if there is none. */
export const findCompiler = lazy(async () => (await import('./type-check.ts')).findCompiler);

/** Validates an exercise and returns the problems found. */
export const checkExercise = lazy(async () => (await import('./author/check.ts')).checkExercise);

/** Finds answer keys that have no matching exercise. */
export const findOrphanedAnswerKeys = lazy(
  async () => (await import('./author/check-files.ts')).findOrphanedAnswerKeys,
);

/** Grades every generated mutant of an exercise's reference solution and records the score. */
export const mutateExercise = lazy(async () => (await import('./author/mutate.ts')).mutateExercise);

/** Reads the interview questions in an answer key, or returns null if it has none. */
export const readInterviewQuestions = lazy(
  async () => (await import('./interview-questions.ts')).readInterviewQuestions,
);

/**
 * Listens for debuggers on a local port (0 picks a free one). Rejects with Node's error if the port
 * is in use.
 */
export const openDebugPort = lazy(
  async () => (await import('./debugging/debug-port.ts')).DebugPort.open,
);

/** Reruns a test under a debugger. See DebugRequest. */
export const debugTest = lazy(async () => (await import('./debugging/debug-test.ts')).debugTest);

/**
 * Grades every generated mutant of an exercise's accepted solutions and returns those that still
 * need review.
 */
export const mutateAccepted = lazy(
  async () => (await import('./author/mutate-accepted.ts')).mutateAccepted,
);

/**
 * Formats graded exercises for an external system. `root` is the workspace's path in the
 * repository, with a trailing `/`.
 */
export const formatReport = lazy(
  async () => (await import('./report/format-report.ts')).formatReport,
);
