// One grading, one run of a simulation, or one cluster of a scene. Then the page ends this worker, and what a learner's file did to the globals goes with it.
import { installPolyfills } from '../../grader/browser.ts';
import { driveCore } from './drive-core.ts';
import { grade } from './grade.ts';
import { guardLoop } from './learner-time.ts';
import { play } from './play.ts';
import { loopGuard, type Order } from './protocol.ts';
import { say } from './say.ts';

installPolyfills();
// Suites and learners' files are texts, into which the build puts no globals.
Object.assign(globalThis, { Buffer, [loopGuard]: guardLoop });

addEventListener('message', async ({ data: order }: MessageEvent<Order>) => {
  try {
    if ('command' in order) say(driveCore(order));
    else say('grade' in order ? await grade(order) : play(order));
  } catch (error) {
    say({ type: 'error', message: `${error}\n${(error as Error).stack}` });
  }
});
say({ type: 'alive' });
