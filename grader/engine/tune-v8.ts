import { setFlagsFromString } from 'node:v8';
import { optimizeCheaply } from '../sandbox/node-flags.ts';

/**
 * Sets V8 for work that lasts seconds, in all threads. V8 takes compiled code only with the flags that it was made with. So the build
 * calls this before it compiles suites, and a program calls it after its imports, for which Node has such code.
 */
export function tuneV8(): void {
  // Helpers that collect garbage beside a grading take the processors from its box, and from the other gradings of a class.
  setFlagsFromString('--no-parallel-scavenge');
  // A small heap would be searched whenever it has grown by 10 MB, and lose the code of a suite before the next learner comes.
  setFlagsFromString('--heap-growing-percent=400');
  setFlagsFromString('--no-flush-bytecode');
  // Node 20 optimizes functions that run a hundred times as if they would run a million. Later versions have a compiler between.
  if (process.versions.node.startsWith('20.'))
    for (const flag of optimizeCheaply) setFlagsFromString(flag);
}
