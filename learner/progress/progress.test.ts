import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../platform/usage-error.ts';
import { getMirrorDir } from '../mirror/mirror-store.ts';
import { createTestWorkspace } from '../testing/temporary-course.ts';
import { whileReadOnly } from '../testing/unprivileged-user.ts';
import type { Workspace } from '../workspace.ts';
import { exerciseProgress, revealHint } from './exercise-progress.ts';
import { openProgress } from './progress.ts';
import { answerQuestion, markLessonRead, noProgress, setPlace } from './progress-state.ts';

const stateFile = (workspace: Workspace, name = 'progress.json') =>
  join(workspace.dir, '.course', name);
const readStateFile = (workspace: Workspace, name?: string) =>
  readFileSync(stateFile(workspace, name), 'utf8');

describe('progress on disk', () => {
  it('starts empty and writes nothing until the first update', () => {
    const { workspace } = createTestWorkspace();
    expect(openProgress(workspace).read()).toEqual(noProgress);
    expect(existsSync(stateFile(workspace))).toBe(false);
  });

  it('persists when reopened', () => {
    const { workspace } = createTestWorkspace();
    const after = openProgress(workspace).update((p) => markLessonRead(p, 'etcd/revisions', 7));
    expect(openProgress(workspace).read()).toEqual(after);
    expect(JSON.parse(readStateFile(workspace)).format).toBe('course/progress/v1');
  });

  it('is not written when nothing changes', () => {
    const { workspace } = createTestWorkspace();
    openProgress(workspace).update((p) => p);
    expect(existsSync(stateFile(workspace))).toBe(false);
  });

  it('includes updates from another process', () => {
    const { workspace } = createTestWorkspace();
    const ui = openProgress(workspace);
    const command = openProgress(workspace);
    ui.update((p) => markLessonRead(p, 'etcd/revisions', 1));
    command.update((p) => revealHint(p, 'etcd/mvcc-store', 'Ranges', 1));
    const both = ui.update((p) => setPlace(p, { screen: 'home', id: null }));
    expect(Object.keys(both.lessons)).toEqual(['etcd/revisions']);
    expect(Object.keys(both.exercises)).toEqual(['etcd/mvcc-store']);
  });

  it('preserves unknown ids and fields', () => {
    const { workspace } = createTestWorkspace();
    const text = {
      format: 'course/progress/v1',
      badges: ['early bird'],
      lessons: { 'etcd/gone': { readAt: 1, stars: 5 } },
      exercises: { 'etcd/gone': { attempts: 3, mood: 'fine', hints: { A: 1 } } },
    };
    writeFileSync(stateFile(workspace), JSON.stringify(text));
    openProgress(workspace).update((p) => answerQuestion(p, 'etcd/gone', 'q', 1));
    expect(JSON.parse(readStateFile(workspace))).toMatchObject({
      badges: ['early bird'],
      lessons: { 'etcd/gone': { readAt: 1, stars: 5, answers: { q: { first: 1, last: 1 } } } },
      exercises: { 'etcd/gone': { attempts: 3, mood: 'fine', hints: { A: 1 } } },
    });
  });

  it('keeps the previous state as a backup', () => {
    const { workspace } = createTestWorkspace();
    const file = openProgress(workspace);
    file.update((p) => revealHint(p, 'a/b', 'G', 1));
    const first = readStateFile(workspace);
    file.update((p) => revealHint(p, 'a/b', 'G', 2));
    expect(readStateFile(workspace, 'progress.json.bak')).toBe(first);
  });
});

