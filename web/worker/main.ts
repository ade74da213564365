// The web worker's entry point. Each worker does one of four things: it grades an exercise
// (`grade`), runs a simulation (`play`), hosts the Kubernetes components of the cluster behind a
// lesson's interactive scene (`driveCore`), or times a worker that has gone silent (`spin`). The
// page then terminates it, discarding any changes that learner code made to globals.
import { restoreFileNames } from './compile-script.ts';
import { driveCore } from './drive-core.ts';
import { grade } from './grade.ts';
import { installLearnerGlobals } from './learner-globals.ts';
import { guardLoop, spin } from './learner-time.ts';
import { play } from './play.ts';
import { postToPage } from './post-to-page.ts';
import { loopGuard, type WorkerCommand } from './protocol.ts';

installLearnerGlobals();
// `loopGuard` is the name of the global that every loop in learner code calls to enforce the time
// limit.
Object.assign(globalThis, { [loopGuard]: guardLoop });

addEventListener('message', async ({ data: request }: MessageEvent<WorkerCommand>) => {
  try {
    if ('command' in request) postToPage(driveCore(request));
    else if ('spinMs' in request) postToPage(spin(request.spinMs));
    else postToPage('grade' in request ? await grade(request) : play(request));
  } catch (error) {
    postToPage({ type: 'error', message: restoreFileNames(`${error}\n${(error as Error).stack}`) });
  }
});
postToPage({ type: 'alive' });
