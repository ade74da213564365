import fs, { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import {
  type CourseContents,
  createWorkspace,
  type WorkspaceExercise,
} from '../create-workspace.ts';
import type { Workspace } from '../workspace.ts';

// fsync would dominate the run time of these tests, and none of them really loses power.
fs.fsyncSync = () => {};
syncBuiltinESMExports();

/** The stub of every exercise in the test course. */
export const stub = 'export function put(key: string): number {\n  return 0;\n}\n';

/**
 * Creates a temporary directory with a space and Chinese characters in its name. It's removed when
 * the test finishes.
 */
export function createTempDir(): string {
  const dir = realpathSync(mkdtempSync(join(tmpdir(), 'course 集群 ')));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Creates a minimal course in `dir`, with a kit and the given exercises. */
export function createTestCourse(
  dir: string,
  courseVersion = '1.0.0',
  ids = ['etcd/mvcc-store', 'proxy/proxy-rules'],
): CourseContents {
  const kitTypesDir = join(dir, 'course', 'kit-types');
  write(join(kitTypesDir, 'index.d.ts'), `export declare const version: '${courseVersion}';\n`);
  const kitModule = join(dir, 'course', `kit-${courseVersion}.mjs`);
  write(kitModule, `// course/kit ${courseVersion}\nexport const version = '${courseVersion}';\n`);
  return {
    exercises: ids.map((id) => createTestExercise(dir, id)),
    kitTypesDir,
    kitModule,
    courseVersion,
    program: '/course.js',
  };
}

/** Creates a temporary workspace for the test course. */
export function createTestWorkspace(): {
  workspace: Workspace;
  exercise: WorkspaceExercise;
  contents: CourseContents;
} {
  const dir = createTempDir();
  const contents = createTestCourse(dir);
  const { workspace } = createWorkspace(join(dir, 'my cluster'), contents);
  return { workspace, exercise: contents.exercises[0]!, contents };
}

/** Writes a file, creating its parent directories. */
export function write(path: string, text: string): void {
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, text);
}

function createTestExercise(root: string, id: string): WorkspaceExercise {
  const dir = join(root, 'course', 'exercises', id);
  write(join(dir, 'stub.ts'), stub);
  return { id, dir, file: `${id}.ts` };
}
