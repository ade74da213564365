// Entry point of the worker thread that runs suites. It blocks on the learner's code, which leaves
// the main thread free to enforce time limits.
import { parentPort, workerData } from 'node:worker_threads';
import { seededRandom } from 'course/kit';
import { watchEventLoop } from './event-loop.ts';
import { getKernelThreadId } from './kernel-thread-id.ts';
import type { GradeCommand, ListCommand, ThreadData, ThreadEvent } from './protocol.ts';
import { runGrading } from './run-grading.ts';
import { SuiteError } from './suite-error.ts';
import { createThreadSandboxProvider } from './thread-sandbox-provider.ts';
import { ThreadStatus } from './thread-status.ts';

const threadStatus = new ThreadStatus((workerData as ThreadData).statusMemory);
const port = parentPort!;
threadStatus.threadId = getKernelThreadId();

const provider = createThreadSandboxProvider(port, threadStatus);
const eventLoop = watchEventLoop(port);
const emit = (event: ThreadEvent) => port.postMessage(event);

async function grade(command: GradeCommand): Promise<ThreadEvent> {
  const result = await runGrading(command, provider, {
    eventLoop,
    onTestStart: (id) => {
      threadStatus.nextTest();
      seedMathRandom(command.seed, id);
    },
    getUsedMs: () => threadStatus.usedMs,
    onEarlyResult: (run) => emit({ type: 'early', run }),
  });
  return { type: 'done', ...result };
}

async function list(command: ListCommand): Promise<ThreadEvent> {
  // Gradings don't need its parser.
  const { listSuite } = await import('./list-suite.ts');
  seedMathRandom(command.seed, 'load');
  return { type: 'listed', listing: await listSuite(command, eventLoop) };
}

/** Gives a test the same random numbers for every learner, whichever tests ran before it. */
function seedMathRandom(seed: number, id: string): void {
  const mixed = [...id].reduce((hash, char) => (hash * 31 + char.charCodeAt(0)) >>> 0, seed);
  Math.random = seededRandom(mixed).next;
}

function toErrorEvent(error: Error): ThreadEvent {
  const { message, stack = message } = error;
  return error instanceof SuiteError
    ? { type: 'error', message, suiteStack: stack }
    : { type: 'error', message: stack };
}

port.on('message', (command: GradeCommand | ListCommand) => {
  const pending = 'list' in command ? list(command) : grade(command);
  pending.catch(toErrorEvent).then(emit);
});
