import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { nameSqliteError } from './sqlite-error.ts';

/**
 * Throws ENOLCK if a database is on a disk without file locks. SQLite reports that like another
 * command's lock, and would wait for it. Only a new file, which nobody else uses, tells them apart.
 */
export function requireLocks(path: string): void {
  if (!isLocked(path)) return;
  const probe = `${path}-probe-${process.pid}`;
  const lacksLocks = isLocked(probe);
  rmSync(probe, { force: true });
  if (lacksLocks)
    throw Object.assign(new Error('no locks available'), { code: 'ENOLCK', path: dirname(path) });
}

function isLocked(path: string): boolean {
  // An import would load SQLite in every process that uses this layer.
  const { DatabaseSync } = process.getBuiltinModule('node:sqlite');
  try {
    using db = new DatabaseSync(path);
    db.exec('pragma user_version');
    return false;
  } catch (error) {
    // The connection that does the work reports any other error.
    return (nameSqliteError(error) as NodeJS.ErrnoException).code === 'SQLITE_BUSY';
  }
}
