// The entry point of a GradingProcess, bundled as lane-process.js. Grades one file per message
// until the parent disconnects.
import { Grader } from '../../../grader/hosting.ts';
import type { TryResult } from '../../store/job-queue.ts';
import type { GradingMessage, GradingProcessOptions } from './grading-protocol.ts';

const { sandbox } = JSON.parse(process.argv[2] ?? '{}') as GradingProcessOptions;
const grader = Grader.open(sandbox);
grader.warmUp();

process.on('message', (request: GradingMessage) => {
  // Without the callback, a killed parent would make this print a stack trace.
  grade(request).then((result) => process.send?.(result, () => {}));
});
// Never outlive the parent, however it exited.
process.on('disconnect', () => {
  grader.close().finally(() => process.exit(0));
});
// On Windows, Ctrl+C reaches every process in the terminal. Let the parent handle it.
process.on('SIGINT', () => {});

async function grade(request: GradingMessage): Promise<TryResult> {
  try {
    return { record: await grader.grade(request) };
  } catch (error) {
    return { failure: `the grader failed: ${(error as Error).message}` };
  }
}
