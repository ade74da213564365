import type { Exercise } from '../../exercises/index.ts';
import { builtFile } from '../bundle/built-file.ts';
import { declaredTypes } from '../engine/declared/declared-types.ts';
import { readExerciseTexts } from '../engine/exercise-texts.ts';
import { GradingRun, type RunOutcome } from '../engine/grading-run.ts';
import { Submission } from '../engine/submission/submission.ts';
import { loadSuiteCode } from '../engine/suite/suite-code.ts';
import { SuiteThread } from '../engine/suite-thread.ts';
import type { GradeCommand } from '../engine/thread/protocol.ts';
import type { RawTest } from '../engine/thread/raw-run.ts';
import { type SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { DebugPort } from './debug-port.ts';

/** A test that is run again for a debugger. */
export interface DebugRequest {
  readonly exercise: Exercise;
  /** The learner's folder. */
  readonly root: string;
  /** The id of the test. */
  readonly test: string;
  /** That of the grading in which it failed. */
  readonly seed: number;
  readonly sandbox: SandboxPolicy;
  readonly door: DebugPort;
  /** Ends it, whoever stands still. */
  readonly signal: AbortSignal;
}

/**
 * Runs one test against the learner's file in a box that lets debuggers in, once one is there. Of random inputs only the smallest one
 * that fails is played. What comes of it is no verdict.
 */
export async function debugTest(request: DebugRequest): Promise<void> {
  const { exercise, root, door, sandbox } = request;
  const plain = new SandboxPool(sandbox);
  const open = new SandboxPool(
    sandbox,
    () => builtFile('debug-box.cjs'),
    (stream) => door.serve(stream),
  );
  const thread = SuiteThread.start();
  try {
    const failed = await runTest(request, thread, plain, new Submission(root, exercise.file), {
      timeLimitMs: exercise.timeLimitMs,
    });
    if (request.signal.aborted) return;
    const submission = new Submission(root, exercise.file, { forDebuggers: true });
    await runTest(request, thread, open, submission, {
      // Whoever looks at a line takes all the time in the world.
      timeLimitMs: Number.POSITIVE_INFINITY,
      replay: failed?.replay,
    });
  } finally {
    await thread.stop();
    await Promise.all([plain.close(), open.close()]);
  }
}

async function runTest(
  { exercise, test: id, seed, signal }: DebugRequest,
  thread: SuiteThread,
  supply: SandboxPool,
  submission: Submission,
  { timeLimitMs, replay = null }: Pick<Exercise, 'timeLimitMs'> & Pick<RawTest, 'replay'>,
): Promise<RawTest | undefined> {
  const order: GradeCommand = {
    suite: await loadSuiteCode(exercise.id, exercise.answerKey),
    entry: { ...(await submission.readEntry()), types: declaredTypes(exercise) },
    texts: readExerciseTexts(exercise),
    seed,
    trace: false,
    untilFailed: undefined,
    only: { id, replay },
    reuseSandbox: false,
  };
  const run = new GradingRun(thread, supply, submission, {
    timeLimitMs,
    owner: undefined,
    nextBoxAtOnce: false,
  });
  try {
    return findTest(await run.start(order, signal), id);
  } finally {
    run.close();
  }
}

function findTest(outcome: RunOutcome, id: string): RawTest | undefined {
  if (typeof outcome === 'string' || 'broke' in outcome) return undefined;
  return outcome.run.tests.find((test) => test.id === id);
}
