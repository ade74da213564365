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
import { expect, it, onTestFinished, vi } from 'vitest';
import { copyTree, removeTree } from '../../platform/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { hasStageCopy, restoreStageCopy, saveStageCopy } from './stage-copy.ts';

vi.mock('../../platform/index.ts', async (original) => {
  const platform = await original<typeof import('../../platform/index.ts')>();
  return { ...platform, copyTree: vi.fn(platform.copyTree) };
});

function createCluster(): { root: string; disk: string } {
  const root = createTempDir('course-stage-copy-');
  onTestFinished(() => removeTree(root));
  vi.mocked(copyTree).mockReset();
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

const failWith = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

it.each([
  ['a file disappears', failWith('ENOENT')],
  ['etcd switches to a new file', (state: string) => writeFileSync(join(state, 'log-2'), '')],
])('copies the cluster again if %s meanwhile', (_, disturb) => {
  const { root } = createCluster();
  const { state } = new ClusterFolder(root);
  writeFileSync(join(state, 'log-1'), '');
  vi.mocked(copyTree).mockImplementationOnce(() => disturb(state));
  saveStageCopy(root, 1);
  const files = readdirSync(state);
  restoreStageCopy(root, 1);
  expect(readdirSync(state)).toEqual(files);
});

it.each(['ENOENT', 'ENOSPC'])('leaves nothing of a copy that fails with %s', (code) => {
  const { root } = createCluster();
  vi.mocked(copyTree).mockImplementation((_, target) => {
    writeFileSync(target, 'half of it');
    failWith(code)();
  });
  saveStageCopy(root, 1);
  expect(hasStageCopy(root, 1)).toBe(false);
  expect(readdirSync(join(root, '.course', 'stage-copies'))).toEqual([]);
});
