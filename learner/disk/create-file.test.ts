import fs, { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { createTempDir } from '../testing/temporary-course.ts';
import { createFile } from './create-file.ts';

const { linkSync } = fs;

afterEach(() => {
  fs.linkSync = linkSync;
  syncBuiltinESMExports();
});

/** Makes `linkSync` fail as it does on exFAT and some network shares. */
function withoutHardLinks(): void {
  fs.linkSync = () => {
    throw Object.assign(new Error('no links here'), { code: 'EPERM' });
  };
  syncBuiltinESMExports();
}

it.each([
  ['with hard links', () => {}],
  ['without hard links', withoutHardLinks],
])('creates a file and never overwrites it, on a file system %s', (_, prepare) => {
  prepare();
  const dir = createTempDir();
  const path = join(dir, 'etcd', 'mvcc-store.ts');
  expect(createFile(path, 'first', join(dir, 'tmp'))).toBe(true);
  expect(createFile(path, 'second', join(dir, 'tmp'))).toBe(false);
  expect(readFileSync(path, 'utf8')).toBe('first');
  expect(readdirSync(join(dir, 'tmp'))).toEqual([]);
});

it('throws if the parent path is a file', () => {
  const dir = createTempDir();
  writeFileSync(join(dir, 'etcd'), '');
  expect(() => createFile(join(dir, 'etcd', 'a.ts'), '', join(dir, 'tmp'))).toThrow(
    /ENOTDIR|EEXIST/,
  );
});
