import { Worker } from 'node:worker_threads';
import type { Exercise } from '../../exercises/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { builtFile } from '../bundle/built-file.ts';
import { SandboxPool } from '../sandbox/sandbox-pool.ts';
import { LearnerPart } from '../simulation/learner-part.ts';
import { loadLearnerPart } from '../simulation/part-placement.ts';
import { loadReferenceCode } from '../simulation/reference-code.ts';
import type { CallJob, CallMessage, ExportCall } from './protocol.ts';

/** The untrusted values of the calls that returned, and why the next one didn't. */
export interface CallResults {
  readonly values: readonly unknown[];
  readonly failure: string | null;
}

const maxMessageChars = 600;

/**
 * Calls functions of the learner's file under `root` in a sandbox, until one fails. With a null
 * `root`, calls the reference solution. Throws MissingPartError.
 */
export async function callExports(
  exercise: Exercise,
  root: string | null,
  calls: readonly ExportCall[],
): Promise<CallResults> {
  const { id } = exercise;
  if (root === null)
    return runThread({ part: { id, reference: await loadReferenceCode(exercise) }, calls });
  const { entry, files, timeLimitMs } = await loadLearnerPart(exercise, root);
  const pool = new SandboxPool('auto');
  const part = new LearnerPart(id, entry, files, pool, timeLimitMs);
  try {
    part.reset();
    return await runThread({ part: { id, entry, statusMemory: part.status.memory }, calls }, part);
  } finally {
    part.close();
    await pool.close();
  }
}

function runThread(job: CallJob, part?: LearnerPart): Promise<CallResults> {
  const worker = new Worker(builtFile('call-thread.js'), { env: {}, workerData: job });
  return new Promise<CallResults>((resolve, reject) => {
    part?.startWatchdog(() => reject(new Error('the call thread stopped responding')));
    worker.on('error', reject).on('message', async (message: CallMessage) => {
      if ('method' in message) {
        worker.postMessage(await part?.handleRequest(message));
        part?.status.wake();
      } else if (message.type === 'sandbox-ready') part?.onSandboxReady();
      else resolve(toResults(message, part));
    });
  }).finally(() => {
    part?.kill();
    return worker.terminate();
  });
}

function toResults(
  { values, failure }: Extract<CallMessage, { type: 'done' }>,
  part?: LearnerPart,
): CallResults {
  if (!failure) return { values, failure };
  const message = escapeControlChars(failure.message, maxMessageChars);
  const location = part?.formatLocation(failure.stack);
  return { values, failure: location ? `${message} (${location})` : message };
}
