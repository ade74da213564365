import { existsSync, mkdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { nameSqliteError, requireLocks, UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import type { StageLock, StageStore } from '../goals/engine/stages/stage-store.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { ClusterFolder } from './cluster-folder.ts';

/**
 * Stores a goal's records in the directory of its cluster. Each record has its own file, so that
 * processes that write different records can't undo each other's changes.
 */
export function openStageFiles(root: string): StageStore {
  const { stages: dir, state } = new ClusterFolder(root);
  /** Returns false if the cluster has been deleted. */
  const ensureDir = (): boolean => {
    if (existsSync(state)) mkdirSync(dir, { recursive: true });
    return existsSync(dir);
  };
  return {
    read: (key) => readJson(join(dir, `${key}.json`)) as never,
    write(key, value) {
      if (!ensureDir()) return;
      const tempFile = join(dir, `${key}.${process.pid}`);
      writeFileSync(tempFile, JSON.stringify(value));
      renameSync(tempFile, join(dir, `${key}.json`));
    },
    lock({ force } = {}) {
      const path = join(dir, 'lock.db');
      if (force) rmSync(path, { force: true });
      try {
        return ensureDir() ? acquireLock(path) : undefined;
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOLCK') throw error;
        throw new UsageError(
          t("This disk doesn't support file locks, which a goal needs: {path}", { path: root }),
          t('Move the workspace to a local disk, then run the same command again.'),
        );
      }
    },
    clear: () => rmSync(dir, { recursive: true, force: true }),
  };
}

/** Returns when the last stage was passed, in epoch milliseconds, or undefined if it wasn't. */
export function readPassTime(root: string): number | undefined {
  if (openStageFiles(root).read('stage')?.state !== 'over') return undefined;
  const path = join(new ClusterFolder(root).stages, 'stage.json');
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs;
}

/**
 * Locks an empty database, which is how Node can take a file lock. The kernel releases it when the
 * holder exits, whereas a stored process ID may belong to another program after a reboot.
 */
function acquireLock(path: string): StageLock | undefined {
  const database = new DatabaseSync(path);
  const readInode = () => statSync(path, { throwIfNoEntry: false })?.ino;
  const inode = readInode();
  try {
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE');
  } catch (error) {
    database.close();
    if ((nameSqliteError(error) as NodeJS.ErrnoException).code !== 'SQLITE_BUSY') throw error;
    requireLocks(path);
    return undefined;
  }
  return {
    isHeld: () => database.isOpen && readInode() === inode,
    release: () => database[Symbol.dispose](),
  };
}
