import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { acquireClusterLock } from './cluster-lock.ts';
import { readLockFile, writeLockFile } from './lock-file.ts';

let root: string;
let folder: ClusterFolder;
beforeEach(() => {
  root = createTempDir('claim-');
  vi.stubEnv('XDG_STATE_HOME', root);
  folder = new ClusterFolder(root);
  mkdirSync(folder.path, { recursive: true });
});
afterEach(() => vi.unstubAllEnvs());

it('lets only one process at a time run a cluster', async () => {
  const first = await acquireClusterLock(folder);
  await expect(acquireClusterLock(folder)).rejects.toThrow('Another command');
  first.release();
  expect(existsSync(first.runFolder)).toBe(false);
  (await acquireClusterLock(folder)).release();
});

it('removes the run directory of a killed process, but not an unrelated directory', async () => {
  const stale = join(root, 'course-left');
  const unrelated = join(root, 'foreign');
  for (const path of [stale, unrelated]) {
    mkdirSync(path);
    writeLockFile(folder, path);
    const { pid } = spawnSync(process.execPath, ['--version']);
    writeFileSync(folder.lockFile, JSON.stringify({ ...JSON.parse(readLockFile(folder)!), pid }));
    (await acquireClusterLock(folder)).release();
  }
  expect([existsSync(stale), existsSync(unrelated)]).toEqual([false, true]);
});

it("replaces a lock file that isn't JSON", async () => {
  writeFileSync(folder.lockFile, join(root, 'course-left'));
  const lock = await acquireClusterLock(folder);
  expect(JSON.parse(readLockFile(folder)!)).toMatchObject({ pid: process.pid });
  lock.release();
});
