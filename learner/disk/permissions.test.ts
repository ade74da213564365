import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { removeTree } from '../../platform/index.ts';
import { createTempDir } from '../testing/temporary-course.ts';
import { asUnprivilegedUser } from '../testing/unprivileged-user.ts';
import { findUnwritable } from './permissions.ts';

it("doesn't blame the files of Pods and images, or what a symlink points to", () => {
  const home = createTempDir();
  const state = join(home, '.course');
  chmodSync(home, 0o777);
  asUnprivilegedUser(() => {
    for (const folder of ['images', 'cluster/disk', 'throwaway/.course/cluster/nodes']) {
      mkdirSync(join(state, folder), { recursive: true });
      mkdirSync(join(state, folder, 'locked'), { mode: 0 });
    }
    symlinkSync('images/locked', join(state, 'link'));
    expect(findUnwritable(state)).toBeUndefined();
    removeTree(state);
  });
});
