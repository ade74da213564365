import { setFlagsFromString } from 'node:v8';

/**
 * Sets V8 for work that lasts seconds, in all threads. V8 takes compiled code only with the flags that it was made with. So the build
 * calls this before it compiles suites, and a program calls it after its imports, for which Node has such code.
 */
export function tuneV8(): void {
  // Helpers that collect garbage beside a grading take the processors from its box, and from the other gradings of a class.
  setFlagsFromString('--no-parallel-scavenge');
  // Node 20 optimizes functions that run a hundred times as if they would run a million. Later versions have no such flag.
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=2000000');
}
