import type { RawRun } from '../../grader/browser.ts';
import { runGrading } from '../../grader/browser.ts';
import { createDirectSandboxProvider } from './direct-sandbox.ts';
import { LearnerTime } from './learner-time.ts';
import { postToPage } from './post-to-page.ts';
import type { GradingCommand, WorkerResult } from './protocol.ts';
import { asNodeStack } from './stack.ts';

/** Runs a suite against the learner's code. Throws if the suite itself is broken. */
export async function grade(command: GradingCommand): Promise<WorkerResult> {
  const { imports, hungTests, finished } = command;
  const { timeLimitMs } = command.grade;
  const time = new LearnerTime(timeLimitMs);
  const { run } = await runGrading(command.grade, createDirectSandboxProvider(imports, time), {
    finished,
    onTestStart(id) {
      postToPage({ type: 'test', id });
      time.startTest();
      time.loss = hungTests.includes(id) ? { reason: 'timed-out', detail: '' } : undefined;
      if (time.loss) time.add(timeLimitMs);
    },
    onTestResult: (result) => postToPage({ type: 'result', result }),
    getUsedMs: () => time.usedMs,
    onEarlyResult: (early) => postToPage({ type: 'early', run: normalizeRun(early) }),
  });
  return { type: 'done', run: normalizeRun(run) };
}

/**
 * Normalizes stack traces, which only V8 starts with the message. Also drops the calls of a test
 * that's known to hang, because it's stopped at its first call, which may not be the faulty one.
 */
function normalizeRun(run: RawRun): RawRun {
  const tests = run.tests.map((test) =>
    test.stack === null
      ? { ...test, ...(test.status === 'timed-out' && { did: [] }) }
      : { ...test, stack: asNodeStack(`${test.message}\n${test.stack}`) },
  );
  const { problem } = run;
  const stack = problem?.stack ? asNodeStack(`${problem.message}\n${problem.stack}`) : null;
  return { ...run, tests, problem: problem && { ...problem, stack } };
}
