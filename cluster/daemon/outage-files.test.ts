import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { isAbandoned } from './is-abandoned.ts';
import { openOutageFiles } from './outage-files.ts';
import { getThrowawayRoot, writeThrowawayInfo } from './throwaway-info.ts';

let root: string;
let dir: string;
beforeEach(() => {
  const workspace = createTempDir('course-outage-');
  root = getThrowawayRoot(workspace);
  dir = join(root, '.course');
  mkdirSync(dir, { recursive: true });
  writeThrowawayInfo(root, { goal: 'funfair' });
});

it('lets a cluster stay for an hour after its outage, and indefinitely before that', () => {
  const inMinutes = (minutes: number) => Date.now() + minutes * 60_000;
  openOutageFiles(root).write('trial', { state: 'failed', failure: 'It sank.' });
  expect(isAbandoned(root, inMinutes(90))).toBe(false);
  openOutageFiles(root).write('trial', { state: 'passed' });
  expect([30, 90].map((minutes) => isAbandoned(root, inMinutes(minutes)))).toEqual([false, true]);
});

it('shares its records and its lock with other commands', () => {
  const [first, second] = [openOutageFiles(root), openOutageFiles(root)];
  first.write('announced', true);
  expect(second.read('announced')).toBe(true);
  const lock = first.lock()!;
  expect(second.lock()).toBeUndefined();
  lock.release();
  expect(second.lock()?.isHeld()).toBe(true);
  expect(lock.isHeld()).toBe(false);
});

it('takes over the lock of a process that has exited', () => {
  symlinkSync(`${spawnSync('true').pid}-token`, join(dir, 'outage-lock'));
  expect(openOutageFiles(root).lock()?.isHeld()).toBe(true);
});

it('leaves no files once the cluster is deleted', () => {
  const store = openOutageFiles(root);
  rmSync(join(dir, 'goal.json'));
  store.write('announced', true);
  expect(store.lock()).toBeUndefined();
  expect(readdirSync(dir)).toEqual([]);
});
