import { randomUUID } from 'node:crypto';
import { readlinkSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OutageStore, TrialLock } from '../goals/engine/outage/outage-store.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { isAlive } from './is-alive.ts';
import { readThrowawayInfo } from './throwaway-info.ts';

/**
 * Stores an outage's state in its throwaway cluster's directory. Each record has its own file, so
 * that processes that write different records can't undo each other's changes.
 */
export function openOutageFiles(root: string): OutageStore {
  const pathOf = (name: string) => getOutagePath(root, name);
  const clusterExists = () => readThrowawayInfo(root) !== undefined;
  return {
    read: (key) => readJson(pathOf(`${key}.json`)) as never,
    write(key, value) {
      if (!clusterExists()) return;
      const tempFile = pathOf(`${key}.${process.pid}`);
      writeFileSync(tempFile, JSON.stringify(value));
      renameSync(tempFile, pathOf(`${key}.json`));
    },
    lock: () => (clusterExists() ? acquireLock(pathOf('lock')) : undefined),
  };
}

/** Returns when the outage's trial was passed, in epoch milliseconds, or undefined if it wasn't. */
export function readPassTime(root: string): number | undefined {
  if (openOutageFiles(root).read('trial')?.state !== 'passed') return undefined;
  return statSync(getOutagePath(root, 'trial.json'), { throwIfNoEntry: false })?.mtimeMs;
}

function getOutagePath(root: string, name: string): string {
  return join(root, '.course', `outage-${name}`);
}

/** The lock is a symlink, because it's created atomically together with its target: the holder. */
function acquireLock(path: string): TrialLock | undefined {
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
