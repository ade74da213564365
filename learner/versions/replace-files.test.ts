import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../platform/usage-error.ts';
import { getMirrorDir } from '../mirror/mirror-store.ts';
import { readAllVersions, redo, reset as resetExercise, undo } from '../testing/learner-texts.ts';
import { createTestWorkspace, stub } from '../testing/temporary-course.ts';
import type { Workspace } from '../workspace.ts';
import { replaceFiles } from './replace-files.ts';
import { planUndo } from './undo.ts';
import type { ExerciseRef } from './versions.ts';

const canUndo = (workspace: Workspace, id?: string) => planUndo(workspace, id) !== null;

function update(workspace: Workspace, exercise: ExerciseRef, text: string) {
  const files = new Map([[exercise.file, Buffer.from(text)]]);
  replaceFiles(workspace, { exercise, files, reason: 'update', expected: [] });
}

function prepareWorkspace() {
  const { workspace, exercise, contents } = createTestWorkspace();
  const path = join(workspace.dir, exercise.file);
  const other = contents.exercises[1]!;
  return {
    workspace,
    exercise,
    other,
    path,
    backups: join(workspace.dir, '.course/versions'),
    text: (target = exercise) => readFileSync(join(workspace.dir, target.file), 'utf8'),
    edit: (text: string | Uint8Array, target = exercise) =>
      writeFileSync(join(workspace.dir, target.file), text),
    reset: (target = exercise) => resetExercise(workspace, target),
  };
}

describe('reset', () => {
  it('restores the stub and backs up the file', () => {
    const { text, edit, reset } = prepareWorkspace();
    edit('my work');
    const { backupPath } = reset()!;
    expect(text()).toBe(stub);
    expect(readFileSync(backupPath!, 'utf8')).toBe('my work');
  });

  it('does nothing if the file equals the stub', () => {
    const { reset, backups, workspace } = prepareWorkspace();
    expect(reset()).toBeUndefined();
    expect(existsSync(backups)).toBe(false);
    expect(canUndo(workspace)).toBe(false);
  });

  it('recreates a deleted file', () => {
    const { path, text, reset, workspace } = prepareWorkspace();
    rmSync(path);
    expect(reset()).toMatchObject({ backupPath: null });
    expect(text()).toBe(stub);
    expect(undo(workspace)).toBeNull();
  });

  it('preserves binary content exactly', () => {
    const { edit, reset, path, workspace } = prepareWorkspace();
    const bytes = Uint8Array.of(0xef, 0xbb, 0xbf, 0xff, 0x00, 0x0d, 0x0a);
    edit(bytes);
    reset();
    undo(workspace);
    expect(new Uint8Array(readFileSync(path))).toEqual(bytes);
  });

  it('saves identical content as one version', () => {
    const { edit, reset, workspace } = prepareWorkspace();
    for (const text of ['one', 'two', 'one']) {
      edit(text);
      reset();
    }
    expect(readAllVersions(workspace)).toEqual([stub, 'one', 'two']);
  });

  it('throws if there is no saved stub', () => {
    const { workspace, edit, text } = prepareWorkspace();
    edit('my work');
    const unknown = { id: 'etcd/watch', file: 'etcd/watch.ts' };
    expect(() => resetExercise(workspace, unknown)).toThrow(
      /The stub for etcd\/watch is missing from the workspace/,
    );
    expect(text()).toBe('my work');
  });

  it('does not recreate a workspace that was moved', () => {
    const { workspace, exercise } = prepareWorkspace();
    renameSync(workspace.dir, `${workspace.dir} moved`);
    expect(() => update(workspace, exercise, 'x')).toThrow(UsageError);
    expect(existsSync(workspace.dir)).toBe(false);
  });
});

