import { setFlagsFromString } from 'node:v8';

/** Sets V8 for gradings. The build does the same before it compiles ahead, because V8 takes that code only with the same flags. */
export function tuneV8(): void {
  // Helpers that collect garbage beside a grading take the processors from its box, and from the other gradings of a class.
  setFlagsFromString('--no-parallel-scavenge');
  // Node 20 optimizes functions that run a hundred times as if they would run a million. Later versions have no such flag.
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=2000000');
}
