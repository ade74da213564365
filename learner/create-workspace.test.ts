import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../platform/usage-error.ts';
import { createWorkspace, refreshWorkspace } from './create-workspace.ts';
import {
  createTempDir,
  createTestCourse,
  createTestWorkspace,
  stub,
  write,
} from './testing/temporary-course.ts';
import { findWorkspace } from './workspace.ts';

describe('creating a workspace', () => {
  it("lays out the stubs like a cluster's source tree", () => {
    const { workspace } = createTestWorkspace();
    expect(readdirSync(workspace.dir).sort()).toEqual([
      '.course',
      '.course-bin',
      '.gitignore',
      '.prettierrc.json',
      '.vscode',
      'AGENTS.md',
      'CLAUDE.md',
      'GEMINI.md',
      'README.md',
      'etcd',
      'examples',
      'node_modules',
      'package.json',
      'proxy',
      'tsconfig.json',
      'vite.config.mjs',
    ]);
    expect(readFileSync(join(workspace.dir, 'etcd/mvcc-store.ts'), 'utf8')).toBe(stub);
    expect(readFileSync(join(workspace.dir, '.course/stubs/etcd/mvcc-store.ts'), 'utf8')).toBe(
      stub,
    );
  });

  it('leaves no temporary files behind', () => {
    const { workspace } = createTestWorkspace();
    expect(readdirSync(join(workspace.dir, '.course')).sort()).toEqual([
      'mirror.json',
      'run.mjs',
      'stubs',
      'types',
      'workspace.json',
    ]);
  });

  it('maps course/kit to the installed types', () => {
    const { workspace } = createTestWorkspace();
    const { compilerOptions } = JSON.parse(
      readFileSync(join(workspace.dir, 'tsconfig.json'), 'utf8'),
    );
    const [types] = compilerOptions.paths['course/kit'];
    expect(readFileSync(join(workspace.dir, types), 'utf8')).toContain(
      'export declare const version',
    );
  });

  it('reports the files it created', () => {
    const dir = createTempDir();
    const { created, unchanged } = createWorkspace(join(dir, 'c'), createTestCourse(dir));
    expect(created).toEqual([
      'etcd/mvcc-store.ts',
      'proxy/proxy-rules.ts',
      'package.json',
      '.vscode/settings.json',
      '.vscode/tasks.json',
      '.vscode/launch.json',
      '.prettierrc.json',
      'tsconfig.json',
      'vite.config.mjs',
      '.gitignore',
      'README.md',
      'AGENTS.md',
      'CLAUDE.md',
      'GEMINI.md',
      'examples/gateway-kinds.yaml',
      'examples/gateway-route.yaml',
      'examples/gpu-pair.yaml',
      '.course-bin/.gitattributes',
      '.course-bin/package.json',
      '.course-bin/kit.d.mts',
      '.course-bin/course.mjs',
    ]);
    expect(unchanged).toEqual([]);
  });

  it('leaves existing files unchanged and reports them', () => {
    const dir = createTempDir();
    write(join(dir, 'c/etcd/mvcc-store.ts'), 'my work');
    write(join(dir, 'c/package.json'), '{}');
    write(join(dir, 'c/tsconfig.json'), '{}');
    const { unchanged, upgraded } = createWorkspace(join(dir, 'c'), createTestCourse(dir));
    expect(unchanged).toEqual(['etcd/mvcc-store.ts', 'tsconfig.json']);
    expect(upgraded).toEqual(['package.json']);
    expect(readFileSync(join(dir, 'c/etcd/mvcc-store.ts'), 'utf8')).toBe('my work');
    expect(readFileSync(join(dir, 'c/tsconfig.json'), 'utf8')).toBe('{}');
  });

  it('restores deleted files and keeps the workspace id when run again', () => {
    const { workspace, contents } = createTestWorkspace();
    rmSync(join(workspace.dir, 'etcd'), { recursive: true });
    rmSync(join(workspace.dir, '.course/types'), { recursive: true });
    const again = createWorkspace(workspace.dir, contents);
    expect(again.created).toEqual(['etcd/mvcc-store.ts']);
    expect(again.workspace.id).toBe(workspace.id);
    expect(existsSync(join(workspace.dir, '.course/types/index.d.ts'))).toBe(true);
  });

  it('restores the originally installed stub, not a newer one', () => {
    const { workspace, exercise, contents } = createTestWorkspace();
    writeFileSync(join(exercise.dir, 'stub.ts'), 'newer');
    rmSync(join(workspace.dir, exercise.file));
    createWorkspace(workspace.dir, contents);
    expect(readFileSync(join(workspace.dir, exercise.file), 'utf8')).toBe(stub);
  });

  it('rejects a file, a directory inside another workspace, and a file named .course', () => {
    const { workspace, contents } = createTestWorkspace();
    const inside = join(workspace.dir, 'etcd');
    expect(() => createWorkspace(join(workspace.dir, 'package.json'), contents)).toThrow(
      /package\.json is a file/,
    );
    expect(() => createWorkspace(join(inside, 'mine'), contents)).toThrow(
      /would be inside the existing workspace/,
    );
    const dir = createTempDir();
    write(join(dir, '.course'), '');
    expect(() => createWorkspace(dir, contents)).toThrow(UsageError);
  });

  it('creates a workspace next to another one', () => {
    const { workspace, contents } = createTestWorkspace();
    const sibling = join(workspace.dir, '..', 'my-cluster');
    createWorkspace(sibling, contents);
    expect(createWorkspace(join(sibling, '..', 'third'), contents).unchanged).toEqual([]);
  });

  it('rejects a workspace from a newer course version', () => {
    const dir = createTempDir();
    createWorkspace(join(dir, 'c'), createTestCourse(dir, '2.1.0'));
    const older = () => createWorkspace(join(dir, 'c'), createTestCourse(dir, '2.0.9'));
    expect(older).toThrow(/is for course version 2\.1\.0, but you're running 2\.0\.9/);
  });

  it("reports an incomplete installation if the course's own files are missing", () => {
    const dir = createTempDir();
    const contents = { ...createTestCourse(dir), kitTypesDir: join(dir, 'nowhere') };
    expect(() => createWorkspace(join(dir, 'c'), contents)).toThrow(
      /the course isn't built, or the installation is incomplete/,
    );
    expect(existsSync(join(dir, 'c'))).toBe(false);
  });
});

describe('refreshing an old workspace', () => {
  const threeExercises = ['etcd/mvcc-store', 'etcd/watch', 'proxy/proxy-rules'];

  it('adds new exercises and types, and records the version', () => {
    const { workspace } = createTestWorkspace();
    const newer = createTestCourse(join(workspace.dir, '..'), '1.1.0', threeExercises);
    expect(refreshWorkspace(workspace, newer)).toEqual({ created: ['etcd/watch.ts'] });
    const again = findWorkspace({ from: workspace.dir });
    expect(again).toEqual({ ...workspace, courseVersion: '1.1.0' });
    expect(readFileSync(join(workspace.dir, '.course/types/index.d.ts'), 'utf8')).toContain(
      '1.1.0',
    );
    expect(refreshWorkspace(again, newer)).toEqual({ created: [] });
  });

  it('installs the types of a new build that has the same version', () => {
    const { workspace, contents } = createTestWorkspace();
    write(join(contents.kitTypesDir, 'index.d.ts'), 'pulled');
    refreshWorkspace(workspace, { ...contents, buildId: 'next' });
    expect(readFileSync(join(workspace.dir, '.course/types/index.d.ts'), 'utf8')).toBe('pulled');
  });

  it("neither overwrites the learner's files nor restores deleted ones", () => {
    const { workspace } = createTestWorkspace();
    write(join(workspace.dir, 'etcd/watch.ts'), 'ahead of you');
    rmSync(join(workspace.dir, 'proxy'), { recursive: true });
    const newer = createTestCourse(join(workspace.dir, '..'), '1.1.0', threeExercises);
    expect(refreshWorkspace(workspace, newer)).toEqual({ created: [] });
    expect(readFileSync(join(workspace.dir, 'etcd/watch.ts'), 'utf8')).toBe('ahead of you');
    expect(existsSync(join(workspace.dir, 'proxy/proxy-rules.ts'))).toBe(false);
  });

  it('does not recreate a workspace that was moved', () => {
    const { workspace, contents } = createTestWorkspace();
    renameSync(workspace.dir, `${workspace.dir} moved`);
    expect(() => refreshWorkspace(workspace, contents)).toThrow(UsageError);
    expect(existsSync(workspace.dir)).toBe(false);
  });
});
