// The browser's replacement for grader/engine/suite-runner.ts.
import type {
  GradeCommand,
  SuiteRunner as NodeSuiteRunner,
  RawRun,
  RawTest,
  RunOptions,
  RunOutcome,
  Submission,
} from '../../grader/browser.ts';
import { describeNotRun } from '../../grader/browser.ts';
import type { GradingCommand, WorkerProgress } from '../worker/protocol.ts';
import { FreshWorker } from './fresh-worker.ts';
import { readImports } from './read-imports.ts';
import type { SiteSuite } from './suite-code.ts';

/** Runs each suite in a fresh worker, together with the learner's code. */
export class SuiteRunner implements Pick<NodeSuiteRunner, keyof NodeSuiteRunner> {
  readonly strength = 'browser';

  warmUp(): void {
    FreshWorker.prepare();
  }

  warmUpAfter(): void {
    this.warmUp();
  }

  discardIdleSandboxes(): void {}

  async close(): Promise<void> {}

  /**
   * If a test hangs its worker, a new worker marks it as timed out and continues from there, so
   * later tests can still earn points.
   */
  async run(
    grade: GradeCommand,
    submission: Submission,
    { onEarly }: RunOptions,
    signal: AbortSignal,
  ): Promise<RunOutcome> {
    const { unsupportedReason, tests } = grade.suite as SiteSuite;
    if (unsupportedReason) return { run: createUnsupportedRun(tests, unsupportedReason) };
    const imports = await readImports(grade.entry, submission);
    const hungTests: string[] = [];
    const finished: RawTest[] = [];
    let current = '';
    const onProgress = (progress: WorkerProgress) => {
      if (progress.type === 'test') current = progress.id;
      if (progress.type === 'result') finished.push(progress.result);
      if (progress.type === 'early') onEarly?.(progress.run);
    };
    while (!signal.aborted) {
      const outcome = await runOnce({ grade, imports, hungTests, finished }, onProgress, signal);
      if (outcome !== 'silent') return outcome;
      if (hungTests.includes(current)) return { internalError: 'the suite never finishes' };
      hungTests.push(current);
    }
    return 'cancelled';
  }
}

/** Runs the suite in one worker. Returns the outcome, or `silent` if the worker hung. */
async function runOnce(
  command: GradingCommand,
  onProgress: (progress: WorkerProgress) => void,
  signal: AbortSignal,
): Promise<RunOutcome | 'silent'> {
  const worker = FreshWorker.take();
  const stop = () => worker.stop();
  signal.addEventListener('abort', stop);
  const result = await worker.send(command, { timeLimitMs: command.grade.timeLimitMs, onProgress });
  signal.removeEventListener('abort', stop);
  stop();
  if (signal.aborted) return 'cancelled';
  if (result === 'silent') return result;
  if (result.type === 'done') return { run: result.run };
  return { internalError: result.type === 'error' ? result.message : 'unexpected response' };
}

function createUnsupportedRun(ids: readonly string[], message: string): RawRun {
  const tests = ids.map((id) => {
    const [group = '', ...rest] = id.split(' > ');
    return describeNotRun({ id, group, name: rest.join(' > ') });
  });
  return {
    tests,
    problem: { kind: 'no-box', message, stack: null },
    boxesEnded: 0,
    sandboxesLost: 0,
  };
}
