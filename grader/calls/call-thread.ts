// Entry point of the thread that calls a file's exports. It blocks on the learner's code, which
// leaves the main thread free to enforce the time limit.
import { parentPort, workerData } from 'node:worker_threads';
import { SandboxLostError, SandboxUnavailableError } from '../boundary/loss-errors.ts';
import { getKernelThreadId } from '../engine/thread/kernel-thread-id.ts';
import { loadPart } from '../simulation/part.ts';
import type { CallJob, CallMessage } from './protocol.ts';

parentPort!.postMessage(runCalls(workerData));

function runCalls({ part, calls }: CallJob): CallMessage {
  const { module, sandbox } = loadPart(part, parentPort!, getKernelThreadId());
  const values: unknown[] = [];
  try {
    for (const { name, args } of calls) {
      sandbox?.status.nextTest();
      // Cloning here turns a value that can't be posted into this call's failure.
      values.push(structuredClone(Reflect.get(module, name)(...args)));
    }
    return { type: 'done', values, failure: null };
  } catch (error) {
    if (!sandbox) throw error;
    const stack = sandbox.session.stackOf(error) ?? '';
    return { type: 'done', values, failure: { message: describeError(error as Error), stack } };
  }
}

function describeError(error: Error): string {
  const { name, message } = error;
  if (error instanceof SandboxLostError || error instanceof SandboxUnavailableError) return message;
  if (name === 'DataCloneError') return "your code returned something that isn't plain data";
  return name === 'NotImplemented' ? 'not implemented yet' : `your code threw ${name}: ${message}`;
}
