/**
 * The size limit for a learner's file. It's far larger than any solution, but small enough not to
 * overwhelm a parser.
 */
export const maxFileBytes = 64 * 1024;

/**
 * A file that's too large to grade may still hold work, so it's saved and handed in up to this
 * size. A larger one is never loaded into memory.
 */
export const maxLoadedBytes = 4 * 1024 * 1024;
