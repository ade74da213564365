import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { acquireClusterLock } from './cluster-lock.ts';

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
    writeFileSync(folder.lockFile, path);
    (await acquireClusterLock(folder)).release();
  }
  expect([existsSync(stale), existsSync(unrelated)]).toEqual([false, true]);
});
