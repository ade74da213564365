import type { Exercise } from '../../exercises/index.ts';
import { builtFile } from '../bundle/built-file.ts';
import { declaredTypes } from '../engine/declared/declared-types.ts';
import { readExerciseTexts } from '../engine/exercise-texts.ts';
import { GradingRun } from '../engine/grading-run.ts';
import { Submission } from '../engine/submission/submission.ts';
import { loadSuiteCode } from '../engine/suite/suite-code.ts';
import { SuiteThread } from '../engine/suite-thread.ts';
import type { GradeCommand } from '../engine/thread/protocol.ts';
import type { RawTest } from '../engine/thread/raw-run.ts';
import { type SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { DebugPort } from './debug-port.ts';

/** A request to rerun one test under a debugger. */
export interface DebugRequest {
  readonly exercise: Exercise;
  /** The learner's workspace directory. */
  readonly root: string;
  /** The test's id. */
  readonly test: string;
  /** The seed of the grading in which the test failed. */
  readonly seed: number;
  readonly sandbox: SandboxPolicy;
  readonly debugPort: DebugPort;
  /** Stops the run, even while it's paused. */
  readonly signal: AbortSignal;
}

/**
 * Runs one test against the learner's file in a sandbox that accepts debuggers, once one has
 * connected. For a test with random input, only the smallest failing input is run. The result
 * doesn't count as a verdict.
 */
export async function debugTest(request: DebugRequest): Promise<void> {
  const { exercise, root, debugPort, sandbox } = request;
  const normalPool = new SandboxPool(sandbox);
  const debugPool = new SandboxPool(
    sandbox,
    () => builtFile('debug-box.cjs'),
    (stream) => debugPort.serve(stream),
  );
  const thread = SuiteThread.start();
  try {
    const failed = await runTest(request, thread, normalPool, new Submission(root, exercise.file), {
      timeLimitMs: exercise.timeLimitMs,
    });
    if (request.signal.aborted) return;
    const submission = new Submission(root, exercise.file, { forDebuggers: true });
    await runTest(request, thread, debugPool, submission, {
      // No time limit, since the user may stay paused as long as they like.
      timeLimitMs: Number.POSITIVE_INFINITY,
      replay: failed?.replay,
    });
  } finally {
    await thread.stop();
    await Promise.all([normalPool.close(), debugPool.close()]);
  }
}

async function runTest(
  { exercise, test: id, seed, signal }: DebugRequest,
  thread: SuiteThread,
  pool: SandboxPool,
  submission: Submission,
  { timeLimitMs, replay = null }: Pick<Exercise, 'timeLimitMs'> & Pick<RawTest, 'replay'>,
): Promise<RawTest | undefined> {
  const command: GradeCommand = {
    suite: await loadSuiteCode(exercise.id, exercise.answerKey),
    entry: { ...(await submission.readEntry()), types: declaredTypes(exercise) },
    texts: readExerciseTexts(exercise),
    seed,
    timeLimitMs,
    trace: false,
    only: { id, replay },
    reuseSandbox: false,
  };
  const run = new GradingRun(thread, pool, submission, {
    owner: undefined,
    prestartNextSandbox: false,
  });
  try {
    const outcome = await run.start(command, signal);
    if (typeof outcome === 'string' || 'internalError' in outcome) return undefined;
    return outcome.run.tests.find((test) => test.id === id);
  } finally {
    run.close();
  }
}
