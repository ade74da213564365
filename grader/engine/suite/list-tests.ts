import { IdleThreadCache } from '../idle-thread-cache.ts';
import { SuiteThread } from '../suite-thread.ts';
import type { SuiteCode, SuiteListing } from '../thread/protocol.ts';
import { withSuiteLine } from './locate-in-suite.ts';

type Suite = Pick<SuiteCode, 'code' | 'externals' | 'sourceMap'>;

const idleThread = new IdleThreadCache<SuiteThread>();
let queue: Promise<unknown> = Promise.resolve();

/**
 * Lists a suite's tests in order, without running them. Every verdict is checked
 * against this list. Suites are collected one at a time in a dedicated thread. Throws if the suite
 * can't be collected.
 */
export function listTests(suite: Suite, seed: number): Promise<SuiteListing> {
  const result = queue.then(() => listInThread(suite, seed));
  queue = result.catch(() => {});
  return result;
}

async function listInThread(suite: Suite, seed: number): Promise<SuiteListing> {
  const thread = idleThread.take() ?? SuiteThread.start();
  try {
    const listing = await collectTests(thread, suite, seed);
    thread.markIdle();
    idleThread.put(thread);
    return listing;
  } catch (error) {
    await thread.stop();
    throw error;
  }
}

function collectTests(thread: SuiteThread, suite: Suite, seed: number): Promise<SuiteListing> {
  return new Promise((resolve, reject) => {
    thread.startCommand(
      { list: suite, seed },
      {
        handleRequest: () =>
          Promise.reject(new Error('unexpected request while collecting a suite')),
        handleEvent: (event) => {
          if (event.type === 'listed') resolve(event.listing);
          if (event.type !== 'error') return;
          const [summary] = event.message.split('\n');
          reject(new Error(withSuiteLine(summary!, event.suiteStack ?? '', suite.sourceMap)));
        },
      },
    );
  });
}
