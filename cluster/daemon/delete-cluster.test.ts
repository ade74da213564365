import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { crashAtWrites } from '../../learner/testing/simulate-crash.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { acquireClusterLock } from './cluster-lock.ts';
import {
  deleteCluster,
  deleteThrowaway,
  discardCluster,
  resumeDeletion,
} from './delete-cluster.ts';
import { getThrowawayRoot, readThrowawayInfo, writeThrowawayInfo } from './throwaway-info.ts';

const contents = ['disk', 'kubeconfig', 'nodes', 'settings.json', 'state'];
const list = ({ path }: ClusterFolder) => readdirSync(path).sort();

function createCluster(root: string): ClusterFolder {
  const folder = new ClusterFolder(root);
  for (const dir of [folder.disk, folder.nodes, folder.state]) mkdirSync(dir, { recursive: true });
  for (const name of ['kubeconfig', 'settings.json']) writeFileSync(join(folder.path, name), '{}');
  return folder;
}

beforeEach(() => void vi.stubEnv('XDG_STATE_HOME', createTempDir('state-')));
afterEach(() => void vi.unstubAllEnvs());

it("doesn't delete a cluster that another command has just started", async () => {
  const root = createTempDir('delete-');
  const folder = createCluster(root);
  const lock = await acquireClusterLock(folder);
  await expect(deleteCluster(root)).rejects.toThrow('Another command');
  lock.release();
  expect(list(folder)).toEqual(contents);
});

it('completes a deletion at the next start, wherever it was killed', () => {
  const outcomes = new Set<string>();
  const writes = crashAtWrites(
    1,
    () => createCluster(createTempDir('delete-')),
    (folder) => discardCluster(folder),
    (folder) => {
      resumeDeletion(folder);
      outcomes.add(
        list(folder)
          .filter((name) => contents.includes(name))
          .join(),
      );
    },
  );
  // A crash before the first write leaves the whole cluster.
  expect([...outcomes]).toEqual([contents.join(), 'kubeconfig']);
  expect(writes).toBeGreaterThan(contents.length);
});

it("forgets a throwaway cluster's goal before it deletes any of its files", () => {
  const createThrowaway = () => {
    const root = getThrowawayRoot(createTempDir('delete-'));
    createCluster(root);
    writeThrowawayInfo(root, { goal: 'bakery', lifetime: 'saved' });
    return root;
  };
  const writes = crashAtWrites(1, createThrowaway, deleteThrowaway, (root) => {
    const { path } = new ClusterFolder(root);
    const isWhole = contents.every((name) => existsSync(join(path, name)));
    expect(isWhole || readThrowawayInfo(root) === undefined).toBe(true);
  });
  expect(writes).toBeGreaterThan(contents.length);
});
