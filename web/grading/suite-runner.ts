// Stands for grader/engine/suite-runner.ts.
import type {
  GradeCommand,
  SuiteRunner as InProcesses,
  RawRun,
  RunOptions,
  RunOutcome,
  Submission,
} from '../../grader/browser.ts';
import type { Grading, Progress } from '../worker/protocol.ts';
import { FreshWorker } from './fresh-worker.ts';
import { readImports } from './read-imports.ts';
import type { SiteSuite } from './suite-code.ts';

/** Runs each suite in a fresh worker, together with the learner's code. */
export class SuiteRunner implements Pick<InProcesses, keyof InProcesses> {
  readonly strength = 'browser';

  warmUp(): void {
    FreshWorker.prepare();
  }

  warmUpAfter(): void {
    this.warmUp();
  }

  discardIdleSandboxes(): void {}

  async close(): Promise<void> {}

  /** A test from which a worker does not come back counts as timed out in the next one, so that later tests can earn points. */
  async run(
    grade: GradeCommand,
    submission: Submission,
    { timeLimitMs, onEarly }: RunOptions,
    signal: AbortSignal,
  ): Promise<RunOutcome> {
    const { refusal, tests } = grade.suite as SiteSuite;
    if (refusal) return { run: refuse(tests, refusal) };
    const imports = await readImports(grade.entry, submission);
    const endless: number[] = [];
    while (!signal.aborted) {
      const ended = await runOnce({ grade, imports, timeLimitMs, endless }, onEarly, signal);
      if (typeof ended !== 'number') return ended;
      if (endless.includes(ended)) return { broke: 'the suite never finishes' };
      endless.push(ended);
    }
    return 'cancelled';
  }
}

/** Gives how it ended, or the number of the test that did not. */
async function runOnce(
  order: Grading,
  onEarly: RunOptions['onEarly'],
  signal: AbortSignal,
): Promise<RunOutcome | number> {
  const worker = FreshWorker.take();
  const stop = () => worker.stop();
  signal.addEventListener('abort', stop);
  let test = 0;
  const hear = (progress: Progress) => {
    if (progress.type === 'test') test = progress.test;
    if (progress.type === 'early') onEarly?.(progress.run);
  };
  const result = await worker.ask(order, { timeLimitMs: order.timeLimitMs, hear });
  signal.removeEventListener('abort', stop);
  stop();
  if (signal.aborted) return 'cancelled';
  if (result === 'silent') return test;
  if (result.type === 'done') return { run: result.run };
  return { broke: result.type === 'error' ? result.message : 'unexpected response' };
}

function refuse(ids: readonly string[], message: string): RawRun {
  const nothing = { did: [], expected: null, received: null, message: '', stack: null, output: '' };
  const tests = ids.map((id) => {
    const [group = '', ...rest] = id.split(' > ');
    return {
      id,
      group,
      name: rest.join(' > '),
      status: 'not-run',
      random: false,
      ...nothing,
    } as const;
  });
  return {
    tests,
    problem: { kind: 'no-box', message, stack: null },
    boxesEnded: 0,
    sandboxesLost: 0,
  };
}
