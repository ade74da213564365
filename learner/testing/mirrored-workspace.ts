import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import {
  type CourseContents,
  createWorkspace,
  type WorkspaceExercise,
} from '../create-workspace.ts';
import { catchUpWithMirror } from '../mirror/catch-up.ts';
import { findLostWorkspace } from '../mirror/lost-workspaces.ts';
import { restoreWorkspace } from '../mirror/restore-workspace.ts';
import { openProgress } from '../progress/progress.ts';
import { markLessonRead } from '../progress/progress-state.ts';
import { planRestore } from '../versions/lost-files.ts';
import { planReset, replaceFiles } from '../versions/replace-files.ts';
import { findVersion, readVersion, requireVersion } from '../versions/versions.ts';
import type { Workspace } from '../workspace.ts';
import { saveAsGraded } from './learner-texts.ts';
import { createTempDir, createTestCourse, write } from './temporary-course.ts';

/** The test course's exercises. */
export const store = { id: 'etcd/mvcc-store', file: 'etcd/mvcc-store.ts' };
export const proxy = { id: 'proxy/proxy-rules', file: 'proxy/proxy-rules.ts' };

/** A workspace for the test course with a data directory of its own, and a learner's steps in it. */
export class MirroredWorkspace implements Workspace {
  readonly id = '';
  readonly courseVersion = '1.0.0';
  readonly home = createTempDir();
  readonly contents: CourseContents;
  readonly dataDir = join(this.home, 'data');
  dir = join(this.home, 'my-cluster');

  constructor(exercises?: readonly WorkspaceExercise[]) {
    this.contents = { ...createTestCourse(this.home), ...(exercises && { exercises }) };
    vi.stubEnv('XDG_DATA_HOME', this.dataDir);
    onTestFinished(() => void vi.unstubAllEnvs());
    this.open();
  }

  /** Does what any command does first, after `init` if necessary. Returns its notice. */
  open(): string | null {
    createWorkspace(this.dir, this.contents);
    return catchUpWithMirror(this, () => this.contents.exercises, { from: this.dir });
  }

  read(file = store.file): string {
    return readFileSync(join(this.dir, file), 'utf8');
  }

  write(file: string, text: string): void {
    write(join(this.dir, file), text);
  }

  remove(path = ''): void {
    rmSync(join(this.dir, path), { recursive: true });
  }

  grade(text: string, points = 0, exercise = store): void {
    this.write(exercise.file, text);
    saveAsGraded(this, exercise, points);
  }

  readLesson(id: string): void {
    openProgress(this).update((before) => markLessonRead(before, id, 1));
  }

  listLessons(): string[] {
    return Object.keys(openProgress(this).read().lessons).sort();
  }

  /** Returns the text that `reset --to` would write. */
  peek(selector: string, exercise = store): string | undefined {
    const version = findVersion(this, exercise, selector);
    return version && readVersion(this, exercise, version)?.get(exercise.file)?.toString();
  }

  resetTo(selector: string): void {
    replaceFiles(this, planReset(this, store, requireVersion(this, store, selector).sources));
  }

  /** Does what `init --restore --yes` does in an existing workspace. Returns the files written. */
  restoreFiles(): string[] {
    const plans = planRestore(this, this.contents.exercises);
    return plans.flatMap((plan) => replaceFiles(this, plan)).map(({ file }) => file);
  }

  restoreWorkspace(): void {
    restoreWorkspace(findLostWorkspace(this.dir)!, this.contents);
    this.restoreFiles();
  }
}
