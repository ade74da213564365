import { chmodSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../platform/usage-error.ts';
import { createWorkspace } from './create-workspace.ts';
import { prepareWorker, runWorker } from './testing/run-worker.ts';
import {
  createTempDir,
  createTestCourse,
  createTestWorkspace,
  write,
} from './testing/temporary-course.ts';
import { checkLearnerFile, findWorkspace, learnerFile, tryFindWorkspace } from './workspace.ts';

prepareWorker();

function catchUsageError(action: () => unknown): UsageError {
  try {
    action();
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
  throw new Error('nothing was thrown');
}

describe('finding the workspace', () => {
  it('finds the nearest ancestor workspace', () => {
    const { workspace } = createTestWorkspace();
    expect(findWorkspace({ from: workspace.dir })).toEqual(workspace);
    expect(findWorkspace({ from: join(workspace.dir, 'etcd') })).toEqual(workspace);
  });

  it('falls back to ./my-cluster', () => {
    const dir = createTempDir();
    const { workspace } = createWorkspace(join(dir, 'my-cluster'), createTestCourse(dir));
    expect(findWorkspace({ from: dir })).toEqual(workspace);
  });

  it('resolves --workspace relative to the current directory', () => {
    const { workspace } = createTestWorkspace();
    const from = join(workspace.dir, '..');
    expect(findWorkspace({ from, flag: 'my cluster' })).toEqual(workspace);
    expect(findWorkspace({ from: '/', flag: workspace.dir })).toEqual(workspace);
  });

  it('still works after the directory is moved', () => {
    const { workspace } = createTestWorkspace();
    const moved = `${workspace.dir} 2`;
    renameSync(workspace.dir, moved);
    expect(findWorkspace({ from: moved })).toEqual({ ...workspace, dir: moved });
  });

  it('ignores an unrelated .course directory', () => {
    const dir = createTempDir();
    mkdirSync(join(dir, '.course'));
    const { workspace } = createWorkspace(join(dir, 'work', 'my-cluster'), createTestCourse(dir));
    expect(findWorkspace({ from: join(dir, 'work') })).toEqual(workspace);
  });

  it('explains how to create a workspace if there is none', () => {
    const from = createTempDir();
    expect(tryFindWorkspace({ from })).toBeNull();
    const { message, fix } = catchUsageError(() => findWorkspace({ from }));
    expect(message).toContain(from);
    expect(fix).toContain('`npx course init`');
  });

  it('reports a --workspace path that is missing, a file or not a workspace', () => {
    const dir = createTempDir();
    write(join(dir, 'file'), '');
    mkdirSync(join(dir, "Ann's work"));
    const findNamedWorkspace = (flag: string) =>
      catchUsageError(() => tryFindWorkspace({ from: dir, flag }));
    expect(findNamedWorkspace('nowhere').message).toBe(
      `The directory ${dir}/nowhere doesn't exist.`,
    );
    expect(findNamedWorkspace('file').message).toBe(`${dir}/file is a file, not a workspace.`);
    expect(findNamedWorkspace("Ann's work").message).toContain('it has no .course/ directory');
    expect(findNamedWorkspace("Ann's work").fix).toContain("`npx course init 'Ann'\\''s work'`");
  });

  it.each([
    ['is missing', undefined],
    ['is truncated', '{"format": "course/work'],
    ['has another format', '{"format": "other"}'],
  ])('explains how to repair a workspace whose workspace.json %s', (_, text) => {
    const { workspace } = createTestWorkspace();
    const info = join(workspace.dir, '.course/workspace.json');
    rmSync(info);
    if (text !== undefined) writeFileSync(info, text);
    const { message, fix } = catchUsageError(() => findWorkspace({ from: workspace.dir }));
    expect(message).toContain('is an incomplete workspace');
    expect(fix).toContain('`npx course init .`');
  });

  it('rejects a workspace from a newer course and names both versions', () => {
    const { workspace } = createTestWorkspace();
    const open = (courseVersion: string) => findWorkspace({ from: workspace.dir, courseVersion });
    expect(catchUsageError(() => open('0.9.12')).message).toMatch(
      /course version 1\.0\.0, but you're running 0\.9\.12/,
    );
    expect(open('1.0.0')).toEqual(workspace);
    expect(open('1.0.10')).toEqual(workspace);
  });

  it('reports a workspace that is not writable', async () => {
    const { workspace, contents } = createTestWorkspace();
    chmodSync(join(workspace.dir, '..'), 0o755);
    chmodSync(join(workspace.dir, '.course'), 0o555);
    const task = { action: 'find', dir: workspace.dir, contents, asNobody: true } as const;
    const output = await runWorker(task);
    chmodSync(join(workspace.dir, '.course'), 0o755);
    expect(output).toBe(`${workspace.dir}/.course: not writable (EACCES).`);
  });
});

describe("the learner's file", () => {
  it("explains how to restore it if it's missing", () => {
    const { workspace, exercise } = createTestWorkspace();
    checkLearnerFile(workspace, exercise);
    rmSync(learnerFile(workspace, exercise));
    const { message, fix } = catchUsageError(() => checkLearnerFile(workspace, exercise));
    expect(message).toContain('etcd/mvcc-store.ts is missing');
    expect(fix).toContain('`npx course reset etcd/mvcc-store`');
  });
});
