// Turns a suite's promises that go astray into failures of the current test. They depend on what
// the learner's code does, so they must not hang or crash the thread, which would hold the grade.
import { setImmediate } from 'node:timers/promises';
import type { MessagePort } from 'node:worker_threads';
import { chai } from '@vitest/expect';
import type { Failure } from './runner/run-tests.ts';
import type { EventLoop } from './suite-run-options.ts';

const stalledMessage =
  'The test waited for something that never happened, such as a call from your code to a callback';

/** Watches this thread's event loop. `port` is the only other thing that keeps the loop alive. */
export function watchEventLoop(port: MessagePort): EventLoop {
  let unhandled: Failure | null = null;
  process.on('unhandledRejection', (error) => {
    unhandled ??= { error };
  });
  return {
    async waitFor(promise) {
      const stalled = Promise.withResolvers<never>();
      const onEmpty = () => {
        port.ref();
        stalled.reject(new chai.AssertionError(stalledMessage));
      };
      process.once('beforeExit', onEmpty);
      port.unref();
      try {
        return await Promise.race([promise, stalled.promise]);
      } finally {
        port.ref();
        process.off('beforeExit', onEmpty);
      }
    },
    async takeUnhandledRejection() {
      await setImmediate();
      const failure = unhandled;
      unhandled = null;
      return failure;
    },
  };
}
