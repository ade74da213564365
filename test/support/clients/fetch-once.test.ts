import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { fetchOnce } from './fetch-once.ts';

let root: string;
let folder: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'fetch-once-'));
  folder = join(root, 'clients');
});
afterEach(() => rmSync(root, { recursive: true }));

it('two that want the same folder fetch it once, and nobody sees half of it', async () => {
  let fetched = 0;
  const fill = async (empty: string) => {
    fetched += 1;
    writeFileSync(join(empty, 'first'), '');
    await pause(300);
    expect(existsSync(folder)).toBe(false);
    writeFileSync(join(empty, 'second'), '');
  };
  await Promise.all([fetchOnce(folder, fill), fetchOnce(folder, fill)]);
  expect(fetched).toBe(1);
  expect([readdirSync(root), readdirSync(folder)]).toEqual([['clients'], ['first', 'second']]);
});

it('one that was interrupted leaves nothing behind for the next', async () => {
  const breakOff = async (empty: string) => {
    writeFileSync(join(empty, 'half'), '');
    throw new Error('no network');
  };
  await expect(fetchOnce(folder, breakOff)).rejects.toThrow('no network');
  expect(existsSync(folder)).toBe(false);
  await fetchOnce(folder, async (empty) => writeFileSync(join(empty, 'whole'), ''));
  expect(readdirSync(folder)).toEqual(['whole']);
});
