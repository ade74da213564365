// The browser's replacement for grader/engine/suite-runner.ts.
import type {
  GradeCommand,
  SuiteRunner as NodeSuiteRunner,
  RawRun,
  RunOptions,
  RunOutcome,
  Submission,
} from '../../grader/browser.ts';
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
   * If a test hangs its worker, reruns the suite with that test marked as timed out, so later tests
   * can still earn points.
   */
  async run(
    grade: GradeCommand,
    submission: Submission,
    { timeLimitMs, onEarly }: RunOptions,
    signal: AbortSignal,
  ): Promise<RunOutcome> {
    const { unsupportedReason, tests } = grade.suite as SiteSuite;
    if (unsupportedReason) return { run: createUnsupportedRun(tests, unsupportedReason) };
    const imports = await readImports(grade.entry, submission);
    const hungTests: number[] = [];
    while (!signal.aborted) {
      const outcome = await runOnce({ grade, imports, timeLimitMs, hungTests }, onEarly, signal);
      if (typeof outcome !== 'number') return outcome;
      if (hungTests.includes(outcome)) return { internalError: 'the suite never finishes' };
      hungTests.push(outcome);
    }
    return 'cancelled';
  }
}

/** Runs the suite in one worker. Returns the outcome, or the index of the test that hung. */
async function runOnce(
  command: GradingCommand,
  onEarly: RunOptions['onEarly'],
  signal: AbortSignal,
): Promise<RunOutcome | number> {
  const worker = FreshWorker.take();
  const stop = () => worker.stop();
  signal.addEventListener('abort', stop);
  let test = 0;
  const onProgress = (progress: WorkerProgress) => {
    if (progress.type === 'test') test = progress.test;
    if (progress.type === 'early') onEarly?.(progress.run);
  };
  const result = await worker.send(command, { timeLimitMs: command.timeLimitMs, onProgress });
  signal.removeEventListener('abort', stop);
  stop();
  if (signal.aborted) return 'cancelled';
  if (result === 'silent') return test;
  if (result.type === 'done') return { run: result.run };
  return { internalError: result.type === 'error' ? result.message : 'unexpected response' };
}

function createUnsupportedRun(ids: readonly string[], message: string): RawRun {
  const emptyDetails = {
    did: [],
    expected: null,
    received: null,
    message: '',
    stack: null,
    output: '',
  };
  const tests = ids.map((id) => {
    const [group = '', ...rest] = id.split(' > ');
    return {
      id,
      group,
      name: rest.join(' > '),
      status: 'not-run',
      random: false,
      ...emptyDetails,
    } as const;
  });
  return {
    tests,
    problem: { kind: 'no-box', message, stack: null },
    boxesEnded: 0,
    sandboxesLost: 0,
  };
}
