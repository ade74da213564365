import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { asUnprivilegedUser } from '../../learner/testing/unprivileged-user.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { deleteThrowaway, discardCluster } from './delete-cluster.ts';
import { createPrivateFolder } from './private-folder.ts';
import { emptyTrash } from './trash.ts';

let home: string;
beforeEach(() => {
  home = createTempDir('private-');
});

const modeOf = (path: string) => (statSync(path).mode & 0o777).toString(8);

it('creates the directory with mode 700, regardless of the umask', () => {
  const previousUmask = process.umask(0);
  const warning = createPrivateFolder(join(home, '.course/cluster'));
  process.umask(previousUmask);
  expect([warning, modeOf(join(home, '.course/cluster'))]).toEqual([undefined, '700']);
});

it('restricts existing files to the owner, without following symlinks', () => {
  const cluster = join(home, 'cluster');
  const foreign = join(home, 'foreign');
  mkdirSync(join(cluster, 'state'), { recursive: true });
  for (const file of [foreign, join(cluster, 'kubeconfig'), join(cluster, 'state/log.1')])
    writeFileSync(file, 'secret');
  symlinkSync(foreign, join(cluster, 'link'));
  execFileSync('chmod', ['-R', 'a+rwX', home]);
  expect(createPrivateFolder(cluster)).toBeUndefined();
  const modes = ['.', 'kubeconfig', 'state', 'state/log.1'].map((name) =>
    modeOf(join(cluster, name)),
  );
  expect(modes).toEqual(['700', '600', '700', '600']);
  expect([modeOf(foreign), readdirSync(cluster)]).toEqual(['666', ['kubeconfig', 'link', 'state']]);
});

it('leaves the directory that a symlink points to unchanged', () => {
  const foreign = join(home, 'foreign');
  mkdirSync(foreign);
  writeFileSync(join(foreign, 'file'), '');
  chmodSync(join(foreign, 'file'), 0o644);
  mkdirSync(join(home, 'cluster'));
  symlinkSync(foreign, join(home, 'cluster/link'));
  createPrivateFolder(join(home, 'cluster'));
  expect(modeOf(join(foreign, 'file'))).toBe('644');
});

function removeCluster(root: string): void {
  const folder = new ClusterFolder(root);
  discardCluster(folder);
  emptyTrash(folder.path);
}

it.each([
  ['a cluster', removeCluster],
  ['a throwaway cluster', deleteThrowaway],
])("a Pod's unreadable directory doesn't keep %s from starting or being deleted", (_, remove) => {
  const root = join(home, 'workspace');
  const disk = join(root, '.course/cluster/disk');
  chmodSync(home, 0o777);
  asUnprivilegedUser(() => {
    mkdirSync(join(disk, 'locked/inner'), { recursive: true });
    chmodSync(join(disk, 'locked'), 0);
    expect(createPrivateFolder(join(root, '.course/cluster'), [disk])).toBeUndefined();
    remove(root);
  });
  expect(readdirSync(home, { recursive: true }).join()).not.toMatch(/disk|trash/);
});
