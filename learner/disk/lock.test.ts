import { readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { crashBeforeWrite } from '../testing/simulate-crash.ts';
import { createTempDir } from '../testing/temporary-course.ts';
import { breakLock, withLock } from './lock.ts';

const deadPid = 0x7ffffffe;
const formatHolder = (pid: number, host = hostname()) => `${pid} some-name ${host}`;

describe('a lock', () => {
  it('is held during the action and released afterward', () => {
    const dir = createTempDir();
    const lock = join(dir, 'lock');
    expect(withLock(lock, () => readdirSync(dir))).toEqual(['lock']);
    expect(readdirSync(dir)).toEqual([]);
  });

  it('is released after an error', () => {
    const lock = join(createTempDir(), 'lock');
    const fails = () =>
      withLock(lock, () => {
        throw new Error('mine');
      });
    expect(fails).toThrow('mine');
    expect(withLock(lock, () => 1)).toBe(1);
  });

  it('is taken over from a dead process', () => {
    const dir = createTempDir();
    const lock = join(dir, 'lock');
    symlinkSync(formatHolder(deadPid), lock);
    expect(withLock(lock, () => 1)).toBe(1);
    expect(readdirSync(dir)).toEqual([]);
  });

  it('is taken over from a process that died during its own takeover', () => {
    const dir = createTempDir();
    const lock = join(dir, 'lock');
    symlinkSync(formatHolder(deadPid), lock);
    const seen: string[] = [];
    // The first write creates the takeover lock, and the second removes the dead holder's lock.
    expect(crashBeforeWrite(3, () => withLock(lock, () => seen.push('work')))).toBe(true);
    expect(readdirSync(dir)).toHaveLength(2);
    expect(withLock(lock, () => seen.push('work'))).toBe(1);
    expect(readdirSync(dir)).toEqual([]);
  });

  it('is not broken if another process has already taken it over', () => {
    const dir = createTempDir();
    const lock = join(dir, 'lock');
    symlinkSync(formatHolder(process.pid), lock);
    breakLock(lock, formatHolder(deadPid));
    expect(readdirSync(dir)).toEqual(['lock']);
  });

  it('is taken over on file systems without symbolic links', () => {
    const lock = join(createTempDir(), 'lock');
    writeFileSync(lock, formatHolder(deadPid));
    expect(withLock(lock, () => 1)).toBe(1);
  });

  it('throws if its directory does not exist', () => {
    const lock = join(createTempDir(), 'gone', 'lock');
    expect(() => withLock(lock, () => 1)).toThrow(/ENOENT/);
  });
});
