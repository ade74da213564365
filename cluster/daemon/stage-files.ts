import { randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { StageLock, StageStore } from '../goals/engine/stages/stage-store.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { isAlive } from './is-alive.ts';

/**
 * Stores a goal's stages in the directory of its cluster. Each record has its own file, so that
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
    lock: () => (ensureDir() ? acquireLock(join(dir, 'lock')) : undefined),
    clear: () => rmSync(dir, { recursive: true, force: true }),
  };
}

/** Takes the lock away from its holder, whose trial or setup then ends without a result. */
export function seizeStageLock(root: string): StageLock | undefined {
  rmSync(join(new ClusterFolder(root).stages, 'lock'), { force: true });
  return openStageFiles(root).lock();
}

/** Returns when the last stage was passed, in epoch milliseconds, or undefined if it wasn't. */
export function readPassTime(root: string): number | undefined {
  if (openStageFiles(root).read('stage')?.state !== 'over') return undefined;
  const path = join(new ClusterFolder(root).stages, 'stage.json');
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs;
}

/** The lock is a symlink, because it's created atomically together with its target: the holder. */
function acquireLock(path: string): StageLock | undefined {
  const previous = readHolder(path);
  if (previous && !isAlive(Number.parseInt(previous, 10))) rmSync(path, { force: true });
  const holder = `${process.pid}-${randomUUID()}`;
  try {
    symlinkSync(holder, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return undefined;
    throw error;
  }
  const isHeld = () => readHolder(path) === holder;
  return {
    isHeld,
    release() {
      if (isHeld()) rmSync(path, { force: true });
    },
  };
}

function readHolder(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
