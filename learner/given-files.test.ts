import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freshenWorkspace } from './create-workspace.ts';
import { smallCourse, smallWorkspace, temporaryFolder, write } from './testing/temporary-course.ts';

/** The package.json that the first courses gave. */
const formerPackage = `${JSON.stringify(
  {
    name: 'my-cluster',
    private: true,
    description: 'My own small Kubernetes, built part by part',
    type: 'module',
  },
  null,
  2,
)}\n`;

it('a workspace of an earlier course learns to run `npx course`, unless its owner has changed the file', () => {
  const { workspace } = smallWorkspace();
  const path = join(workspace.dir, 'package.json');
  const freshen = () => freshenWorkspace(workspace, smallCourse(temporaryFolder()));
  write(path, formerPackage);
  freshen();
  expect(JSON.parse(readFileSync(path, 'utf8')).bin).toEqual({ course: './.course/run.mjs' });
  expect(statSync(join(workspace.dir, '.course/run.mjs')).mode & 0o100).toBeTruthy();
  const own = formerPackage.replace('my-cluster', 'our-cluster');
  write(path, own);
  freshen();
  expect(readFileSync(path, 'utf8')).toBe(own);
  expect(createHash('sha256').update(formerPackage).digest('hex')).toMatch(/^4b049aad/);
});

it('a workspace of an earlier course gets what F5 needs, once, and a launch.json of its owner stays', () => {
  const { workspace } = smallWorkspace();
  const [path, memory] = ['.vscode/launch.json', '.course/stubs/.vscode/launch.json'].map((file) =>
    join(workspace.dir, file),
  ) as [string, string];
  const freshen = () => freshenWorkspace(workspace, smallCourse(temporaryFolder()));
  rmSync(path);
  rmSync(memory);
  freshen();
  expect(JSON.parse(readFileSync(path, 'utf8')).configurations).toHaveLength(3);
  rmSync(path);
  freshen();
  expect(existsSync(path)).toBe(false);
  write(path, '{}');
  rmSync(memory);
  freshen();
  expect(readFileSync(path, 'utf8')).toBe('{}');
});
