import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { appendWhole } from './append-whole.ts';

vi.mock('node:fs', async (load) => {
  const fs = await load<typeof import('node:fs')>();
  return { ...fs, writeSync: vi.fn(fs.writeSync) };
});

it('a full disk leaves nothing of a text, so that it can come again', () => {
  const folder = mkdtempSync(join(tmpdir(), 'append-'));
  const file = openSync(join(folder, 'log'), 'a');
  appendWhole(file, 'one\n');
  vi.mocked(writeSync).mockImplementationOnce((to) => {
    writeSync(to, 'tw');
    throw new Error('ENOSPC');
  });
  expect(() => appendWhole(file, 'two\n')).toThrow('ENOSPC');
  expect(appendWhole(file, 'drü\n')).toBe(5);
  expect(readFileSync(join(folder, 'log'), 'utf8')).toBe('one\ndrü\n');
  closeSync(file);
  rmSync(folder, { recursive: true });
});
