import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { removeTree } from '../../platform/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { hasStageCopy, restoreStageCopy, saveStageCopy } from './stage-copy.ts';

function createCluster(): { root: string; disk: string } {
  const root = createTempDir('course-stage-copy-');
  onTestFinished(() => removeTree(root));
  const { state, disk } = new ClusterFolder(root);
  for (const dir of [state, disk]) mkdirSync(dir, { recursive: true });
  return { root, disk };
}

it.skipIf(process.platform === 'win32')(
  'restores protected directories, and never follows symlinks',
  () => {
    const { root, disk } = createCluster();
    const outside = createTempDir('course-outside-');
    writeFileSync(join(outside, 'note'), 'before');
    symlinkSync(outside, join(disk, 'link'));
    const vault = join(disk, 'vault');
    mkdirSync(vault);
    writeFileSync(join(vault, 'rows'), '1 2 3');
    chmodSync(vault, 0o000);
    saveStageCopy(root, 1);

    writeFileSync(join(outside, 'note'), 'after');
    writeFileSync(join(disk, 'damage'), '');
    restoreStageCopy(root, 1);

    expect(readdirSync(disk)).toEqual(['link', 'vault']);
    expect(readlinkSync(join(disk, 'link'))).toBe(outside);
    expect(readFileSync(join(outside, 'note'), 'utf8')).toBe('after');
    expect(lstatSync(vault).mode & 0o777).toBe(0);
    chmodSync(vault, 0o700);
    expect(readFileSync(join(vault, 'rows'), 'utf8')).toBe('1 2 3');
  },
);

it("keeps only the latest stage's copy", () => {
  const { root } = createCluster();
  saveStageCopy(root, 1);
  saveStageCopy(root, 2);
  expect([hasStageCopy(root, 1), hasStageCopy(root, 2)]).toEqual([false, true]);
});
