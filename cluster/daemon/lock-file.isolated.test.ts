import { linkSync, mkdirSync, writeFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { readLockFile, writeLockFile } from './lock-file.ts';

vi.mock('node:fs', async (importOriginal) => ({ ...(await importOriginal()), linkSync: vi.fn() }));

it.each([
  ['takes a free lock', undefined],
  ['leaves the lock to a process that takes it first', 'the other process'],
])('%s on a file system without hard links', (_, winner) => {
  const root = createTempDir('lock-');
  const folder = new ClusterFolder(root);
  mkdirSync(folder.path, { recursive: true });
  vi.mocked(linkSync).mockImplementation(() => {
    if (winner) writeFileSync(folder.lockFile, winner);
    throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
  });
  expect(writeLockFile(folder, '/run/ours')).toBe(!winner);
  expect(readLockFile(folder)).toContain(winner ?? '/run/ours');
});
