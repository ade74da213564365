// The worker's entry point. Each worker handles one grading, simulation run or scene cluster. The
// page then terminates it, discarding any changes that learner code made to globals.
import { installPolyfills } from '../../grader/browser.ts';
import { driveCore } from './drive-core.ts';
import { grade } from './grade.ts';
import { guardLoop } from './learner-time.ts';
import { play } from './play.ts';
import { postToPage } from './post-to-page.ts';
import { loopGuard, type WorkerCommand } from './protocol.ts';

installPolyfills();
// Suites and learners' files are loaded as strings, so the build can't inject globals into them.
Object.assign(globalThis, { Buffer, [loopGuard]: guardLoop });

addEventListener('message', async ({ data: command }: MessageEvent<WorkerCommand>) => {
  try {
    if ('command' in command) postToPage(driveCore(command));
    else postToPage('grade' in command ? await grade(command) : play(command));
  } catch (error) {
    postToPage({ type: 'error', message: `${error}\n${(error as Error).stack}` });
  }
});
postToPage({ type: 'alive' });
