import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withDiskErrors } from './disk-errors.ts';
import { withLock } from './lock.ts';

it("names the lock file, not the lock's holder, when it can't be created", () => {
  const dir = join(import.meta.dirname, 'missing');
  const lock = join(dir, 'progress.lock');
  expect(() => withDiskErrors(dir, () => withLock(lock, () => {}))).toThrow(
    `${lock}: not found (ENOENT).`,
  );
});
