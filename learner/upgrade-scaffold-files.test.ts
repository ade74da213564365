import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { refreshWorkspace } from './create-workspace.ts';
import {
  createTempDir,
  createTestCourse,
  createTestWorkspace,
  write,
} from './testing/temporary-course.ts';
import { workspaceFiles } from './workspace-files.ts';

/** The package.json that the first course versions generated. */
const oldPackageJson = `${JSON.stringify(
  {
    name: 'my-cluster',
    private: true,
    description: 'My own small Kubernetes, built part by part',
    type: 'module',
  },
  null,
  2,
)}\n`;

it('adds the `npx course` bin to an old package.json', () => {
  const { workspace } = createTestWorkspace();
  const path = join(workspace.dir, 'package.json');
  const refresh = () => refreshWorkspace(workspace, createTestCourse(createTempDir()));
  write(path, oldPackageJson);
  refresh();
  expect(JSON.parse(readFileSync(path, 'utf8')).bin).toEqual({
    course: './.course-bin/course.mjs',
  });
  expect(statSync(join(workspace.dir, '.course-bin/course.mjs')).mode & 0o100).toBeTruthy();
  expect(readFileSync(path, 'utf8')).toBe(workspaceFiles['package.json']);
});

it("adds launch.json to an old workspace only once, and keeps the learner's own", () => {
  const { workspace } = createTestWorkspace();
  const [path, savedCopy] = ['.vscode/launch.json', '.course/stubs/.vscode/launch.json'].map(
    (file) => join(workspace.dir, file),
  ) as [string, string];
  const refresh = () => refreshWorkspace(workspace, createTestCourse(createTempDir()));
  rmSync(path);
  rmSync(savedCopy);
  refresh();
  expect(JSON.parse(readFileSync(path, 'utf8')).configurations).toHaveLength(3);
  rmSync(path);
  refresh();
  expect(existsSync(path)).toBe(false);
  write(path, '{}');
  rmSync(savedCopy);
  refresh();
  expect(readFileSync(path, 'utf8')).toBe('{}');
});

it('upgrades an old tsconfig.json, unless the learner has edited it', () => {
  const { workspace, contents } = createTestWorkspace();
  const path = join(workspace.dir, 'tsconfig.json');
  const compilerOptions = {
    target: 'es2023',
    lib: ['es2023'],
    module: 'preserve',
    moduleResolution: 'bundler',
    types: [],
    strict: true,
    skipLibCheck: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    paths: { 'course/kit': ['./.course/types/index.d.ts'] },
  };
  const old = `${JSON.stringify({ compilerOptions, include: ['**/*.ts'] }, null, 2)}\n`;
  const refresh = (text: string) => {
    write(path, text);
    refreshWorkspace(workspace, contents);
    return readFileSync(path, 'utf8');
  };
  expect(refresh(old)).toBe(workspaceFiles['tsconfig.json']);
  expect(refresh(`// Mine\n${old}`)).toBe(`// Mine\n${old}`);
});

it.each([
  ['0.9.0', '1.0.0'],
  ['1.1.0', '1.1.0'],
])('course 1.0.0 finds kit %s and leaves kit %s', (before, after) => {
  const { workspace, contents } = createTestWorkspace();
  const path = join(workspace.dir, '.course-bin/kit.mjs');
  write(path, `// course/kit ${before}\n`);
  refreshWorkspace(workspace, contents);
  expect(readFileSync(path, 'utf8')).toContain(after);
});
