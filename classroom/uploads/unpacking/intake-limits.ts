/**
 * Limits for one student's submission. They're far above a finished workspace, and far below
 * anything harmful.
 */
export const intakeLimits = {
  /**
   * All files and folders, whether or not they're used, except those in folders such as
   * `node_modules`.
   */
  entries: 20_000,
  /** Stored TypeScript files. */
  files: 500,
  /** The size of one stored file. The grader itself reads at most 64 KiB. */
  fileBytes: 256 * 1024,
  /** The size of an archive on disk, and of everything extracted from it. */
  archiveBytes: 64 * 1024 * 1024,
  unpackedBytes: 256 * 1024 * 1024,
  /** The number of archives inside a submission, and how deeply they can be nested. */
  archives: 20,
  archiveDepth: 3,
  /** The compression ratio of a file in an archive. */
  ratio: 200,
  /** A path's length in characters, and its depth in folders. */
  pathLength: 240,
  depth: 12,
  /** The length of one name in UTF-8, which is the limit in file systems. */
  nameBytes: 255,
  /** The size of a table that lists a download's files. */
  listBytes: 4 * 1024 * 1024,
  /** The number of messages about skipped files that are kept per submission. */
  remarks: 50,
  /** The length of each list of names or texts that's kept per submission. */
  names: 50,
} as const;
