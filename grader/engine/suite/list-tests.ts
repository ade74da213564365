import { Spare } from '../spare.ts';
import { SuiteThread } from '../suite-thread.ts';
import type { SuiteCode } from '../thread/protocol.ts';

type Suite = Pick<SuiteCode, 'code' | 'externals'>;

const spare = new Spare<SuiteThread>();
let queue: Promise<unknown> = Promise.resolve();

/**
 * The ids of a suite's tests, in order, without running any: the list that every verdict is held against.
 * Suites are collected one after the other in a thread of their own. Throws an Error when one cannot be collected.
 */
export function listTests(suite: Suite): Promise<string[]> {
  const turn = queue.then(() => listInThread(suite));
  queue = turn.catch(() => {});
  return turn;
}

async function listInThread(suite: Suite): Promise<string[]> {
  const thread = spare.take() ?? SuiteThread.start();
  try {
    const tests = await collectTests(thread, suite);
    thread.rest();
    spare.keep(thread);
    return tests;
  } catch (error) {
    await thread.stop();
    throw error;
  }
}

function collectTests(thread: SuiteThread, suite: Suite): Promise<string[]> {
  return new Promise((resolve, reject) => {
    thread.begin(
      { list: suite },
      {
        answer: () => Promise.reject(new Error('unexpected request while collecting a suite')),
        notice: (notice) => {
          if (notice.say === 'listed') resolve(notice.tests);
          if (notice.say === 'broke') reject(new Error(notice.message));
        },
      },
    );
  });
}
