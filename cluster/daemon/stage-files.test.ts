import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { isAbandoned, isDisposable } from './is-abandoned.ts';
import { openStageFiles } from './stage-files.ts';
import { getThrowawayRoot, writeThrowawayInfo } from './throwaway-info.ts';

const stage = { goal: 'funfair', index: 1 };
let root: string;
let folder: ClusterFolder;
beforeEach(() => {
  root = getThrowawayRoot(createTempDir('course-stages-'));
  folder = new ClusterFolder(root);
  mkdirSync(folder.state, { recursive: true });
  writeThrowawayInfo(root, { goal: 'funfair', lifetime: 'saved' });
});

it('lets a cluster stay for an hour after its last stage, and indefinitely before that', () => {
  const inMinutes = (minutes: number) => Date.now() + minutes * 60_000;
  openStageFiles(root).write('stage', { ...stage, state: 'open', failure: 'It sank.' });
  expect(isAbandoned(root, inMinutes(90))).toBe(false);
  expect(isDisposable(root)).toBe(false);
  openStageFiles(root).write('stage', { ...stage, state: 'over' });
  expect([30, 90].map((minutes) => isAbandoned(root, inMinutes(minutes)))).toEqual([false, true]);
  expect(isDisposable(root)).toBe(true);
});

// For ENOLCK, SQLite reports SQLITE_BUSY. For ENOSYS, it reports SQLITE_IOERR_LOCK.
it.each([5, 3850])('says that a disk has no file locks if SQLite always reports %i', (errcode) => {
  using _ = vi.spyOn(DatabaseSync.prototype, 'exec').mockImplementation(() => {
    throw Object.assign(new Error('database is locked'), { errcode });
  });
  expect(() => openStageFiles(root).lock({ force: true })).toThrow("doesn't support file locks");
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

it('takes over the lock of a process that was killed, but not while it lives', async () => {
  mkdirSync(folder.stages);
  const script = `const { DatabaseSync } = require('node:sqlite');
    globalThis.database = new DatabaseSync(process.argv[1]);
    database.exec('BEGIN IMMEDIATE');
    console.log('locked');
    process.stdin.resume();`;
  const holder = spawn(process.execPath, ['-e', script, join(folder.stages, 'lock.db')]);
  onTestFinished(() => void holder.kill());
  await once(holder.stdout, 'data');
  expect(openStageFiles(root).lock()).toBeUndefined();
  holder.kill('SIGKILL');
  await once(holder, 'exit');
  expect(openStageFiles(root).lock()?.isHeld()).toBe(true);
});

it("ignores 0.12.0's lock from before a reboot, whose process ID another program now has", () => {
  mkdirSync(folder.stages);
  symlinkSync(`${process.ppid}-token`, join(folder.stages, 'lock'));
  expect(openStageFiles(root).lock()?.isHeld()).toBe(true);
});

it("takes the lock from its holder by force, whose release then doesn't free it", () => {
  const store = openStageFiles(root);
  const first = store.lock()!;
  const second = store.lock({ force: true })!;
  expect([first.isHeld(), second.isHeld()]).toEqual([false, true]);
  first.release();
  expect(store.lock()).toBeUndefined();
});

it('leaves no files once the cluster is deleted', () => {
  const store = openStageFiles(root);
  rmSync(folder.path, { recursive: true });
  store.write('own', []);
  expect(store.lock()).toBeUndefined();
  expect(existsSync(folder.path)).toBe(false);
});
