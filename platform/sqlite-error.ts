// Node gives all of SQLite's errors the same `code`. Here they get SQLite's own names instead, so
// that a full disk or a locked file can be explained like any other system error.

/** The result codes that we tell apart. Upstream: https://sqlite.org/rescode.html */
const codeNames: Readonly<Record<number, string>> = {
  1: 'SQLITE_ERROR',
  5: 'SQLITE_BUSY',
  8: 'SQLITE_READONLY',
  10: 'SQLITE_IOERR',
  11: 'SQLITE_CORRUPT',
  13: 'SQLITE_FULL',
  14: 'SQLITE_CANTOPEN',
  26: 'SQLITE_NOTADB',
  1544: 'SQLITE_READONLY_DIRECTORY',
  // SQLITE_IOERR_RDLOCK and SQLITE_IOERR_LOCK: the file system doesn't implement locks.
  2314: 'ENOLCK',
  3850: 'ENOLCK',
};

/** Sets the error's `code`, and returns the error. An extended code's low byte is its primary code. */
export function nameSqliteError(error: unknown): Error {
  const { errcode = 0 } = error as { errcode?: number };
  const code = codeNames[errcode] ?? codeNames[errcode & 0xff];
  return Object.assign(error as Error, code && { code });
}

export function withSqliteCodes<T>(callback: () => T): T {
  try {
    return callback();
  } catch (error) {
    throw nameSqliteError(error);
  }
}
