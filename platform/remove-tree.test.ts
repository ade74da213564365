import { chmodSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { asUnprivilegedUser } from '../learner/testing/unprivileged-user.ts';
import { createTempDir } from '../test/support/create-temp-dir.ts';
import { removeTree } from './remove-tree.ts';

it.each([0o000, 0o500, 0o300])('deletes directories with mode %d, but no link target', (mode) => {
  const home = createTempDir('remove-');
  chmodSync(home, 0o777);
  const tree = join(home, 'tree');
  const outside = join(home, 'outside');
  asUnprivilegedUser(() => {
    mkdirSync(outside, { mode: 0o500 });
    mkdirSync(join(tree, 'a/b'), { recursive: true });
    writeFileSync(join(tree, 'a/b/file'), '');
    symlinkSync(outside, join(tree, 'a/link'));
    symlinkSync('missing', join(tree, 'a/dangling'));
    for (const path of ['a/b', 'a', '']) chmodSync(join(tree, path), mode);
    removeTree(tree);
    removeTree(tree);
  });
  expect(readdirSync(home)).toEqual(['outside']);
  expect(statSync(outside).mode & 0o777).toBe(0o500);
});
