import type * as fastCheck from 'fast-check';
import { shouldSkipProperty } from './replay.ts';

/** What the current test has recorded so far. The learner sees it if the test fails. */
export interface TestLog {
  /** Takes a snapshot and returns a function that restores it. */
  snapshot(): () => void;
  /** True once the sandbox is lost, so the test can't try any more inputs. */
  readonly isSandboxLost: boolean;
}

type Outcome = Awaited<ReturnType<fastCheck.Property<unknown>['run']>>;

/**
 * Returns a plugin that makes a failing property report the log of its minimal counterexample, not
 * of the inputs that fast-check tries after it while shrinking. Each failing input is smaller than
 * the previous one, so the last one's log is restored at the end.
 */
export function reportSmallestInput(testLog: TestLog): fastCheck.Plugin<unknown> {
  return () => {
    const restoreInitial = testLog.snapshot();
    let restoreReported = restoreInitial;
    const keepLogIfFailed = (outcome: Outcome) => {
      if (testLog.isSandboxLost || (outcome && 'error' in outcome))
        restoreReported = testLog.snapshot();
      return outcome;
    };
    return {
      decorateRun: (run) => (input, context) => {
        if (testLog.isSandboxLost || shouldSkipProperty()) return null;
        restoreInitial();
        const outcome = run(input, context);
        return outcome && 'then' in outcome
          ? outcome.then(keepLogIfFailed)
          : keepLogIfFailed(outcome);
      },
      afterAll: () => restoreReported(),
    };
  };
}
