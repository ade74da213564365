import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { isAbandoned, isResumable } from './is-abandoned.ts';
import { openStageFiles } from './stage-files.ts';
import { getThrowawayRoot, writeThrowawayInfo } from './throwaway-info.ts';

const stage = { goal: 'funfair', index: 1 };
let root: string;
let folder: ClusterFolder;
beforeEach(() => {
  root = getThrowawayRoot(createTempDir('course-stages-'));
  folder = new ClusterFolder(root);
  mkdirSync(folder.state, { recursive: true });
  writeThrowawayInfo(root, { goal: 'funfair', isResumable: true });
});

it('lets a cluster stay for an hour after its last stage, and indefinitely before that', () => {
  const inMinutes = (minutes: number) => Date.now() + minutes * 60_000;
  openStageFiles(root).write('stage', { ...stage, state: 'open', failure: 'It sank.' });
  expect(isAbandoned(root, inMinutes(90))).toBe(false);
  expect(isResumable(root)).toBe(true);
  openStageFiles(root).write('stage', { ...stage, state: 'over' });
  expect([30, 90].map((minutes) => isAbandoned(root, inMinutes(minutes)))).toEqual([false, true]);
  expect(isResumable(root)).toBe(false);
});

it('shares its records and its lock with other commands', () => {
  const first = openStageFiles(root);
  const second = openStageFiles(root);
  first.write('own', ['etcd/watch']);
  expect(second.read('own')).toEqual(['etcd/watch']);
  const lock = first.lock()!;
  expect(second.lock()).toBeUndefined();
  lock.release();
  expect(second.lock()?.isHeld()).toBe(true);
  expect(lock.isHeld()).toBe(false);
});

it('takes over the lock of a process that has exited', () => {
  mkdirSync(folder.stages);
  symlinkSync(`${spawnSync('true').pid}-token`, join(folder.stages, 'lock'));
  expect(openStageFiles(root).lock()?.isHeld()).toBe(true);
});

it('leaves no files once the cluster is deleted', () => {
  const store = openStageFiles(root);
  rmSync(folder.path, { recursive: true });
  store.write('own', []);
  expect(store.lock()).toBeUndefined();
  expect(existsSync(folder.path)).toBe(false);
});
