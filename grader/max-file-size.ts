/**
 * The size limit for a learner's file. It's far larger than any solution, but small enough not to
 * overwhelm a parser.
 */
export const maxFileBytes = 64 * 1024;
