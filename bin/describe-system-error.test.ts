import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { describeSystemError } from './describe-system-error.ts';

const createSystemError = (code: string, path?: string) =>
  Object.assign(new Error('no'), { code, path });

it('explains a full disk and how to fix it', () => {
  expect(describeSystemError(createSystemError('ENOSPC', '/results/index.html'))).toBe(
    'The disk is full. (/results/index.html)\nFree up some space, then run the same command again.',
  );
  expect(describeSystemError(createSystemError('SQLITE_FULL'))).toMatch(/^The disk is full\./);
  expect(describeSystemError(createSystemError('SQLITE_IOERR'))).toMatch(
    /^A disk I\/O error occurred\./,
  );
});

it("explains that a class's directory is read-only", () => {
  expect(describeSystemError(createSystemError('SQLITE_READONLY_DIRECTORY'))).toMatch(
    /^Can't write to the class's directory\./,
  );
});

it('returns undefined for other errors, which may be our own bugs', () => {
  expect(describeSystemError(new TypeError('x is undefined'))).toBeUndefined();
  expect(describeSystemError(createSystemError('ENOENT'))).toBeUndefined();
  expect(describeSystemError('text')).toBeUndefined();
});

it('explains that the current directory was deleted', () => {
  const error = Object.assign(createSystemError('ENOENT'), { syscall: 'uv_cwd' });
  expect(describeSystemError(error)).toContain('Run `cd ..`');
});

it("mentions the temporary directory if it's unknown which disk is full", () => {
  expect(describeSystemError(createSystemError('SQLITE_FULL'))).toContain(tmpdir());
});
