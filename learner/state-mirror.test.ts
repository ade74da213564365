import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { resetExercise, undo } from './backups/backups.ts';
import { createWorkspace } from './create-workspace.ts';
import { openProgress } from './progress/progress.ts';
import { markLessonRead } from './progress/progress-state.ts';
import { createTempDir, createTestCourse, write } from './testing/temporary-course.ts';
import type { Workspace } from './workspace.ts';

let folder: string;
let workspace: Workspace;
const make = () => createWorkspace(join(folder, 'c'), createTestCourse(folder));
const store = { id: 'etcd/mvcc-store', file: 'etcd/mvcc-store.ts' };

beforeEach(() => {
  folder = createTempDir();
  vi.stubEnv('XDG_DATA_HOME', join(folder, 'data'));
  workspace = make().workspace;
  openProgress(workspace).update((before) => markLessonRead(before, 'etcd/revisions', 1));
  write(join(workspace.dir, store.file), '// mine');
  resetExercise(workspace, store);
});
afterEach(() => void vi.unstubAllEnvs());

it('restores progress and backups after git clean', () => {
  // Git ignores this directory.
  rmSync(join(workspace.dir, '.course'), { recursive: true });
  const again = make();
  expect(again.progressFrom).toContain(join(folder, 'data'));
  expect(openProgress(again.workspace).read().lessons['etcd/revisions']?.readAt).toBe(1);
  expect(undo(again.workspace)?.file).toBe(store.file);
});

it('starts fresh when a deleted workspace is recreated at the same path', () => {
  rmSync(workspace.dir, { recursive: true });
  expect(make().progressFrom).toBeNull();
  expect(openProgress(workspace).read().lessons).toEqual({});
});

it('still saves progress if the mirror directory is unavailable', () => {
  rmSync(join(folder, 'data'), { recursive: true });
  writeFileSync(join(folder, 'data'), 'a file');
  openProgress(workspace).update((before) => markLessonRead(before, 'etcd/watch', 2));
  expect(openProgress(workspace).read().lessons['etcd/watch']?.readAt).toBe(2);
});

it("mirrors all of an older workspace's state on its next update", () => {
  rmSync(join(folder, 'data'), { recursive: true });
  openProgress(workspace).update((before) => markLessonRead(before, 'etcd/watch', 2));
  rmSync(join(workspace.dir, '.course'), { recursive: true });
  mkdirSync(join(folder, 'data'), { recursive: true });
  expect(existsSync(join(make().progressFrom!, 'backups', 'journal.json'))).toBe(true);
});
