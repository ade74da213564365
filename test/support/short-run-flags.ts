/**
 * V8 flags for a process that runs hundreds of short tests. Little of their code runs long enough
 * to repay the optimizing compiler, and most of their garbage dies young.
 */
export const shortRunFlags: string[] = [
  '--no-opt',
  '--min-semi-space-size=64',
  '--single-threaded-gc',
];
