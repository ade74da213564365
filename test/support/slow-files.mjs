// @ts-check

/**
 * The beginnings of the paths of the test files that take minutes, slowest first. A full run starts
 * with them, so that none is left running alone at the end, and a local `test:changed` leaves them
 * out. Each tier ends by naming its slowest files, which shows what belongs here.
 */
export const slowFiles = [
  'test/e2e/site/scene-events.test.ts',
  'test/e2e/cluster/goal-plays/',
  'test/e2e/lessons/try',
  'test/e2e/real-goals/',
  'test/e2e/terminal/interrupt/',
  'grader/engine/sandbox-reuse/part-',
  'test/e2e/conformance.test.ts',
  'test/e2e/class/random-term/',
  'test/e2e/journey/',
  'test/e2e/dev-container/',
  'test/soak/',
];

/** @param {string} path Relative to the repository. */
export function isSlowFile(path) {
  return slowFiles.some((start) => path.startsWith(start));
}
