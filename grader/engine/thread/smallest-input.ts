import type fastCheck from 'fast-check';
import { shouldSkipProperty } from './replay.ts';

/** What the current test has recorded so far. The learner sees it if the test fails. */
export interface TestLog {
  /** Takes a snapshot and returns a function that restores it. */
  snapshot(): () => void;
  /** True once the sandbox is lost, so the test can't try any more inputs. */
  readonly isSandboxLost: boolean;
}

let testLog: TestLog;
let installed = false;

/**
 * Makes a failing property report the log of its minimal counterexample, not of the inputs that
 * fast-check tries after it while shrinking.
 */
export function reportSmallestInput(fc: typeof fastCheck, log: TestLog): void {
  testLog = log;
  // A fast-check plugin stays installed for all gradings in this thread.
  if (!installed) fc.installGlobalPlugin(smallestInputPlugin);
  installed = true;
}

/**
 * Each failing input is smaller than the previous one, so the last one's log is restored at the
 * end.
 */
const smallestInputPlugin: fastCheck.Plugin<unknown> = () => {
  const restoreInitial = testLog.snapshot();
  let restoreReported = restoreInitial;
  return {
    decorateRun: (run) => (input) => {
      if (testLog.isSandboxLost || shouldSkipProperty()) return null;
      restoreInitial();
      const outcome = run(input);
      if (testLog.isSandboxLost || (outcome && 'error' in outcome))
        restoreReported = testLog.snapshot();
      return outcome;
    },
    afterAll: () => restoreReported(),
  };
};
