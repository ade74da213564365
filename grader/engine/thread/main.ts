// Entry point of the worker thread that runs suites. It blocks on the learner's code, which leaves
// the main thread free to enforce time limits.
import { setImmediate } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { collectTestIds } from './collect-suite.ts';
import { getKernelThreadId } from './kernel-thread-id.ts';
import type { GradeCommand, ListCommand, ThreadData, ThreadEvent } from './protocol.ts';
import { runGrading } from './run-grading.ts';
import { createThreadSandboxProvider } from './thread-sandbox-provider.ts';
import { ThreadStatus } from './thread-status.ts';

const threadStatus = new ThreadStatus((workerData as ThreadData).statusMemory);
const port = parentPort!;
threadStatus.threadId = getKernelThreadId();

const provider = createThreadSandboxProvider(port, threadStatus);
const emit = (event: ThreadEvent) => port.postMessage(event);

async function grade(command: GradeCommand): Promise<ThreadEvent> {
  const result = await runGrading(command, provider, {
    onTestStart: () => threadStatus.nextTest(),
    getUsedMs: () => threadStatus.usedMs,
    onEarlyResult: (run) => emit({ type: 'early', run }),
  });
  // If the suite didn't await a helper that failed, the unhandled rejection must stop this thread
  // before it reports a pass.
  await setImmediate();
  return { type: 'done', ...result };
}

async function list({ list: suite }: ListCommand): Promise<ThreadEvent> {
  return { type: 'listed', tests: await collectTestIds(suite) };
}

port.on('message', (command: GradeCommand | ListCommand) => {
  const pending = 'list' in command ? list(command) : grade(command);
  pending
    .catch(
      (error: Error): ThreadEvent => ({ type: 'error', message: error.stack ?? error.message }),
    )
    .then(emit);
});