describe('undo and redo', () => {
  it("switch between the learner's text and the stub", () => {
    const { workspace, text, edit, reset } = prepareWorkspace();
    edit('my work');
    reset();
    expect(canUndo(workspace)).toBe(true);
    undo(workspace);
    expect(text()).toBe('my work');
    expect(canUndo(workspace)).toBe(false);
    expect(undo(workspace)).toBeNull();
    redo(workspace);
    expect(text()).toBe(stub);
    expect(redo(workspace)).toBeNull();
    undo(workspace);
    expect(text()).toBe('my work');
  });

  it('step back through several resets, newest first, and forward again', () => {
    const { workspace, text, edit, reset } = prepareWorkspace();
    for (const work of ['one', 'two', 'three']) {
      edit(work);
      reset();
    }
    const readTextAfter = (step: typeof undo) => step(workspace) && text();
    expect([
      readTextAfter(undo),
      readTextAfter(undo),
      readTextAfter(undo),
      readTextAfter(undo),
    ]).toEqual(['three', 'two', 'one', null]);
    expect([
      readTextAfter(redo),
      readTextAfter(redo),
      readTextAfter(redo),
      readTextAfter(redo),
    ]).toEqual(['two', 'three', stub, null]);
  });

  it('preserve edits made after a reset', () => {
    const { workspace, text, edit, reset } = prepareWorkspace();
    edit('before');
    reset();
    edit('after');
    undo(workspace);
    expect(text()).toBe('before');
    redo(workspace);
    expect(text()).toBe('after');
  });

  it('preserve edits made after an undo', () => {
    const { workspace, text, edit, reset } = prepareWorkspace();
    edit('before');
    reset();
    undo(workspace);
    edit('better');
    redo(workspace);
    expect(text()).toBe(stub);
    undo(workspace);
    expect(text()).toBe('better');
  });

  it('cannot redo after a newer replacement', () => {
    const { workspace, text, edit, reset } = prepareWorkspace();
    edit('one');
    reset();
    undo(workspace);
    edit('two');
    reset();
    expect(redo(workspace)).toBeNull();
    undo(workspace);
    expect(text()).toBe('two');
  });

  it('can be limited to one exercise', () => {
    const { workspace, exercise, other, text, edit, reset } = prepareWorkspace();
    edit('store');
    edit('rules', other);
    reset();
    reset(other);
    expect(undo(workspace, exercise.id)).toMatchObject({ file: exercise.file });
    expect([text(), text(other)]).toEqual(['store', stub]);
    expect([canUndo(workspace, exercise.id), canUndo(workspace, other.id)]).toEqual([false, true]);
    undo(workspace);
    expect(text(other)).toBe('rules');
  });

  it('skip a backup that was deleted, and has no copy', () => {
    const { workspace, edit, reset, backups, text } = prepareWorkspace();
    edit('one');
    reset();
    edit('two');
    rmSync(reset()!.backupPath!);
    rmSync(getMirrorDir(workspace.dir)!, { recursive: true });
    undo(workspace);
    expect(text()).toBe('one');
    rmSync(backups, { recursive: true });
    expect(undo(workspace)).toBeNull();
  });

  it('pass over a reset that git has already reversed, for good', () => {
    const { workspace, edit, reset, text } = prepareWorkspace();
    for (const work of ['one', 'two']) {
      edit(work);
      reset();
    }
    edit('two');
    undo(workspace);
    expect([text(), canUndo(workspace)]).toEqual(['one', false]);
  });

  it('restore what an update replaced', () => {
    const { workspace, exercise, text, edit } = prepareWorkspace();
    edit('mine');
    update(workspace, exercise, 'merged');
    expect(text()).toBe('merged');
    undo(workspace);
    expect(text()).toBe('mine');
  });

  it("read the mirror's copy of what is damaged", () => {
    const { workspace, edit, reset, backups, text } = prepareWorkspace();
    edit('one');
    reset();
    for (const name of readdirSync(join(backups, 'journal')))
      writeFileSync(join(backups, 'journal', name), '{"format":');
    undo(workspace);
    expect(text()).toBe('one');
  });
});
