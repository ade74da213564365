// Entry point of the simulation thread. It blocks on the learner's code, which leaves the main
// thread free to enforce time limits.
import { parentPort } from 'node:worker_threads';
import { getKernelThreadId } from '../engine/thread/kernel-thread-id.ts';
import { loadPart } from './part.ts';
import type { PartSpec, PlayCommand } from './play-protocol.ts';
import { SimulationRunner } from './simulation-runner.ts';

const port = parentPort!;
const threadId = getKernelThreadId();
const createRunner = () => new SimulationRunner((spec: PartSpec) => loadPart(spec, port, threadId));
let runner = createRunner();

port.on('message', (command: PlayCommand | 'forget') => {
  // The run's sandboxes are gone, and their descriptors may be reused.
  if (command === 'forget') runner = createRunner();
  else port.postMessage(runner.execute(command));
});
