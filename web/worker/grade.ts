import type { RawRun } from '../../grader/browser.ts';
import { runGrading, totalLimitFactor } from '../../grader/browser.ts';
import { makeDirectKeeper } from './direct-box.ts';
import { LearnerTime } from './learner-time.ts';
import type { Grading, Result } from './protocol.ts';
import { say } from './say.ts';
import { asNodeStack } from './stack.ts';

/** Runs a suite. Throws when the suite itself is at fault. */
export async function grade(order: Grading): Promise<Result> {
  const { imports, timeLimitMs, endless } = order;
  const time = new LearnerTime({ test: timeLimitMs, total: timeLimitMs * totalLimitFactor });
  let test = 0;
  const { run } = await runGrading(order.grade, makeDirectKeeper(imports, time), {
    onTestStart() {
      test += 1;
      say({ type: 'test', test });
      time.startTest();
      time.loss = endless.includes(test) ? { reason: 'timed-out', detail: '' } : undefined;
    },
    onEarlyResult: (early) => say({ type: 'early', run: tidy(early) }),
  });
  return { type: 'done', run: tidy(run) };
}

/** A test that is known to be endless ends at its first call, which need not be the one at fault. So its calls are not told. */
function tidy(run: RawRun): RawRun {
  const tests = run.tests.map((test) =>
    test.stack === null
      ? { ...test, ...(test.status === 'timed-out' && { did: [] }) }
      : { ...test, stack: asNodeStack(test.stack) },
  );
  const { problem } = run;
  const stack = problem?.stack ? asNodeStack(problem.stack) : null;
  return { ...run, tests, problem: problem && { ...problem, stack } };
}
