// The suite's own thread: it blocks on the learner's code, so the main thread stays free to watch the time.
import { parentPort, workerData } from 'node:worker_threads';
import { nameTests } from './collect-suite.ts';
import { gradeOrder } from './grade-order.ts';
import { kernelThreadId } from './kernel-thread-id.ts';
import type { GradeOrder, ListOrder, Notice, ThreadStart } from './protocol.ts';
import { Pulse } from './pulse.ts';
import { makeThreadKeeper } from './thread-keeper.ts';

// Nearly every suite draws random input; loading this takes as long as a box takes to start.
void import('fast-check');

const pulse = new Pulse((workerData as ThreadStart).pulse);
const port = parentPort!;
pulse.threadId = kernelThreadId();

const keeper = makeThreadKeeper(port, pulse);
const say = (notice: Notice) => port.postMessage(notice);

async function grade(order: GradeOrder): Promise<Notice> {
  const done = await gradeOrder(order, keeper, {
    testStarts: () => pulse.nextTest(),
    tellEarly: (run) => say({ say: 'early', run }),
  });
  return { say: 'done', ...done };
}

async function list({ list: suite }: ListOrder): Promise<Notice> {
  return { say: 'listed', tests: await nameTests(suite) };
}

port.on('message', (order: GradeOrder | ListOrder) => {
  const work = 'list' in order ? list(order) : grade(order);
  work
    .catch((error: Error): Notice => ({ say: 'broke', message: error.stack ?? error.message }))
    .then(say);
});
