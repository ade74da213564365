/** Bytes that a learner's file may have: far above any solution, and small enough that no text of this size overwhelms a parser. */
export const longestFile = 64 * 1024;
