import { IdleThreadCache } from '../idle-thread-cache.ts';
import { SuiteThread } from '../suite-thread.ts';
import type { SuiteCode } from '../thread/protocol.ts';

type Suite = Pick<SuiteCode, 'code' | 'externals'>;

const idleThread = new IdleThreadCache<SuiteThread>();
let queue: Promise<unknown> = Promise.resolve();

/**
 * Returns the ids of a suite's tests in order, without running them. Every verdict is checked
 * against this list. Suites are collected one at a time in a dedicated thread. Throws if the suite
 * can't be collected.
 */
export function listTests(suite: Suite): Promise<string[]> {
  const result = queue.then(() => listInThread(suite));
  queue = result.catch(() => {});
  return result;
}

async function listInThread(suite: Suite): Promise<string[]> {
  const thread = idleThread.take() ?? SuiteThread.start();
  try {
    const tests = await collectTests(thread, suite);
    thread.markIdle();
    idleThread.put(thread);
    return tests;
  } catch (error) {
    await thread.stop();
    throw error;
  }
}

function collectTests(thread: SuiteThread, suite: Suite): Promise<string[]> {
  return new Promise((resolve, reject) => {
    thread.startCommand(
      { list: suite },
      {
        handleRequest: () =>
          Promise.reject(new Error('unexpected request while collecting a suite')),
        handleEvent: (event) => {
          if (event.type === 'listed') resolve(event.tests);
          if (event.type === 'error') reject(new Error(event.message));
        },
      },
    );
  });
}
