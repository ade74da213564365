import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { appendAtomically } from './append-atomically.ts';

vi.mock('node:fs', async (load) => {
  const fs = await load<typeof import('node:fs')>();
  return { ...fs, writeSync: vi.fn(fs.writeSync) };
});

it('leaves no partial write behind when the disk is full', () => {
  const folder = createTempDir('append-');
  const file = openSync(join(folder, 'log'), 'a');
  appendAtomically(file, 'one\n');
  vi.mocked(writeSync).mockImplementationOnce((fd) => {
    writeSync(fd, 'tw');
    throw new Error('ENOSPC');
  });
  expect(() => appendAtomically(file, 'two\n')).toThrow('ENOSPC');
  expect(appendAtomically(file, 'drü\n')).toBe(5);
  expect(readFileSync(join(folder, 'log'), 'utf8')).toBe('one\ndrü\n');
  closeSync(file);
});
