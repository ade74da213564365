// The thread of a simulation: it blocks on the learner's code, so the main thread stays free to watch the time.
import { parentPort } from 'node:worker_threads';
import { getKernelThreadId } from '../engine/thread/kernel-thread-id.ts';
import { partOf } from './part.ts';
import type { PartOrder, PlayOrder } from './play-protocol.ts';
import { Stage } from './stage.ts';

const port = parentPort!;
const threadId = getKernelThreadId();
const makeStage = () => new Stage((order: PartOrder) => partOf(order, port, threadId));
let stage = makeStage();

port.on('message', (order: PlayOrder | 'forget') => {
  // The boxes of the run are gone, and their descriptors are given to others.
  if (order === 'forget') stage = makeStage();
  else port.postMessage(stage.obey(order));
});
