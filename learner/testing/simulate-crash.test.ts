import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { crashBeforeWrite } from './simulate-crash.ts';
import { createTempDir } from './temporary-course.ts';

it("doesn't count a read as a write", () => {
  expect(crashBeforeWrite(1, () => readFileSync(import.meta.filename))).toBe(false);
});

it.each([
  ['a string', 'new'],
  ['bytes', Buffer.from('new')],
])('crashes before %s can replace a file', (_, content) => {
  const path = join(createTempDir(), 'file');
  writeFileSync(path, 'old');
  expect(crashBeforeWrite(1, () => writeFileSync(path, content))).toBe(true);
  expect(readFileSync(path, 'utf8')).toBe('old');
});
