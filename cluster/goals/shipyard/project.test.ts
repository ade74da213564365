import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { createProject } from './project.ts';

it('restores a missing file, and keeps one that the learner has edited', () => {
  const workspace = createTempDir('shipyard-');
  const dir = join(workspace, 'shipyard');
  createProject(workspace);
  writeFileSync(join(dir, 'server.js'), 'mine');
  rmSync(join(dir, 'build.js'));
  createProject(workspace);
  expect(readdirSync(dir).sort()).toEqual(['.env', '.gitignore', 'build.js', 'server.js']);
  expect(readFileSync(join(dir, 'server.js'), 'utf8')).toBe('mine');
});