describe('an unreadable progress file', () => {
  it.each([
    ['is truncated', '{"format": "course/progress/v1", "les'],
    ['is empty', ''],
    [
      'has invalid values',
      '{"format": "course/progress/v1", "lessons": {"a/b": {"readAt": "yesterday"}}}',
    ],
    ['has another format', '{"format": "course/result/v1"}'],
  ])('is set aside and restored from the backup, with one notice, when it %s', (_, broken) => {
    const { workspace } = createTestWorkspace();
    const file = openProgress(workspace);
    file.update((p) => revealHint(p, 'a/b', 'G', 1));
    file.update((p) => revealHint(p, 'a/b', 'G', 2));
    writeFileSync(stateFile(workspace), broken);
    for (const copy of [join(workspace.dir, '.course-progress'), getMirrorDir(workspace.dir)!])
      rmSync(copy, { recursive: true });
    expect(exerciseProgress(file.read(), 'a/b').hints).toEqual({ G: 1 });
    expect(readStateFile(workspace, 'progress.broken-1.json')).toBe(broken);
    expect(file.takeNotice()).toMatch(
      /Couldn't read .*progress\.broken-1\.json.*\n.*from a backup/,
    );
    expect(file.takeNotice()).toBeNull();
    expect(exerciseProgress(openProgress(workspace).read(), 'a/b').hints).toEqual({ G: 1 });
  });

  it('is never overwritten, even after repeated corruption', () => {
    const { workspace } = createTestWorkspace();
    for (const text of ['one', 'two', 'three']) {
      writeFileSync(stateFile(workspace), text);
      openProgress(workspace).update((p) => revealHint(p, 'a/b', 'G', 1));
    }
    const preserved = [1, 2, 3].map((n) => readStateFile(workspace, `progress.broken-${n}.json`));
    expect(preserved).toEqual(['one', 'two', 'three']);
  });

  it('is set aside along with a corrupt backup, and progress starts over', () => {
    const { workspace } = createTestWorkspace();
    writeFileSync(stateFile(workspace), 'one');
    writeFileSync(stateFile(workspace, 'progress.json.bak'), 'two');
    const file = openProgress(workspace);
    expect(file.read()).toEqual(noProgress);
    expect(file.takeNotice()).toContain(
      'Some of your progress may be missing, but your files are untouched.',
    );
    const aside = readdirSync(stateFile(workspace, '.')).filter((name) => name.includes('broken'));
    expect(aside.map((name) => readStateFile(workspace, name)).sort()).toEqual(['one', 'two']);
  });

  it('is restored from the backup and the shared progress if it was deleted', () => {
    const { workspace } = createTestWorkspace();
    const file = openProgress(workspace);
    file.update((p) => revealHint(p, 'a/b', 'G', 1));
    file.update((p) => revealHint(p, 'a/b', 'G', 2));
    rmSync(stateFile(workspace));
    expect(exerciseProgress(file.read(), 'a/b').hints).toEqual({ G: 2 });
    expect(file.takeNotice()).toContain('Restored your progress from a backup');
  });

  it('is left alone if a newer course wrote it', () => {
    const { workspace } = createTestWorkspace();
    const newer = '{"format": "course/progress/v2", "stars": 5}';
    writeFileSync(stateFile(workspace), newer);
    const file = openProgress(workspace);
    expect(() => file.read()).toThrow(
      /format course\/progress\/v2, but this version of the course uses course\/progress\/v1/,
    );
    expect(() => file.update((p) => p)).toThrow(UsageError);
    expect(readStateFile(workspace)).toBe(newer);
  });
});

describe('updating progress when something fails', () => {
  const update = (workspace: Workspace) =>
    openProgress(workspace).update((p) => revealHint(p, 'a/b', 'G', 1));

  it('reports a workspace that was moved, without recreating it', () => {
    const { workspace } = createTestWorkspace();
    renameSync(workspace.dir, `${workspace.dir} moved`);
    expect(() => update(workspace)).toThrow('Your workspace is gone');
    expect(existsSync(workspace.dir)).toBe(false);
  });

  it('reports a workspace that is not writable', () => {
    const { workspace } = createTestWorkspace();
    whileReadOnly(workspace, () =>
      expect(() => update(workspace)).toThrow(/not writable \(EACCES\)/),
    );
  });

  it('rethrows errors unrelated to the file system', () => {
    const { workspace } = createTestWorkspace();
    const bug = () => {
      throw new TypeError('our bug');
    };
    expect(() => openProgress(workspace).update(bug)).toThrow(TypeError);
    expect(update(workspace).exercises).toHaveProperty(['a/b']);
  });
});
